/** Turns the objects of a directory into the steps of a draft. The generators yield where the work may pause. */
import { printJson, type JsonObject } from '@tribune/http-api/exact-json';
import { isObject } from '@tribune/http-api';
import { ACL_KINDS } from '@tribune/model';
import { DECLARATIONS } from './declarations';
import type { Draft } from './draft';
import { isExportId } from './export-id';
import { checkIdentity, checkSameDirectory, isRecognizable } from './identity';
import { idText, isBuiltInRow, isLeftOutOfExports, type ObjectId } from './objects';
import { claimsOn } from './ownership';
import { checkSecrets } from './secrets';

type List = keyof typeof DECLARATIONS;
export type Directory = { readonly [Name in List]?: readonly JsonObject[] };

/** The name of each object is in the log entry of an apply, also if it does not change. */
export const OBJECTS_MAX = 5_000;
export const REQUEST_BYTES_MAX = 4 << 20;

export function sizeProblemOf(count: number, bytes: number): string | undefined {
  if (count > OBJECTS_MAX)
    return `a directory holds at most ${OBJECTS_MAX} objects, and this one has ${count}: split it`;
  return bytes > REQUEST_BYTES_MAX
    ? `a directory has at most ${REQUEST_BYTES_MAX >> 20} MiB as JSON: split it`
    : undefined;
}

export function* directorySteps(draft: Draft, directory: unknown, prunes: boolean): Generator<void> {
  const problem = shapeProblem(directory);
  if (problem !== undefined) return draft.refuse('', problem);
  if (!isRecognizable(draft) && !checkIdentity(draft)) return;
  const { Roles = [], ...others } = directory as Directory;
  const isRole = ({ kind }: ObjectId): boolean => kind === ACL_KINDS.role;
  const { managed } = draft.record;
  for (const [list, objects] of Object.entries(others)) yield* declare(draft, list as List, objects);
  // Policies are pruned first, so that no role of the directory can link to one that is deleted.
  yield* leftBehind(
    draft,
    managed.filter((id) => !isRole(id)),
    prunes,
  );
  yield* declare(draft, 'Roles', Roles);
  yield* leftBehind(draft, managed.filter(isRole), prunes);
  if (draft.problems.length > 0) return;
  checkSameDirectory(draft);
  yield* checkSecrets(draft);
}

function shapeProblem(directory: unknown): string | undefined {
  if (!isObject(directory)) return 'the directory must be a JSON object';
  let count = 0;
  for (const [list, objects] of Object.entries(directory)) {
    if (!Object.hasOwn(DECLARATIONS, list)) return `unknown field ${JSON.stringify(list)}`;
    if (!Array.isArray(objects) || !objects.every(isObject)) return `${list} must be a list of objects`;
    count += objects.length;
  }
  return sizeProblemOf(count, 0);
}

function* declare(draft: Draft, list: List, objects: readonly JsonObject[]): Generator<void> {
  for (const [at, object] of objects.entries()) {
    const place = `${list}[${at}]`;
    draft.attempt(place, () => {
      const [id, row] = DECLARATIONS[list](draft, printJson(object));
      draft.set(id, row, place);
      draft.manage(id);
    });
    yield;
  }
}

/** Handles the objects that the directory has managed and no longer holds. */
function* leftBehind(draft: Draft, managed: readonly ObjectId[], prunes: boolean): Generator<void> {
  const missing = managed.filter((id) => !draft.steps.has(idText(id)));
  // An object that is not valid has no step, and must not count as missing.
  if (missing.length === 0 || draft.problems.length > 0) return;
  const claims = yield* claimsOn(draft, missing);
  for (const id of missing) {
    const row = draft.find(id);
    yield;
    if (!row || draft.steps.has(idText(id)) || isBuiltInRow(row)) continue;
    // Nobody has removed the file of such an object, so the directory gives it up.
    if (isExportId(draft.surroundings.id) && isLeftOutOfExports(row)) continue;
    const claim = claims.get(idText(id));
    if (claim) draft.handedOver.push(claim);
    else if (prunes) draft.set(id, undefined);
    else {
      draft.unpruned.push(id);
      draft.manage(id);
    }
  }
}
