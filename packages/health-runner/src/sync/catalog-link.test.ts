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
