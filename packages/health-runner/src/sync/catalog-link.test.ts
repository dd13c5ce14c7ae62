import { collectGarbage } from '@tribune/platform';
import { eventually } from '@tribune/testkit';
import { CatalogLink } from './catalog-link';

const never = () => new Promise(() => undefined);

let link;
beforeEach(() => {
  const view = { withTopics: (_topics, read) => read(), atLeast: () => undefined };
  link = new CatalogLink({ view, state: { readFence: () => ({ kind: 'noLeader' }) } });
});

test('keeps no result of a call that has ended', async () => {
  const result = await link.withNode('a', async () => ({})).then((value) => new WeakRef(value));
  const isCollected = async () => (collectGarbage(), result.deref() === undefined);
  expect(await eventually('the collection', isCollected, 30_000)).toBe(true);
});

test('rejects the calls in progress and later ones when it is closed', async () => {
  const waiting = link.withNode('a', never);
  link.close();
  await expect(waiting).rejects.toThrow('the agent stops');
  await expect(link.withNode('a', never)).rejects.toThrow('the agent stops');
});

test.each([
  ['ACL system must be bootstrapped before making any requests that require authorization: ACL not found', 1],
  ['Permission denied', 0],
])('after the refusal "%s" it asks for %i early retries', async (reason, retries) => {
  const postponed = jest.fn();
  link = new CatalogLink({
    state: { propose: async () => ({ kind: 'refused', denied: true, reason }) },
    node: () => ({ node: 'a' }),
    origins: { of: () => undefined },
    log: { refused: () => undefined },
    tokens: { agent: 't' },
    removed: { registrantOf: () => undefined },
    clock: { monotonicMs: () => 0 },
    postponed,
  });
  await link.send([{ command: { type: 'deregister', node: 'a', serviceId: 'web' }, token: 't' }]);
  expect(postponed).toHaveBeenCalledTimes(retries);
});
