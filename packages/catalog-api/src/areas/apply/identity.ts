/** Decides whether the record under the name of a directory is that directory's own. */
import { RECORD_PREFIX } from '@tribune/model';
import type { Draft } from './draft';
import { idText, KEY, type ObjectId } from './objects';

const NAME = /^[A-Za-z0-9][\w.-]{0,63}$/;
const ADVICE = 'use at most 64 letters, digits, dots, dashes and underscores';

export const nameProblem = (name: string): string | undefined =>
  NAME.test(name) ? undefined : `${JSON.stringify(name)} cannot name a directory: ${ADVICE}`;

export const idProblem = (id: string): string | undefined =>
  NAME.test(id) ? undefined : `${JSON.stringify(id)} cannot be the id of a directory: ${ADVICE}`;

/** Refuses a directory, and returns false, if its record has another ID. */
export function checkIdentity(draft: Draft): boolean {
  const { id, name } = draft.surroundings;
  if (draft.record.id === '' || draft.record.id === id) return true;
  refuseName(draft, `set its id to the ID in the key ${RECORD_PREFIX}${name}`);
  return false;
}

/**
 * A record without an ID can be told apart only by its objects. A directory gives it an ID only if that leaves nothing to prune.
 * A directory without an ID is taken for another one if it holds objects, and none of them resembles those of the record.
 */
export function checkSameDirectory(draft: Draft): void {
  const { record, declared, unpruned, changes, surroundings } = draft;
  const left = [...unpruned, ...changes.filter(({ after }) => !after).map(({ id }) => id)];
  if (record.id !== '' || left.length === 0) return;
  if (surroundings.id !== '') return refuseName(draft, 'apply it once with -prune and without its id');
  const known = new Set(record.managed.map(placeOf));
  if (declared.length > 0 && !declared.some(({ id }) => known.has(placeOf(id))))
    refuseName(draft, 'keep one of its earlier objects for this apply');
}

/** Keys resemble each other if they are in the same folder. */
const placeOf = (id: ObjectId): string => (id.kind === KEY ? idText(id).replace(/[^/]*$/, '') : idText(id));

function refuseName(draft: Draft, remedy: string): void {
  const name = JSON.stringify(draft.surroundings.name);
  draft.refuse(
    '',
    `another directory has the name ${name}: choose a new name in tribune.hcl. If this is the same directory, ${remedy}`,
  );
}
