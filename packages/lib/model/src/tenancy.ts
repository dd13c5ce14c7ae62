import { inPartition, localName, tenantOf, unscoped, type StoredName, type Tenant } from '@tribune/tenancy';

/** Namespaces and admin partitions are on while this entry exists. */
export const TENANCY = { kind: 'tenancy', name: unscoped('enabled') } as const;
/** Returns the position of the switch in a state. Every `Tenancy` comes from here. */
export const hasTenants = ({
  entries,
}: {
  readonly entries: { get(kind: string, name: StoredName): unknown };
}): boolean => entries.get(TENANCY.kind, TENANCY.name) !== undefined;

/** The value of an entry of this kind is a {@link Namespace}. A namespace `default` exists also without an entry. */
export const NAMESPACE = 'namespace';
/** The value of an entry of this kind is a {@link Partition}. The partition `default` exists without an entry. */
export const PARTITION = 'partition';

export const namespaceEntryName = ({ partition, namespace }: Tenant): StoredName => inPartition(partition, namespace);

export const namespaceOfEntry = (name: StoredName): Tenant => ({
  partition: tenantOf(name).partition,
  namespace: localName(name),
});

/** The history gives this reason for the rows that are removed with their tenant. */
export const TENANT_DELETED = 'its namespace or partition was deleted';

/** Every server is in the gossip pool of each partition that has one. */
export const PARTITION_POOLS_MAX = 128;

/** The names of the metrics that tell about single namespaces begin with this. */
export const NAMESPACE_METRICS = 'tribune_raft_core_namespace_';

export const QUOTA_EXCEEDED = 'quota exceeded';
export const QUOTA_RATE_EXCEEDED = 'rate limit exceeded for namespace';

export const isQuotaRefusal = (reason: string): boolean =>
  reason.startsWith(QUOTA_EXCEEDED) || reason.startsWith(QUOTA_RATE_EXCEEDED);

/** Whether a write was refused because of its tenant, so that writes in other tenants can still succeed. */
export const isTenantRefusal = (reason: string): boolean =>
  reason.startsWith('Namespace "') || reason.startsWith('Partition "') || isQuotaRefusal(reason);

export interface Namespace {
  /** This UUID tells a namespace from an earlier one with the same name. A namespace `default` has none. */
  readonly ID?: string;
  /** A restored namespace has the history after this revision, instead of the history since its entry was created. */
  readonly HistoryAfter?: number;
  readonly Description?: string;
  /** The ids of policies and roles that apply to all tokens of the namespace. They belong to the namespace `default`. */
  readonly ACLs?: { readonly PolicyDefaults?: readonly string[]; readonly RoleDefaults?: readonly string[] };
  readonly Meta?: Readonly<Record<string, string>>;
  readonly Quota?: Quota;
  /** The time, in RFC 3339, at which the deletion began. */
  readonly DeletedAt?: string;
}

/** An absent field means no limit. */
export interface Quota {
  readonly Keys?: number;
  readonly Bytes?: number;
  readonly Instances?: number;
  readonly Sessions?: number;
  readonly RequestsPerSecond?: number;
  /** What `Bytes` counts: 1 is keys, as in 0.2.0, and 2 is everything. Neither 0.2.0 nor 0.3.0 has stored it, and no client sees it. */
  readonly Version?: 1 | 2;
}

export interface Partition {
  /** This UUID tells a partition from an earlier one with the same name. Those that earlier versions created have none. */
  readonly ID?: string;
  readonly Description?: string;
  readonly DisableGossip?: boolean;
  /** The time, in RFC 3339, at which the deletion began. */
  readonly DeletedAt?: string;
}
