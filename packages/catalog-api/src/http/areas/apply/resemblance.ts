/** Recognizes a later version of a directory by its objects, where no unique ID does that. */
import { createHash } from 'node:crypto';
import { localName } from '@tribune/tenancy';
import type { Draft } from './draft';
import { idText, isKey, KEY, type ObjectId, type Row } from './objects';

/** @param left the objects of the record that the directory does not hold */
export function resemblesRecord(draft: Draft, left: readonly ObjectId[]): boolean {
  const { record, declared } = draft;
  const known = new Set(record.managed.map(placeOf));
  return declared.length === 0 || declared.some(({ id }) => known.has(placeOf(id))) || movesKeys(draft, left);
}

/** Keys resemble each other if they are in the same folder. */
const placeOf = (id: ObjectId): string => (id.kind === KEY ? idText(id).replace(/[^/]*$/, '') : idText(id));

/** A folder was renamed if the plan creates most of the earlier keys elsewhere, with the same file names and values. */
function movesKeys({ declared, stored }: Draft, left: readonly ObjectId[]): boolean {
  const created = new Set(declared.flatMap(({ before, after }) => (before ? [] : fingerprints(after))));
  const earlier = left.flatMap((id) => fingerprints(stored.find(id)));
  return earlier.filter((one) => created.has(one)).length * 2 > earlier.length;
}

function fingerprints(row: Row | undefined): readonly string[] {
  if (!row || !isKey(row)) return [];
  return [createHash('sha256').update(row.value).digest('hex') + localName(row.key).split('/').at(-1)!];
}
