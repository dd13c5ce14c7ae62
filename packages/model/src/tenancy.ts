import { inPartition, type Tenant } from '@tribune/http-api';

/** Namespaces and admin partitions are on while this entry exists. */
export const TENANCY = { kind: 'tenancy', name: 'enabled' } as const;
/** The cluster level from which the switch can be turned on. */
export const TENANCY_LEVEL = 5;

/** The value of an entry of this kind is a {@link Namespace}. A namespace `default` exists also without an entry. */
export const NAMESPACE = 'namespace';
/** The value of an entry of this kind is a {@link Partition}. The partition `default` exists without an entry. */
export const PARTITION = 'partition';

export const namespaceEntryName = ({ partition, namespace }: Tenant): string => inPartition(partition, namespace);

export interface Namespace {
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
}

export interface Partition {
  readonly Description?: string;
  readonly DisableGossip?: boolean;
  /** The time, in RFC 3339, at which the deletion began. */
  readonly DeletedAt?: string;
}
