/** Decides which addresses a server may connect to for somebody else. */
import { promises as dns } from 'node:dns';
import { isIP } from 'node:net';
import { IpAddress } from './ip-address';
import { Networks } from './networks';

export interface AddressRules {
  /** Networks in CIDR notation. Without any, all but the special ones are allowed. */
  readonly allowedNetworks: readonly string[];
  readonly deniedNetworks: readonly string[];
  /** Whether a special address counts as an ordinary one, to which only the two lists apply. @default none does */
  readonly isExempt?: (address: string) => boolean;
  /** Completes "the address" in the error. @default is not one that servers may connect to */
  readonly refusal?: string;
}

/** Resolves a host to the IP address that the caller must connect to. Rejects if it may not reach that host. */
export type AddressGuard = (host: string) => Promise<string>;

export const DEFAULT_ADDRESS_RULES: AddressRules = { allowedNetworks: [], deniedNetworks: [] };

const LOOPBACK = ['127.0.0.0/8', '::1/128'];
const METADATA = ['100.100.100.200/32', '168.63.129.16/32', 'fd00:ec2::/32', 'fd20:ce::254/128'];
/** These addresses lead to the server itself, to a group of machines, or to the credentials that a cloud has for the server. */
const SPECIAL = [
  ...['0.0.0.0/8', '127.0.0.0/8', '169.254.0.0/16', '224.0.0.0/4', '240.0.0.0/4', '::/96', 'fe80::/10', 'ff00::/8'],
  ...METADATA,
];
/** A NAT64 gateway passes these on to the IPv4 address in their last 32 bits (RFC 6052). */
const NAT64 = '64:ff9b::/96';

const REFUSAL = 'is not one that servers may connect to';

/** Whether a message says that the guard has refused an address. */
export const isAddressRefusal = (message: string): boolean => message.endsWith(REFUSAL);

export const isLoopback = (address: string): boolean => new Networks(LOOPBACK).has(address);

const partsOf = (network: string): readonly [string, number] => {
  const [address = '', bits] = network.trim().split('/');
  return [address, Number(bits)];
};

/** A wide network such as `0.0.0.0/0` does not open the special addresses in it: only one that lies within their range does. */
function isWithinSpecial(network: string): boolean {
  const [address, bits] = partsOf(network);
  return SPECIAL.some((special) => {
    const [base, specialBits] = partsOf(special);
    return isIP(base) === isIP(address) && bits >= specialBits && new Networks([special]).has(address);
  });
}

const embeddedIpv4 = (address: string): string =>
  IpAddress.parse('0.0.0.0')!.with(IpAddress.parse(address)!.value).address;

/** Returns whether a server may connect to an IP address. An IPv4 address in IPv6 notation counts as that IPv4 address. */
export function addressTest({ allowedNetworks, deniedNetworks, isExempt }: AddressRules): (address: string) => boolean {
  const [special, denied, nat64] = [new Networks(SPECIAL), new Networks(deniedNetworks), new Networks([NAT64])];
  const allowed = allowedNetworks.length > 0 ? new Networks(allowedNetworks) : undefined;
  const opened = new Networks(allowedNetworks.filter(isWithinSpecial));
  const isClosed = (address: string, given = address): boolean =>
    denied.has(address) || (special.has(address) && !opened.has(address) && !isExempt?.(given));
  return (given) => {
    const address = given.replace(/%.*/s, '');
    if (isIP(given) === 0 || isClosed(address, given)) return false;
    if (nat64.has(address) && isClosed(embeddedIpv4(address))) return false;
    return allowed?.has(address) ?? true;
  };
}

async function addressesOf(host: string): Promise<readonly string[]> {
  const found = await dns.lookup(host, { all: true });
  return found.toSorted((a, b) => a.family - b.family).map(({ address }) => address);
}

/** Chooses the first allowed address of a host, and IPv4 before IPv6. */
export function addressGuard(rules: AddressRules, resolve = addressesOf): AddressGuard {
  const isAllowed = addressTest(rules);
  return async (given) => {
    // As in Go, no host means this machine.
    const host = given || '127.0.0.1';
    const addresses = isIP(host) === 0 ? await resolve(host) : [host];
    const address = addresses.find(isAllowed);
    if (address !== undefined) return address;
    throw new Error(`the address ${isIP(host) === 0 ? `of ${host}` : host} ${rules.refusal ?? REFUSAL}`);
  };
}
