import { LEVEL, LEVEL_MARKS, LEVEL_SETTING, LEVEL_TAGS, levelTags, type Member } from '@tribune/model';
import { unscoped } from '@tribune/tenancy';
import { ClusterLevel, storedLevel } from '../server/cluster-level';
import { DutyWorld } from '../testing/duty-world';
import { member } from '../testing/fake-membership';
import { RaiseLevel } from './raise-level';

/** The tags of each release. */
const TAGS: Record<number, Member['tags']> = {
  1: { build: '1.8.7:tribune' },
  2: { build: '1.22.7:tribune' },
  3: { build: '2.1.0:tribune', ft_case: '1', ft_gates: '1', ft_peers: '1', ft_rules: '1' },
  5: { build: '2.1.0:tribune', ...levelTags(5) },
  [LEVEL]: { build: '2.1.0:tribune', ...LEVEL_TAGS },
};
const server = (id: string, level: number) =>
  member(id, { tags: { role: 'consul', dc: 'dc1', id, port: '8300', ...TAGS[level] } });

function cluster() {
  const world = new DutyWorld();
  const level = new ClusterLevel(world.machine.view, world.members, () => ['a', 'b']);
  const duty = new RaiseLevel(level, world.machine, world.collaborators);
  return { world, level, duty, stored: () => storedLevel(world.machine.view.tables) };
}

it('the stored level follows the oldest server, and has the marks that released builds look for', async () => {
  const { world, level, duty, stored } = cluster();
  duty.begin();
  for (const oldest of [1, 2, 3, LEVEL]) {
    await world.join(server('a', LEVEL), server('b', oldest));
    await world.settle(2_000);
    expect([level.current, stored()]).toEqual([oldest, oldest]);
  }
  const names = world.proposed.map((command) => ('name' in command ? command.name : command.type));
  expect(names).toEqual(['commands', 'any-case', 'consul', 'key-rules', 'cluster-level']);
});

it('this build announces what released builds look for', () => {
  expect(TAGS[LEVEL]).toMatchObject(TAGS[3]!);
});

it('the stored level applies while gossip does not know every server', async () => {
  const { world, level } = cluster();
  await world.join(server('a', LEVEL));
  expect(level).toMatchObject({ current: 1, isCertain: false });
  for (const { kind, name, value } of LEVEL_MARKS)
    world.apply(kind ? { type: 'entry-set', kind, name, value } : { type: 'setting', name, value });
  expect(level.current).toBe(3);
});

it('an older server that joins later counts until it has left, and the stored level stays', async () => {
  const { world, level, duty, stored } = cluster();
  await world.join(server('a', LEVEL), server('b', LEVEL));
  duty.begin();
  await world.settle();
  await world.join(server('c', 1));
  world.pool.setStatus('c', 'failed');
  await world.join();
  expect([level.current, stored()]).toEqual([1, LEVEL]);
  world.pool.setStatus('c', 'left');
  await world.join();
  expect(level.current).toBe(LEVEL);
});

it('repeats a failed proposal, but not after the leadership has ended', async () => {
  const { world, duty, stored } = cluster();
  await world.join(server('a', LEVEL), server('b', LEVEL));
  world.failing = 'no quorum';
  duty.begin();
  await world.settle(3_500);
  duty.end();
  await world.settle(5_000);
  expect(world.proposed).toHaveLength(4);
  world.failing = '';
  duty.begin();
  await world.settle();
  expect(stored()).toBe(LEVEL);
});

it('a new leader confirms an upgrade that has not raised the level', async () => {
  const { world, level } = cluster();
  const info = jest.fn();
  const duty = new RaiseLevel(level, world.machine, {
    ...world.collaborators,
    logger: { ...world.collaborators.logger, info },
  });
  await world.join(server('a', LEVEL), server('b', LEVEL));
  for (let term = 0; term < 2; term++) {
    duty.begin();
    await world.settle();
    duty.end();
  }
  expect(info.mock.calls.filter(([line]) => line.startsWith('all servers support'))).toHaveLength(2);
});

it('one server holds the level, also against a backup of a higher one, until it announces more', async () => {
  const { world, duty, stored } = cluster();
  await world.join(server('a', LEVEL), server('b', 5));
  duty.begin();
  await world.settle(2_000);
  expect([stored(), world.machine.enforcedLevel]).toEqual([5, 0]);
  world.apply({ type: 'setting', name: unscoped(LEVEL_SETTING), value: String(LEVEL) });
  await world.settle(2_000);
  expect(world.machine.enforcedLevel).toBe(0);
  await world.join(server('b', LEVEL));
  await world.settle(2_000);
  expect([stored(), world.machine.enforcedLevel]).toEqual([LEVEL, LEVEL]);
});
