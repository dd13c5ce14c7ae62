import { IpAddress } from '@tribune/platform';
import type { Machine } from '../build/build-config';
import type { InterfaceAddress } from '../sockaddr/interfaces';

/** `eth0 10.0.0.1/8`; the default route leaves through the interface that is marked with `default`. */
export function interfaceAddress(text: string): InterfaceAddress {
  const [name = '', cidr = '', mark] = text.split(' ');
  const flags = name === 'lo' ? ['up', 'loopback', 'running'] : ['up', 'broadcast', 'multicast', 'running'];
  return {
    name,
    ip: IpAddress.parse(cidr)!,
    flags: flags as InterfaceAddress['flags'],
    hasDefaultRoute: mark === 'default',
  };
}

/** A machine with the name `host-1` and these interface addresses. */
export function testMachine(...addresses: readonly string[]): Machine {
  const rows = addresses.map(interfaceAddress);
  return { hostName: () => 'host-1', interfaces: () => rows };
}
