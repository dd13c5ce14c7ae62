import { useAnswer } from '../../live/answers';
import type { Watchers } from './watchers';

/** Every agent is asked, and may have to look. */
const EVERY_MS = 15_000;

/** Undefined until it is known. */
export function useWatchers(key: string): Watchers | undefined {
  return useAnswer('GET /v1/kv/{key}', { key, watchers: '' }, { everyMs: EVERY_MS }).value.data;
}
