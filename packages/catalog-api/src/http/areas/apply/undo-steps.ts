/** Reverts an apply: completely, or not at all. */
import { decodeRecord, NO_RECORD, type DirectoryRecord } from '@tribune/model';
import { badRequest, HttpError } from '@tribune/platform/http-error';
import { decodeChange, rowAfter, rowBefore, type Delta } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { withheld } from '../../../core/history/history-error';
import type { JournalReads } from '../../../core/history/journal-reads';
import type { Draft } from './draft';
import { checkIdentity } from './identity';
import { described, fromHistory, idOf, idText, isKeptWhole, isSame, KEY, type ObjectId, type Row } from './objects';

interface Versions {
  readonly before: Row | undefined;
  readonly after: Row | undefined;
}

/** An apply as the history has it. */
export interface PastApply {
  readonly revision: number;
  readonly record: DirectoryRecord;
  readonly earlierRecord: DirectoryRecord;
  readonly objects: ReadonlyMap<string, Versions>;
}

export async function readApply(
  journal: JournalReads,
  recordKey: StoredName,
  revision: number,
  token: string,
): Promise<PastApply> {
  const query = { afterRevision: revision - 1, throughRevision: revision, order: 'oldestFirst', limit: 1_000 } as const;
  const versionsIn = async (subject?: { readonly of: 'key'; readonly name: StoredName }) => {
    const objects = new Map<string, Versions>();
    for await (const { entries } of journal.pages({ ...query, ...(subject && { subject }) }, token))
      for (const { change, lacksValues } of entries) add(objects, decodeChange(change), lacksValues);
    return objects;
  };
  // Any other revision could have changed very many rows.
  const own = (await versionsIn({ of: 'key', name: recordKey })).get(idText({ kind: KEY, name: recordKey }));
  const record = own?.after && decodeRecord(own.after.value as Uint8Array);
  if (!record) throw badRequest(`the history has no apply of this directory with the revision ${revision}`);
  const earlierRecord = (own.before && decodeRecord(own.before.value as Uint8Array)) ?? NO_RECORD;
  return { revision, record, earlierRecord, objects: await versionsIn() };
}

/** An entry whose name gets another letter case is deleted and written at one revision. */
function add(objects: Map<string, Versions>, change: Delta, lacksValues = false): void {
  if (lacksValues && change.table === 'kv') throw withheld(change.row.key);
  if (change.table !== 'kv' && change.table !== 'entries') return;
  const [before, after] = [rowBefore(change), rowAfter(change)].map((row) => row && fromHistory(row as Row));
  const id = idText(idOf(change.row));
  objects.set(id, { before: objects.get(id)?.before ?? before, after: after ?? objects.get(id)?.after });
}

export function* undoSteps(draft: Draft, past: PastApply): Generator<void> {
  if (draft.unconfirmed)
    return draft.refuse('', 'its record was written as an ordinary key: apply the directory first');
  if (!checkIdentity(draft)) return;
  draft.undone = past.revision;
  for (const secret of [...past.record.secrets, ...past.earlierRecord.secrets]) draft.secrets.add(secret);
  const final = new Set(past.record.final.map(idText));
  for (const id of past.record.changed) {
    draft.attempt('', () => {
      if (final.has(idText(id))) throw cannotUndo(id, 'had a secret, which the history does not keep');
      draft.set(id, earlierVersion(draft, id, past));
    });
    yield;
  }
  const [earlier, later] = [past.earlierRecord, past.record].map(({ managed }) => new Set(managed.map(idText)));
  for (const id of draft.record.managed) if (earlier!.has(idText(id)) || !later!.has(idText(id))) draft.manage(id);
  // The earlier record may have been written as an ordinary key, so it counts only for the objects that the undo brings back.
  for (const id of past.earlierRecord.managed) if (draft.steps.get(idText(id))?.after) draft.manage(id);
}

/** Leaves the directory as its last apply, which was an undo, has left it. */
export function* nothingToUndo(draft: Draft): Generator<void> {
  if (checkIdentity(draft)) draft.undone = draft.record.undone;
  yield;
}

function earlierVersion(draft: Draft, id: ObjectId, { objects, revision }: PastApply): Row | undefined {
  const { tables } = draft.stored;
  const now = draft.find(id);
  const versions = objects.get(idText(id));
  if (!versions) throw cannotUndo(id, 'is not in the history, which may exclude it or have been purged');
  const isUntouched =
    now?.modifyIndex === revision || (isSame(tables, now, versions.after) && (!now || isKeptWhole(tables, now)));
  if (!isUntouched || storedName(now) !== storedName(versions.after)) throw cannotUndo(id, 'was changed again since');
  return versions.before;
}

/** A policy that was deleted and created again is another one, although it has the same name. */
const storedName = (row: Row | undefined): string | undefined => (row && 'name' in row ? row.name : undefined);

const cannotUndo = (id: ObjectId, reason: string): HttpError =>
  new HttpError(409, `${described(id)} ${reason}: apply an earlier version of the directory instead`);
