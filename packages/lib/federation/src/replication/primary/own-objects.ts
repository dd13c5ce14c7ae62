/** Finds what replication would take from a datacenter that has had shared objects of its own. */
import { ACL_KINDS, ANONYMOUS_ACCESSOR, BOOTSTRAP_SETTING, builtinPolicy, tokenOf } from '@tribune/acl';
import { activeRoot } from '@tribune/mesh';
import {
  CERTIFICATE_ROOT,
  CLUSTER_CA,
  FEDERATION_STATE,
  NAMESPACE,
  SIGNING_AUTHORITY,
  type SigningAuthority,
} from '@tribune/model';
import type { EntryRow, ReadTables } from '@tribune/state-store';
import { displayName } from '@tribune/tenancy';
import { correctionOf } from './correction';
import { namespaceCorrection } from './tenant-correction';

/** Whether replication would delete this entry, or replace it with one that says something else. */
export function wouldBeLost(row: EntryRow, primary: ReadTables, own: ReadTables): boolean {
  const { kind, name } = row;
  // Former roots stay trusted, and each datacenter announces its gateways again.
  if (kind === CERTIFICATE_ROOT || kind === FEDERATION_STATE || isBuiltIn(row)) return false;
  // It is a copy of the primary's from the start.
  if (kind === CLUSTER_CA.kind) return false;
  if (kind === NAMESPACE) return namespaceCorrection(name, primary, own, 0).kind !== 'none';
  const original = primary.entries.get(kind, name);
  if (kind === ACL_KINDS.token && original && tokenOf(original).Hash === tokenOf(row).Hash) return false;
  return ['write', 'later'].includes(correctionOf(row, primary, own, { tokens: 'all' }).kind);
}

/** Names an entry for an operator. The stored name of a token is derived from its secret. */
export function labelOf(row: EntryRow): string {
  const { Name, AccessorID } = JSON.parse(row.value) as { readonly Name?: string; readonly AccessorID?: string };
  return `${row.kind} ${AccessorID ?? Name ?? displayName(row.name)}`;
}

/**
 * Whether the objects that were created up to this index are copies that Consul has made of this primary's. Only an object with a
 * random name on both sides shows that. A former primary can have such objects beside its own.
 */
export function areConsulsCopies(primary: ReadTables, own: ReadTables, untilIndex: number): boolean {
  if (signsWithRoot(own) || own.settings.get(BOOTSTRAP_SETTING)) return false;
  const isShared = (row: EntryRow): boolean =>
    row.createIndex <= untilIndex && !isBuiltIn(row) && primary.entries.get(row.kind, row.name) !== undefined;
  return [CERTIFICATE_ROOT, ACL_KINDS.policy, ACL_KINDS.role].some((kind) => own.entries.ofKind(kind).some(isShared));
}

/** Only a primary signs with the root itself. */
function signsWithRoot({ entries }: ReadTables): boolean {
  const row = entries.get(SIGNING_AUTHORITY.kind, SIGNING_AUTHORITY.name);
  const root = activeRoot(entries.ofKind(CERTIFICATE_ROOT));
  return row !== undefined && (JSON.parse(row.value) as SigningAuthority).certificate === root?.certificate;
}

/** Every primary creates these by itself. The anonymous token counts only while nobody has given it a permission. */
export function isBuiltIn(row: EntryRow): boolean {
  if (row.kind !== ACL_KINDS.token) return row.kind === ACL_KINDS.policy && builtinPolicy(row.name) !== undefined;
  const { AccessorID, Policies, Roles, ServiceIdentities, NodeIdentities, TemplatedPolicies } = tokenOf(row);
  const privileges = [Policies, Roles, ServiceIdentities, NodeIdentities, TemplatedPolicies];
  return AccessorID === ANONYMOUS_ACCESSOR && privileges.every((list) => !list?.length);
}
