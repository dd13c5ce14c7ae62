/** Finds the directories of `tribune apply` whose pipelines will behave differently. */
import { concernsKey, keyRules } from '@tribune/config-entry';
import { StoredEntries } from '@tribune/config-entry/stored-entries';
import { decodeRecord, KEY_KIND, RECORD_PREFIX, type DirectoryRecord } from '@tribune/model';
import { isConfirmed, recordRows, type ReadTables } from '@tribune/state-store';
import { displayName, qualifyLike } from '@tribune/tenancy';

function directoriesIn(tables: ReadTables): readonly (DirectoryRecord & { readonly name: string })[] {
  return [...recordRows(tables)].flatMap(({ key, value }) => {
    const record = decodeRecord(value);
    return record ? { ...record, name: displayName(key).replace(RECORD_PREFIX, '') } : [];
  });
}

export const owningDirectories = (tables: ReadTables): readonly string[] =>
  directoriesIn(tables).map(
    ({ name }) =>
      `The directory ${name} will own its objects, so that no other directory or export can change them. Its token will need to write each object that it adopts, and new files that look like backups will be ignored.`,
  );

export function prunesUnderApproval(tables: ReadTables): readonly string[] {
  const rules = new StoredEntries(tables).ofKind(keyRules).filter(({ NeedsApproval }) => NeedsApproval);
  const protectedKeys = rules.map(({ Name, Keys }) => qualifyLike(Name, Keys));
  return directoriesIn(tables).flatMap(({ name, managed }) => {
    const key = managed.find((id) => id.kind === KEY_KIND && protectedKeys.some((keys) => concernsKey(keys, id.name)));
    if (!key) return [];
    return `A prune of the directory ${name} will no longer delete keys that need approval, such as ${displayName(key.name)}. Use "tribune kv propose -delete" for them.`;
  });
}

/** After a rollback, an earlier version writes records without seals into a cluster that may require them. */
export const unconfirmedRecords = (tables: ReadTables): readonly string[] =>
  [...recordRows(tables)]
    .filter((row) => !isConfirmed(tables, row))
    .map(
      ({ key }) =>
        `The record ${displayName(key)} will be unconfirmed. Apply its directory before you remove a file from it.`,
    );
