/** Decides whether the record under the name of a directory is that directory's own. */
import { RECORD_PREFIX } from '@tribune/model';
import type { Draft } from './draft';
import { isExportId, selects } from './export-id';
import { idText, type ObjectId } from './objects';
import { resemblesRecord } from './resemblance';

const NAME = /^[A-Za-z0-9][\w.-]{0,63}$/;
/** Version 0.4.0 gave each export such an ID. */
const UUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;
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

/** Two directories can both have no ID, or that of the same export. */
const isUnique = (id: string): boolean => id !== '' && !isExportId(id);

/** Whether the objects can show that this is the record's directory, although the IDs differ. Each version's export has its own ID. */
export const isRecognizable = ({ record, surroundings: { id } }: Draft): boolean =>
  isExportId(id) ? UUID.test(record.id) : isExportId(record.id);

/** Refuses a directory whose objects show that the record may be another one's. Otherwise it chooses the ID of the next record. */
export function checkSameDirectory(draft: Draft): void {
  const { record, declared, unpruned, changes } = draft;
  const { id } = draft.surroundings;
  const left = [...unpruned, ...changes.filter(({ after }) => !after).map((step) => step.id)];
  const listed = new Set(record.managed.map(idText));
  const adopts = declared.some((step) => !listed.has(idText(step.id)));
  if (isUnique(record.id)) {
    if (adopts || left.length > 0) checkIdentity(draft);
    return;
  }
  if (left.length > 0) checkLeftBehind(draft, left);
  // A backup of a directory does not take the record from it. With further objects it must, or else that directory would prune them.
  if (adopts || isUnique(id)) draft.id = id;
}

function checkLeftBehind(draft: Draft, left: readonly ObjectId[]): void {
  const { id } = draft.surroundings;
  if (!checkIdentity(draft)) return;
  if (id !== draft.record.id && !left.every((one) => selects(id, one)))
    refuseName(draft, 'apply it once with -prune and without its id');
  else if (!resemblesRecord(draft, left)) refuseName(draft, 'keep one of its earlier objects for this apply');
}

function refuseName(draft: Draft, remedy: string): void {
  const name = JSON.stringify(draft.surroundings.name);
  draft.refuse(
    '',
    `another directory has the name ${name}: choose a new name in tribune.hcl. If this is the same directory, ${remedy}`,
  );
}
