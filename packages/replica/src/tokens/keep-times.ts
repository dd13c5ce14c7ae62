/** A client agent keeps an unused token or topic for a time that depends on how it was read. */
import { declareSize } from '@tribune/platform';
import type { PermitUse } from './permits';

export const KEEP_MS = declareSize({ name: 'replica.idleTopicMs', default: 60_000, min: 1_000, changesResults: true });
const CACHED_KEEP_MS = declareSize({
  name: 'replica.idleCachedTopicMs',
  default: 3_600_000,
  min: 1_000,
  changesResults: true,
});

export const isCached = (use: PermitUse): boolean => use === 'cached' || use === 'cachedOnce';

export const keepMsFor = (use: PermitUse): number => (isCached(use) ? CACHED_KEEP_MS : KEEP_MS).value;
