import type { Authorizer } from '@tribune/acl';
import type { Topic } from '@tribune/protocol';
import type { Delta, ReadTables, WatchKey } from '@tribune/state-store';
import type { StoredName, Tenant } from '@tribune/tenancy';

/** Rows that each sum up many rows of the state, such as a service with all its instances. */
export interface Summary {
  readonly topics: readonly Topic[];
  /** It can only change when one of these does. */
  readonly watch: readonly WatchKey[];
  /** The names of all rows. */
  names(tables: ReadTables): Iterable<StoredName>;
  /** The names of the rows that a change can concern. */
  touched(tables: ReadTables, delta: Delta): Iterable<StoredName>;
  /** As JSON; undefined if there is no such row. `tables` has only what the reader may see. */
  row(tables: ReadTables, name: StoredName, hasTenants: boolean): string | undefined;
  /** Whether a row with this name can be one of the tenant's. */
  isIn(tenant: Tenant, name: StoredName): boolean;
  mayRead(rules: Authorizer, name: StoredName): boolean;
}

export interface SummaryRow {
  readonly name: StoredName;
  /** JSON. */
  readonly text: string;
}
