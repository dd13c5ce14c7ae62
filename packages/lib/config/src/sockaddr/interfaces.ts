import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { IpAddress } from '@tribune/platform';

/** In the order in which Go lists them. */
const FLAGS = ['up', 'broadcast', 'loopback', 'pointtopoint', 'multicast', 'running'] as const;
export type InterfaceFlag = (typeof FLAGS)[number];

/** One address of a network interface. */
export interface InterfaceAddress {
  readonly name: string;
  readonly ip: IpAddress;
  readonly flags: readonly InterfaceFlag[];
  /** Whether the IPv4 default route leaves through this interface. */
  readonly hasDefaultRoute: boolean;
}

/** All addresses of this machine, in the order of the interfaces. */
export function systemInterfaces(): readonly InterfaceAddress[] {
  const defaultName = defaultInterface();
  return (fromIpCommand() ?? fromNode()).map((one) => ({ ...one, hasDefaultRoute: one.name === defaultName }));
}

type Row = Omit<InterfaceAddress, 'hasDefaultRoute'>;

interface Link {
  readonly ifname: string;
  readonly flags: readonly string[];
  readonly addr_info: readonly { readonly local?: string; readonly prefixlen: number }[];
}

const IP_TIMEOUT_MS = 5_000;

/** Node leaves out interfaces without a carrier, such as a Docker bridge without containers; Consul does not. */
function fromIpCommand(): readonly Row[] | undefined {
  try {
    const output = execFileSync('ip', ['-json', 'address'], {
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
      timeout: IP_TIMEOUT_MS,
      env: { ...process.env, PATH: `${process.env['PATH'] ?? ''}:/usr/sbin:/sbin` },
    });
    const links = JSON.parse(output) as readonly Link[];
    return links.flatMap((link) =>
      link.addr_info.flatMap(({ local = '', prefixlen }) => {
        const ip = IpAddress.parse(`${local}/${prefixlen}`);
        return ip ? [{ name: link.ifname, ip, flags: flagsOf(link.flags) }] : [];
      }),
    );
  } catch {
    return undefined;
  }
}

function flagsOf(shown: readonly string[]): readonly InterfaceFlag[] {
  const isRunning = shown.includes('UP') && !shown.includes('NO-CARRIER');
  return FLAGS.filter((flag) => (flag === 'running' ? isRunning : shown.includes(flag.toUpperCase())));
}

function fromNode(): readonly Row[] {
  return Object.entries(networkInterfaces()).flatMap(([name, addresses]) =>
    (addresses ?? []).map(({ cidr, address, internal }) => ({
      name,
      ip: IpAddress.parse(cidr ?? address)!,
      flags: internal
        ? (['up', 'loopback', 'running'] as const)
        : (['up', 'broadcast', 'multicast', 'running'] as const),
    })),
  );
}

const RTF_GATEWAY = 0x2;

/** The interface of the first default route with a gateway; undefined when there is none. */
function defaultInterface(): string | undefined {
  try {
    const routes = readFileSync('/proc/net/route', 'utf8').split('\n').slice(1);
    const columns = routes.map((line) => line.split('\t').map((column) => column.trim()));
    const isDefault = ([, destination, , flags, , , , mask]: readonly string[]): boolean =>
      destination === '00000000' && mask === '00000000' && (Number.parseInt(flags!, 16) & RTF_GATEWAY) !== 0;
    return columns.find(isDefault)?.[0];
  } catch {
    return undefined;
  }
}
