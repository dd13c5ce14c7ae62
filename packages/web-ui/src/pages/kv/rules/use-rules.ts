import type { AnswerTo } from '../../../api/request';
import { useAnswer } from '../../../live/answers';

type KeyRules = AnswerTo<'GET /v1/key-rules/{key}'>;

const NONE: KeyRules = { NeedsApproval: false, Rules: [] };

/** What must hold for a key, or for all keys of a folder. Nothing until it is known: the server decides anyway. */
export const useKeyRules = (key: string): KeyRules =>
  useAnswer('GET /v1/key-rules/{key}', key === '' ? undefined : { key }).value.data ?? NONE;
