import { isIP } from 'node:net';
import type { AgentConfig } from '@tribune/config';
import { NAMESPACE, namespaceOfEntry, OVERRIDE_KINDS, type Override } from '@tribune/model';
import { addressTest } from '@tribune/platform';
import { hasFirstQuota, namespaceOf, totalBytesIn, type ReadTables, type View } from '@tribune/state-store';
import { displayName } from '@tribune/tenancy';

/** Finds `Meta.KEY matches`, `Meta["KEY"] matches` and `"/Service/Meta/KEY" matches`. */
const MATCHES_META = /Meta(?:[./]|\[\s*["`])([\w-]+)["`\]\s]*\smatches\b/g;

interface Resolver {
  readonly Subsets?: Readonly<Record<string, { readonly Filter?: string }>> | null;
}

/** Lists the subsets that will also select the instances that lack a key of their filter. */
export function matchingSubsets({ entries }: ReadTables): readonly string[] {
  return entries.ofKind('service-resolver').flatMap(({ name, value }) =>
    Object.entries((JSON.parse(value) as Resolver).Subsets ?? {}).flatMap(([subset, { Filter = '' }]) =>
      Array.from(Filter.matchAll(MATCHES_META), ([, key]) => key!)
        .filter((key) => !Filter.includes(`"${key}" in `))
        .map(
          (key) =>
            `The subset ${subset} of ${displayName(name)} will also select instances without the metadata "${key}": ${Filter}`,
        ),
    ),
  );
}

export function firstQuotas(view: View): readonly string[] {
  const { tables } = view;
  return tables.entries.ofKind(NAMESPACE).flatMap(({ name }) => {
    const tenant = namespaceOfEntry(name);
    const limit = namespaceOf(tables, tenant)?.Quota?.Bytes;
    if (!limit || !hasFirstQuota(tables, tenant)) return [];
    return `The quota of ${displayName(name)} is from 0.2.0, and will count only keys until you set it again. Then it counts everything: now ${totalBytesIn(view, tenant)} of ${limit} bytes.`;
  });
}

export function zeroWeights({ services }: ReadTables): readonly string[] {
  const names = new Set(
    [...services.rows()].filter(({ weights }) => weights.warning === 0).map(({ service }) => service),
  );
  return [...names].map(
    (name) => `Instances of ${displayName(name)} with a warning will have their weight of 0 in DNS, instead of 1.`,
  );
}

/** A `proxy-defaults` entry, a proxy, or one of its upstreams. */
interface Configured {
  readonly Config?: object | null;
  readonly Upstreams?: readonly Configured[] | null;
}

export function capitalizedSettings({ entries, services }: ReadTables): readonly string[] {
  const linesOf = (owner: string, { Config, Upstreams }: Configured): readonly string[] => [
    ...Object.keys(Config ?? {})
      .filter((key) => key !== key.toLowerCase())
      .map((key) => `The key ${key} in the Config of ${owner} will take effect as ${key.toLowerCase()}.`),
    ...(Upstreams ?? []).flatMap((upstream) => linesOf(`an upstream of ${owner}`, upstream)),
  ];
  const ofDefaults = entries
    .ofKind('proxy-defaults')
    .flatMap(({ name, value }) => linesOf(`proxy-defaults ${displayName(name)}`, JSON.parse(value) as Configured));
  const ofProxies = [...services.rows()].flatMap(({ service, proxy }) => linesOf(displayName(service), proxy ?? {}));
  return [...new Set([...ofDefaults, ...ofProxies])];
}

/** Lists the leased instances whose checks a server with this configuration may refuse to run. */
export function limitedLeases({ services, nodes }: ReadTables, config: AgentConfig | undefined): readonly string[] {
  const { allowed_networks: allowedNetworks = [], denied_networks: deniedNetworks = [] } =
    config?.keys.external_checks ?? {};
  const isAllowed = addressTest({ allowedNetworks, deniedNetworks });
  return [...services.rows()].flatMap(({ lease, service, node, address: own }) => {
    const address = own || (nodes.get(node)?.address ?? '');
    if (!lease || isIP(address) === 0 || isAllowed(address)) return [];
    return `The networks of external_checks will also limit the checks of ${displayName(service)} at ${address}. Make sure that they admit it.`;
  });
}

export const limitsByToken = ({ entries }: ReadTables): readonly string[] =>
  entries
    .ofKind('control-plane-request-limit')
    .filter(({ value }) => (JSON.parse(value) as { readonly Source?: string }).Source === 'token')
    .map(
      ({ name }) =>
        `The rate limit ${displayName(name)} will count requests without an existing token for their address.`,
    );

export const enforcedLimits = ({ entries }: ReadTables): readonly string[] =>
  [
    ...entries.ofKind('control-plane-request-limit').filter(({ value }) => value.includes('"Mode":"enforcing"')),
    ...entries.ofKind('rate-limit'),
  ].map(
    ({ name }) =>
      `The rate limit ${displayName(name)} will also count the reads that client agents cannot cache, such as gRPC watches and lists of more than 10,000 rows.`,
  );

export function lastingOverrides({ entries }: ReadTables): readonly string[] {
  const nodes = [...entries.rows()]
    .filter(({ kind }) => kind.startsWith(OVERRIDE_KINDS))
    .map(({ value }) => JSON.parse(value) as Override)
    .filter(({ removedAs }) => removedAs === undefined)
    .map(({ node }) => displayName(node));
  return [...new Set(nodes)].map(
    (node) =>
      `/v1/catalog/deregister and /v1/txn will no longer end the overrides on ${node}, except those of external instances.`,
  );
}
