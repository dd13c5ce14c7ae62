/**
 * Parses the stored names of a state. Without tenancy, users can store names that begin with the marker. Those are in the default tenant,
 * and the switch cannot be turned on while one exists. Commands, topics, lists and copies ask here, and need not know the switch.
 */
import { hasTenants } from '@tribune/model';
import {
  DEFAULT_TENANT,
  isQualified,
  isWithin,
  localName,
  tenantOf,
  type StoredName,
  type Tenant,
} from '@tribune/tenancy';
import { spansNamespaces } from '../tables/key-prefix';
import type { ReadTables } from '../tables/tables';
import { tenantOfRow, type TableRow } from './row-tenant';

type State = Pick<ReadTables, 'entries'>;

const hasQualifier = (state: State, name: StoredName): boolean => isQualified(name) && hasTenants(state);

export const ownerOfName = (state: State, name: StoredName): Tenant =>
  hasQualifier(state, name) ? tenantOf(name) : DEFAULT_TENANT;

export const ownerOfRow = (state: State, row: TableRow): Tenant =>
  hasTenants(state) ? tenantOfRow(row) : DEFAULT_TENANT;

/** Whether a name belongs to `scope`, whose namespace can be `*`. */
export const isNameIn = (state: State, scope: Tenant, name: StoredName): boolean =>
  isWithin(scope, ownerOfName(state, name));

/** Whether a key begins with a prefix. The empty prefix covers only the default tenant. */
export const isKeyUnder = (state: State, prefix: StoredName, key: StoredName): boolean =>
  prefix === '' ? !hasQualifier(state, key) : key.startsWith(prefix);

/** A prefix that ends within the qualifier would be authorized for the default tenant, and match the keys of others. */
export const namesOneTenant = (state: State, prefix: StoredName): boolean =>
  !hasQualifier(state, prefix) || (localName(prefix) !== prefix && !spansNamespaces(prefix));
