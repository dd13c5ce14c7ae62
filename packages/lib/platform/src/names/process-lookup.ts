import type * as DnsModule from 'node:dns';
import type { LookupAddress, LookupOptions } from 'node:dns';
import { isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import { systemClock } from '../clock/clock';
import { HostResolver, lookupError } from './host-resolver';
import { readResolverFiles } from './resolver-files';

type Options = LookupOptions | number | undefined;
type Done = (error: Error | null, address?: string | LookupAddress[], family?: number) => void;

/**
 * Makes {@link HostResolver} the `lookup` of `node:dns`, which every socket of this process uses, also those that grpc-js opens. Other
 * systems than Linux keep their own resolver, because their files do not tell the whole configuration.
 */
export function useHostResolver(): void {
  if (process.platform !== 'linux') return;
  const dns = require('node:dns') as typeof DnsModule;
  const { lookup, promises } = dns;
  const promisedLookup = promises.lookup;
  const resolver = new HostResolver({
    clock: systemClock,
    readFiles: readResolverFiles,
    nameServers: ({ timeoutMs, attempts }) => new promises.Resolver({ timeout: timeoutMs, tries: attempts }),
    askSystem: async (name) => (await promisedLookup(name, { all: true })).map(({ address }) => address),
  });
  const find = async (name: string, options: Options): Promise<LookupAddress | LookupAddress[]> => {
    const { all, family, hints = 0 } = typeof options === 'object' ? (options ?? {}) : { all: false, family: options };
    const found = ofFamily(await resolver.resolve(name), family, (hints & dns.ADDRCONFIG) !== 0);
    if (found.length === 0) throw lookupError('ENOTFOUND', name);
    return all ? found : found[0]!;
  };
  const ownLookup = (name: string, ...rest: [Done] | [Options, Done]): void => {
    if (!isName(name)) return Reflect.apply(lookup, dns, [name, ...rest]);
    const [options, done] = rest.length === 1 ? [undefined, rest[0]] : rest;
    // The callback runs outside the promise, so that what it throws is not taken for a failed lookup.
    find(name, options).then(
      (found) => process.nextTick(done, null, ...(Array.isArray(found) ? [found] : [found.address, found.family])),
      (error: Error) => process.nextTick(done, error),
    );
  };
  // `util.promisify` finds the names of the results through the prototype.
  Object.assign(dns, { lookup: Object.setPrototypeOf(ownLookup, lookup) });
  Object.assign(promises, {
    lookup: (name: string, options: LookupOptions) =>
      isName(name) ? find(name, options) : promisedLookup(name, options),
  });
}

/** Node answers for addresses at once, also for short forms such as `127.1`. */
const isName = (name: string | undefined): boolean => Boolean(name) && isIP(name!) === 0 && !/^[\d.]+$/.test(name!);

/** IPv4 comes first, as in Go when a caller takes one address. */
function ofFamily(addresses: readonly string[], wanted: LookupOptions['family'], onlyUsable: boolean): LookupAddress[] {
  const version = Number(String(wanted ?? 0).replace('IPv', ''));
  const found = addresses
    .map((address) => ({ address, family: isIP(address) }))
    .filter(({ family }) => version === 0 || family === version)
    .sort((a, b) => a.family - b.family);
  const hasBoth = found[0]?.family !== found.at(-1)?.family;
  // With an address of each family, Node gives the first only 250 ms, so one that cannot work is left out.
  return onlyUsable && hasBoth && !hasIpv6()
    ? found.filter(({ address, family }) => family === 4 || address === '::1')
    : found;
}

let ipv6 = { isThere: true, untilMs: 0 };

function hasIpv6(): boolean {
  const nowMs = systemClock.monotonicMs();
  if (nowMs < ipv6.untilMs) return ipv6.isThere;
  try {
    const addresses = Object.values(networkInterfaces()).flatMap((list) => list ?? []);
    const isThere = addresses.some(({ address, family }) => family === 'IPv6' && !/^(::1$|fe[89ab])/i.test(address));
    ipv6 = { isThere, untilMs: nowMs + 30_000 };
  } catch {
    // The previous answer holds while the interfaces cannot be listed.
  }
  return ipv6.isThere;
}
