import type { DatacenterData } from '../datacenters/remote-datacenter';
import type { DatacenterLookup } from '../datacenters/remote-datacenters';
import type { DnsSettings } from '../options';
import { nameFromLabels, type Name } from '../wire/name';
import { TYPE } from '../wire/codes';
import type { ResourceRecord } from '../wire/record';
import type { Random } from '@tribune/platform';
import type { CheckServiceNode, Node } from '@tribune/model';
import type { InstancesQuery } from '@tribune/protocol';
import { DEFAULT_NAME, localName, tenantOf, type StoredName, type Tenant } from '@tribune/tenancy';
import type { FetchLookup } from '../cache/catalog-fetch';
import type { QueryClient } from './query/client';
import type { Resolution } from './resolution';

/** Data for resolvers. They only read memory; missing data is requested, and the query is resolved again when it has arrived. */
export interface ResolverContext extends DatacenterData {
  readonly client?: QueryClient | undefined;
  /** Another datacenter. */
  readonly elsewhere: DatacenterLookup;
  /** Whether another datacenter has this name, by the last known list. */
  readonly hasDatacenter: FetchLookup<boolean>;
  /** Name of the service that is registered with this address. */
  readonly serviceWithAddress: (address: Uint8Array) => ReturnType<FetchLookup<StoredName | undefined>>;
  /** The virtual address of a service; '' if it has none. By `<peer>/<service>`, and `/<service>` in this cluster. */
  readonly virtualAddress: FetchLookup<string>;
  /** What a peered cluster exports, by `<peer>/<service>`. */
  readonly importedInstances: FetchLookup<readonly CheckServiceNode[]>;
  /** The instances of another partition, or of a sameness group, by the JSON of a {@link SharedQuery}. */
  readonly sharedInstances: FetchLookup<readonly CheckServiceNode[]>;
  /** Whether names can say a namespace, a partition or a sameness group. */
  readonly hasTenants: boolean;
  /** Whether the agent has yet to learn if they can. @default never */
  readonly isTenancyUndecided?: () => boolean;
  /** Returns what to wait for if tenants may have been enabled since the last look. */
  readonly refreshTenancy?: () => Promise<void> | undefined;
  /** The tenant that a question is about. */
  readonly tenant: Tenant;
  /** The tenant of names that say none. */
  readonly ownTenant: Tenant;
  /** The sameness group that a question is about. */
  readonly samenessGroup?: string;
  /** @default true */
  readonly hasNodeNames?: boolean;
  readonly settings: DnsSettings;
  /** The one that a question is about. */
  readonly datacenter: string;
  readonly ownDatacenter: string;
  /** The domains served, the primary first. */
  readonly domains: readonly Name[];
  readonly nowSeconds: () => number;
  readonly random: Random;
  /** Addresses of a host name outside the served domains; see {@link ExternalNames}. */
  readonly external: ExternalLookup;
}

export type SharedQuery = Pick<
  InstancesQuery,
  'service' | 'connect' | 'tags' | 'passingOnly' | 'samenessGroup' | 'exportedTo'
>;

/** Addresses of a name outside the served domains. */
export type ExternalLookup = (
  name: Name,
  type: number,
) =>
  | { readonly kind: 'known'; readonly records: readonly ResourceRecord[] }
  | { readonly kind: 'awaited'; readonly until: Promise<void> };

/** Resolves a name in the served domains; `depth` bounds chains of CNAMEs. */
export type ResolveName = (name: Name, type: number, depth: number) => Resolution;

/** A name in the domain of the question; undefined if a label is invalid in DNS. */
export function nameInDomain(labels: readonly string[], domain: Name): Name | undefined {
  const front = nameFromLabels(labels);
  if (!front || front.length - 1 + domain.length > 255) return undefined;
  return Buffer.concat([front.subarray(0, -1), domain]);
}

/** `<node>.node.<dc>.<domain>`. */
export const nodeName = (node: PlacedNode, context: ResolverContext, domain: Name): Name | undefined =>
  context.hasNodeNames === false
    ? undefined
    : nameInDomain(nodeLabels(node.node, datacenterOf(node, context), context.ownTenant), domain);

/** Returns the labels of a node's name. They say its partition unless a name without one means the same. */
function nodeLabels(node: StoredName, datacenter: string, own: Tenant): readonly string[] {
  const { partition } = tenantOf(node);
  const isPlain = partition === DEFAULT_NAME && own.partition === DEFAULT_NAME;
  return [...localName(node).split('.'), 'node', ...(isPlain ? [datacenter] : [partition, 'ap', datacenter, 'dc'])];
}

type PlacedNode = Pick<Node, 'node' | 'datacenter'>;

/** A prepared query can find instances in other datacenters. */
export const datacenterOf = ({ datacenter }: PlacedNode, context: ResolverContext): string =>
  datacenter || context.datacenter;

export function soaRecord(context: ResolverContext, domain: Name): ResourceRecord {
  const { minTtl, refresh, retry, expire } = context.settings.soa;
  const server = nameInDomain(['ns'], domain) ?? domain;
  const mailbox = nameInDomain(['hostmaster'], domain) ?? domain;
  const serial = context.nowSeconds();
  return {
    owner: domain,
    ttl: minTtl,
    data: { type: TYPE.SOA, server, mailbox, serial, refresh, retry, expire, minTtl },
  };
}
