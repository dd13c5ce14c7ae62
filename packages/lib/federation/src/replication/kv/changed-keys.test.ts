import { harness } from '@tribune/state-store/testing';
import { ChangedKeys } from './changed-keys';

test('after a side was replaced, the keys of both sides count as changed, and no other keys are compared', () => {
  const [source, destination, other] = [harness(), harness(), harness()];
  source.set('from/lost', '1');
  destination.set('to/lost', '1');
  for (const key of ['from/new', 'elsewhere']) other.set(key, '1');
  const rule = { prefix: 'from/', destination: 'to/', exclude: [] };
  const changed = new ChangedKeys(rule, source.machine.view, destination.machine.view);
  changed.drain();
  const compared = [];
  source.machine.view.follow((_revision, deltas) => compared.push(...deltas), []);
  const builder = source.machine.restore(100);
  for (const chunk of other.machine.snapshot().chunks()) builder.push(chunk);
  builder.finish();
  expect([changed.drain().toSorted(), compared]).toEqual([['lost', 'new'], []]);
  destination.set('to/later', '1');
  expect(changed.drain()).toEqual(['later']);
});
