import { noLeader } from '@tribune/replica';
import { BriefFence } from '../brief-fence';
import { chain } from '../chain';
import { isLinearizable, type Read } from '../read';
import { freshnessOf } from '../shared-status';
import type { Parts, Stage } from '../stage';

/** Waits until the view is as current as the caller wants. A single server has nothing to wait for. */
export const consistency: Stage<Read> = (parts, next) => {
  const briefFence = new BriefFence(parts.fence, parts.view);
  const wait = (read: Read): void | Promise<void> => {
    if (read.permit && read.query.needsServerSettings) return briefFence.pass();
    if (isLinearizable(read) || isOutdatedFor(read, parts)) return parts.fence.pass(read.fence);
    const { isLocal, cached } = read.options;
    // A repeated `?cached` read counts as a hit even if the first one has failed, but an empty view has nothing to give.
    return isLocal && !(cached && parts.view.revision === 0) ? undefined : checkAge(read, parts);
  };
  return (read) => {
    const current = wait(read);
    return current ? current.then(() => next(read)) : next(read);
  };
};

/** A query without topics reads no rows, so an operator can still ask for the Raft configuration through any agent. */
const isOutdatedFor = ({ query, operation }: Read, { view }: Parts): boolean =>
  query.topics.length > 0 && view.isOutdatedFor?.(operation.caller.origin.node) === true;

/** A stale read reports the age of its view, and takes a fence if that is above its limit or the view is still empty. */
function checkAge(read: Read, { status, view, fence }: Parts): void | Promise<void> {
  const { maxStaleMs } = read.options;
  return chain(maxStaleMs === Infinity ? status.recent() : status.get(), (contact) => {
    if (contact.lastContactMs === Infinity && view.revision === 0) throw noLeader();
    if (contact.lastContactMs > maxStaleMs || view.revision === 0) return fence.pass();
    read.freshness = freshnessOf(contact);
    return undefined;
  });
}
