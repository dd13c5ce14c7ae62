import type { GivenParameters } from './reach';

/** Of which a read has one at most. */
export const PAST_PARAMETERS: readonly string[] = ['history', 'revision', 'at'];

/** Whether a read of `/v1/kv` or `/v1/config` is about the past. */
export const asksForPast = (query: GivenParameters): boolean =>
  query.size > 0 && PAST_PARAMETERS.some((name) => query.has(name));

/** Whether a write there brings something back to what it was. */
export const asksForRestore = (query: GivenParameters): boolean =>
  query.size > 0 && (query.has('restore') || query.has('undo'));
