import { harness } from '../testing/harness';

test('a snapshot shares its equal rows with the state that it replaces, and checks share the tags of their instance', () => {
  const [leader, follower] = [harness(), harness()];
  for (const state of [leader, follower]) for (const key of ['same', 'changed']) state.set(key, 'old');
  leader.set('changed', 'new');
  leader.register('n1', { service: { id: 'web', tags: ['a'] }, checks: [{ checkId: 'c', serviceId: 'web' }] });
  const same = follower.entry('same');
  const builder = follower.machine.restore(leader.revision);
  for (const chunk of leader.machine.snapshot().chunks()) builder.push(chunk);
  builder.finish();
  const { checks, services } = follower.tables;
  expect(follower.machine.hash()).toBe(leader.machine.hash());
  expect(follower.entry('same')).toBe(same);
  expect(checks.get('n1', 'c').serviceTags).toBe(services.get('n1', 'web').tags);
});
