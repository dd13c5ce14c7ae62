import type { StoredName } from '@tribune/tenancy';
import type { Entry, Kind } from './kind';

/** The entries of a datacenter. */
export interface Entries {
  /** Whether namespaces and admin partitions are enabled. Only `false` lets readers skip what concerns tenants. */
  readonly hasTenants?: boolean | undefined;
  get<E extends Entry>(kind: Kind<E>, name: StoredName): E | undefined;
  ofKind<E extends Entry>(kind: Kind<E>): readonly E[];
}
