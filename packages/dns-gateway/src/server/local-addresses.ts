import { networkInterfaces } from 'node:os';
import { SYSTEM } from '@tribune/platform/system';

/** Told instead of one address: all of the machine. `::` stands for those of IPv4, too. */
export const isWildcard = (host: string): boolean => host === '0.0.0.0' || /^[0:]*:[0:]*$/.test(host);

const isLinkLocal = (address: string): boolean => /^fe[89ab]/i.test(address);

/**
 * The addresses that a wildcard stands for, as a socket takes them. Each has a key of its own, also when an interface is made anew under the same
 * name. Link-local ones come last: there is one for each container on the machine, and a limit leaves them out first.
 */
export function localAddresses(wildcard: string, interfaces = networkInterfaces()): ReadonlyMap<string, string> {
  const found = Object.entries(interfaces).flatMap(([name, list = []]) =>
    list
      .filter(({ family }) => family === 'IPv4' || wildcard !== '0.0.0.0')
      .map(({ address, scopeid }): [string, string] =>
        isLinkLocal(address) ? [`${address}%${scopeid}`, `${address}%${name}`] : [address, address],
      ),
  );
  return new Map([...found.filter(([key]) => !isLinkLocal(key)), ...found.filter(([key]) => isLinkLocal(key))]);
}

/** Linux answers at all of 127.0.0.0/8, but lists only 127.0.0.1. These are the ones in use: Debian gives the host's name 127.0.1.1. */
export const LOOPBACK_ALIASES: readonly string[] = SYSTEM.hasLoopbackNetwork
  ? [...Array.from({ length: 253 }, (_, index) => `127.0.0.${index + 2}`), '127.0.1.1']
  : [];
