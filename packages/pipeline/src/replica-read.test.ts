import type { Read } from './read';
import type { Parts } from './stage';
import { fromReplica } from './replica-read';

/** Returns the fence that a read has before its topic arrives. */
function fenceWhileWaiting(options: object, isSubscribed = false) {
  const view = { withTopics: (_: unknown, next: () => unknown) => (isSubscribed ? next() : new Promise(() => {})) };
  const parts = { view, fence: { ask: () => 'asked' } } as unknown as Parts;
  const read = { query: { topics: [] }, options } as unknown as Read;
  void fromReplica(read, parts, () => new Promise(() => {}));
  return read.fence;
}

test('a default read asks for its fence while it waits for a subscription, and other reads do not', () => {
  expect(fenceWhileWaiting({ consistency: 'default' })).toBe('asked');
  expect(fenceWhileWaiting({ consistency: 'default' }, true)).toBeUndefined();
  expect(fenceWhileWaiting({ consistency: 'stale' })).toBeUndefined();
  expect(fenceWhileWaiting({ consistency: 'default', isLocal: true })).toBeUndefined();
});
