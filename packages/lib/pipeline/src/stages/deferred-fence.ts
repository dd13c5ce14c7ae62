import type { ReadTables } from '@tribune/state-store';
import { block } from '../blocking';
import { keyOf } from '../key';
import type { GrantedRead, Read } from '../read';
import type { Stage } from '../stage';
import { granted } from './permission';

/** Servers report deferred fences at least every 5 s, so a shorter wait would often need an ordinary fence as well. */
const WAIT_MS_MIN = 10_000;

/**
 * Lets a blocking query on a client agent wait without a round trip. A caller who has the current result will wait anyway, so
 * its fence need only have passed when it gets the next one.
 */
export const deferredFence: Stage<Read> = (parts, next) => {
  const { view } = parts;
  if (!view.deferFence) return next;
  return (read) => {
    const { query, options } = read;
    const needsFence = options.consistency !== 'stale' && !options.cached;
    if (options.index === 0 || !needsFence || 'evaluate' in query || query.waitMs < WAIT_MS_MIN) return next(read);
    const allowed = grantedAtOnce(read, view.tables);
    if (!allowed) return next(read);
    const key = keyOf(read.operation, allowed, query.variant);
    const result = query.peek(key);
    if (!result || result.index > options.index) return next(read);
    query.requireRoom(allowed.grant);
    const fence = view.deferFence!();
    if (fence && parts.ways) parts.ways.deferred.count++;
    return fence ? block({ read: allowed, query, key, result }, parts, fence) : next(read);
  };
};

/** Returns undefined for a read that would fail, because an error needs a fence, too. */
function grantedAtOnce(read: Read, tables: ReadTables): GrantedRead | undefined {
  try {
    const grant = read.permit ?? read.operation.caller.grant();
    return grant instanceof Promise ? undefined : granted(read, grant, tables);
  } catch {
    return undefined;
  }
}
