import { PRIMARY_STATUS } from '@tribune/model';
import type { EntryRow, ReadTables } from '@tribune/state-store';
import { ACL_KINDS, BOOTSTRAP_SETTING } from '../kinds';
import { tokenOf } from './objects';

/**
 * Returns the index that a reset of the bootstrap must name, or 0 if anybody may create the first token. Replication does not copy the
 * record of a bootstrap, so a former secondary and its backups have only their tokens to show for it.
 */
export function bootstrapIndex({ settings, entries }: ReadTables): number {
  const record = settings.get(BOOTSTRAP_SETTING);
  if (record) return record.modifyIndex;
  // Without token replication, a secondary may have copied nothing but the anonymous token.
  const status = entries.get(PRIMARY_STATUS.kind, PRIMARY_STATUS.name);
  const isOfSecondary = ({ createIndex }: EntryRow): boolean => createIndex < (status?.modifyIndex ?? 0);
  // Up to 0.4.0, it may have copied only policies.
  const policies = status?.value.includes('"lastSuccess"') ? entries.ofKind(ACL_KINDS.policy) : [];
  const proof =
    entries.ofKind(ACL_KINDS.token).find((row) => isOfSecondary(row) || hasLinks(row)) ?? policies.find(isOfSecondary);
  return proof ? Math.max(proof.createIndex, 1) : 0;
}

/** Only a manager of ACLs can link a policy or a role. The tokens of `auto_config`, which can precede the bootstrap, have neither. */
function hasLinks(row: EntryRow): boolean {
  try {
    const { Policies, Roles } = tokenOf(row);
    return Boolean(Policies?.length || Roles?.length);
  } catch {
    // A restored backup can contain anything, and must not stop the leader.
    return true;
  }
}
