import { call, type AnswerTo, type ParametersOf } from '../../api/request';

/** The answer of `?restore=` and `?undo=` for a prefix. `Revision` is that of the state that was read, for `cas`. */
export type Restored = AnswerTo<'PUT /v1/kv/{key}', { recurse: true }>;

type Aim = Omit<ParametersOf<'PUT /v1/kv/{key}'>, 'key' | 'recurse'>;

export const restoreFolder = (folder: string, aim: Aim): Promise<Restored> =>
  call('PUT /v1/kv/{key}', { key: folder, recurse: true, ...aim });

export const KEPT_BECAUSE = {
  locked: 'a session holds it',
  changed: 'it was written again since',
  unknown: 'its old version is no longer in the history',
} as const;
