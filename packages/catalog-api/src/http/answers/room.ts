import { processMemory } from '@tribune/platform';
import { HttpError } from '@tribune/platform/http-error';
import { memoryOf } from '@tribune/state-store';

/** Responses up to this size are always made. */
const SMALL_BYTES = 1 << 20;
/** JSON is made in parts, which are then joined, and can have two bytes per character. */
const COPIES = 3;

export const memoryUsedUp = (): HttpError =>
  new HttpError(503, 'The memory of this agent is nearly used up. Ask for less, or again later.');

/** Returns a value that is about to become one text, or throws if that would not fit. One node can have most of the data. */
export function fitting<T>(value: T, roomBytes = processMemory.roomBytes): T {
  if (roomBytes < Infinity && memoryOf(value) > Math.max(SMALL_BYTES, roomBytes / COPIES)) throw memoryUsedUp();
  return value;
}
