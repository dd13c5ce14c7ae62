import { problemOf } from '../../api/problem';
import { call, type AnswerTo, type ParametersOf } from '../../api/request';

/** The answer of `?restore=` and `?undo=` for a prefix. `Revision` is that of the state that was read, for `cas`. */
export type Restored = AnswerTo<'PUT /v1/kv/{key}', { recurse: true }>;

type Aim = Omit<ParametersOf<'PUT /v1/kv/{key}'>, 'key' | 'recurse'>;

export const restoreFolder = (folder: string, aim: Aim): Promise<Restored> =>
  call('PUT /v1/kv/{key}', { key: folder, recurse: true, ...aim });

/** Restores keys, and returns what has happened. */
export async function carryOut(folder: string, aim: Aim, doneText: (result: Restored) => string): Promise<string> {
  try {
    return doneText(await restoreFolder(folder, aim));
  } catch (error) {
    if (problemOf(error).code !== 'proposed') throw error;
    return 'Proposed, and nothing is restored yet. If other keys remain after the approval, repeat this';
  }
}

export const KEPT_BECAUSE = {
  locked: 'a session holds it',
  changed: 'it was written again since',
  unknown: 'its old version is no longer in the history',
} as const;
