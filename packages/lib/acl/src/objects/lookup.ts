import { declareSize } from '@tribune/platform';
import type { EntryRow, ReadTables } from '@tribune/state-store';
import { DEFAULT_TENANT, unscoped } from '@tribune/tenancy';
import { ACL_KINDS } from '../kinds';
import { TokenIndex } from './token-index';
import { secretName } from './hash';
import { policyOf, roleOf, tokenOf } from './objects';
import { isOwnedBy } from './ownership';

type Found = EntryRow | undefined;

export const tokenWithSecret = ({ entries }: ReadTables, secret: string): Found =>
  entries.get(ACL_KINDS.token, secretName(secret));

export function tokenWithAccessor(tables: ReadTables, accessor: string): Found {
  const id = accessor.toLowerCase();
  const index = TokenIndex.of(tables);
  if (index) return index.find(id);
  return tables.entries.ofKind(ACL_KINDS.token).find((row) => tokenOf(row).AccessorID.toLowerCase() === id);
}

/** More tokens than these are not sorted and looked up in one step. The caller filters all tokens in time slices instead. */
const LINKED_MAX = declareSize({ name: 'acl.linkedTokens', default: 4096, min: 2 });

/**
 * Returns the tokens that name this policy, role, auth method or service, in the order of their entries. Others can be among them, so
 * the caller must test each.
 */
export function tokensLinkedTo(tables: ReadTables, target: string): readonly EntryRow[] {
  const names = TokenIndex.of(tables)?.linkedTo(target.toLowerCase());
  if (!names || LINKED_MAX.isExceededBy(names.size)) return tables.entries.ofKind(ACL_KINDS.token);
  return [...names].sort().flatMap((name) => tables.entries.get(ACL_KINDS.token, name) ?? []);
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
