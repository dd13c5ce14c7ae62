import { promises as dns } from 'node:dns';
import { isIP } from 'node:net';
import { Networks } from '@tribune/platform';
import type { AddressGuard } from '../checks/probe';

export interface AddressRules {
  /** Networks in CIDR notation. Without any, all but the special ones are allowed. */
  readonly allowedNetworks: readonly string[];
  readonly deniedNetworks: readonly string[];
}

/** These addresses lead to the server itself, to a group of machines, or to the credentials that a cloud has for the server. */
const SPECIAL = [
  ...['0.0.0.0/8', '127.0.0.0/8', '169.254.0.0/16', '224.0.0.0/4', '240.0.0.0/4', '::/96', 'fe80::/10', 'ff00::/8'],
  ...['100.100.100.200/32', '168.63.129.16/32', 'fd00:ec2::/32', 'fd20:ce::254/128'],
];

const REFUSAL = "is not allowed by the server's external_checks settings";

/** Whether an output says that the check was not let through to its target. */
export const isRefusal = (output: string): boolean => output.endsWith(REFUSAL);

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

/** Returns whether checks may connect to an IP address. An IPv4 address in IPv6 notation counts as that IPv4 address. */
export function addressTest({ allowedNetworks, deniedNetworks }: AddressRules): (address: string) => boolean {
  const [special, denied] = [new Networks(SPECIAL), new Networks(deniedNetworks)];
  const allowed = allowedNetworks.length > 0 ? new Networks(allowedNetworks) : undefined;
  const opened = new Networks(allowedNetworks.filter(isWithinSpecial));
  return (given) => {
    const address = given.replace(/%.*/, '');
    if (isIP(address) === 0 || denied.has(address)) return false;
    return special.has(address) ? opened.has(address) : (allowed?.has(address) ?? true);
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
    // As for an agent's checks, no host means this machine.
    const host = given || '127.0.0.1';
    const addresses = isIP(host) === 0 ? await resolve(host) : [host];
    const address = addresses.find(isAllowed);
    if (address !== undefined) return address;
    throw new Error(`the address ${isIP(host) === 0 ? `of ${host}` : host} ${REFUSAL}`);
  };
}
