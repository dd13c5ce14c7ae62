import { TO_SERVER } from './outcome';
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

test.each([
  ['is left to a server, whose response can be stored', true, TO_SERVER],
  ['uses the replica if the agent stores no answers', false, 'answered'],
])('a stale prepared query %s', (_, isDurable, expected) => {
  const permits = { areUnrestricted: true, get: () => ({ isCounted: false }) };
  const parts = { permits, stored: { rule: { isDurable: () => isDurable } } } as unknown as Parts;
  const query = { topics: [], access: {}, isStoredAsResponse: true, evaluate: () => undefined };
  const read = { operation: { reach: {}, question: {} }, query, options: { consistency: 'stale' } } as unknown as Read;
  expect(fromReplica(read, parts, () => 'answered')).toBe(expected);
});
