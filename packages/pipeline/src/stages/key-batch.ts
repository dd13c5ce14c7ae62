import { chain } from '../chain';
import { FRESH, type Read } from '../read';
import { freshnessOf } from '../shared-status';
import type { Stage } from '../stage';

/** Reads a single key from a server, in a batch with others, when the replica of a client agent has no room for it. */
export const keyBatch: Stage<Read> = ({ view, keyReads, status }, next) => {
  if (!view.isPartial) return next;
  return (read) => {
    const { operation, options } = read;
    const { keys: key, fromKey } = read.query;
    const needsReplica = options.cached || options.index > 0 || options.maxStaleMs !== Infinity;
    if (!fromKey || key === undefined || needsReplica || !keyReads.suits(operation.caller, key)) return next(read);
    const isStale = options.consistency === 'stale';
    return Promise.all([
      keyReads.read(operation.caller, key, isStale, operation.hasTenants),
      isStale ? chain(status.recent(), freshnessOf) : FRESH,
    ]).then(([found, freshness]) => (found ? fromKey(found, freshness) : next(read)));
  };
};
