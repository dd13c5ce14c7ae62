/** Each secret in `acl.tokens.initial_management` gets its token once. So a token that was deleted stays deleted. */
import { INITIAL_MANAGEMENT_SETTING } from '@tribune/model';
import type { Command, ReadTables } from '@tribune/state-store';
import { ACL_KINDS } from '../kinds';

export const INITIAL_DESCRIPTION = 'Initial Management Token';

/** Returns their hashes. Without the record, the tokens show them, because this server may not be the one that has the secret. */
export function usedSecrets({ settings, entries }: ReadTables): readonly string[] {
  const record = settings.get(INITIAL_MANAGEMENT_SETTING);
  if (record) return JSON.parse(record.value) as readonly string[];
  const member = `"Description":${JSON.stringify(INITIAL_DESCRIPTION)}`;
  return entries.ofKind(ACL_KINDS.token).flatMap(({ name, value }) => (value.includes(member) ? [name] : []));
}

/** Returns the command that stores these hashes, unless there is nothing new. */
export function recordOf(hashes: readonly string[], { settings }: ReadTables): readonly Command[] {
  const value = JSON.stringify(hashes);
  const isStored = value === (settings.get(INITIAL_MANAGEMENT_SETTING)?.value ?? '[]');
  return isStored ? [] : [{ type: 'setting', name: INITIAL_MANAGEMENT_SETTING, value }];
}
