import type { EntryRow, ReadTables } from '@tribune/state-store';
import { DEFAULT_TENANT, unscoped } from '@tribune/tenancy';
import { ACL_KINDS } from '../kinds';
import { AccessorIndex } from './accessor-index';
import { secretName } from './hash';
import { policyOf, roleOf, tokenOf } from './objects';
import { isOwnedBy } from './ownership';

type Found = EntryRow | undefined;

export const tokenWithSecret = ({ entries }: ReadTables, secret: string): Found =>
  entries.get(ACL_KINDS.token, secretName(secret));

export function tokenWithAccessor(tables: ReadTables, accessor: string): Found {
  const id = accessor.toLowerCase();
  const index = AccessorIndex.of(tables);
  if (index) return index.find(id);
  return tables.entries.ofKind(ACL_KINDS.token).find((row) => tokenOf(row).AccessorID.toLowerCase() === id);
}

/** Returns the secret that has this {@link secretName}: that of a token, or the empty one of anonymous requests. */
export function secretWithHash({ entries }: ReadTables, hash: string): string | undefined {
  if (hash === secretName('')) return '';
  const row = entries.get(ACL_KINDS.token, unscoped(hash));
  return row && tokenOf(row).SecretID;
}

export const policyWithId = ({ entries }: ReadTables, id: string): Found =>
  entries.get(ACL_KINDS.policy, unscoped(id.toLowerCase()));

export const roleWithId = ({ entries }: ReadTables, id: string): Found =>
  entries.get(ACL_KINDS.role, unscoped(id.toLowerCase()));

/** Names are unique in a tenant, and are compared without regard to case, as in Consul. */
export function policyNamed({ entries }: ReadTables, name: string, tenant = DEFAULT_TENANT): Found {
  const like = name.toLowerCase();
  return entries
    .ofKind(ACL_KINDS.policy)
    .find((row) => policyOf(row).Name.toLowerCase() === like && isOwnedBy(tenant, row));
}

export function roleNamed({ entries }: ReadTables, name: string, tenant = DEFAULT_TENANT): Found {
  const like = name.toLowerCase();
  return entries
    .ofKind(ACL_KINDS.role)
    .find((row) => roleOf(row).Name.toLowerCase() === like && isOwnedBy(tenant, row));
}
