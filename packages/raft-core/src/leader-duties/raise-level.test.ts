import { LEVEL, LEVEL_SETTING, OLDEST_PEER } from '@tribune/model';
import { unscoped } from '@tribune/tenancy';
import { ClusterLevel } from '../server/cluster-level';
import { DutyWorld } from '../testing/duty-world';
import { RaiseLevel } from './raise-level';

function cluster(unknownPeers: string[] = []) {
  const world = new DutyWorld();
  const level = new ClusterLevel(world.machine, world.members, () => unknownPeers);
  const info = jest.fn();
  const duty = new RaiseLevel(level, { ...world.collaborators, logger: { ...world.collaborators.logger, info } });
  const store = (value: number) => world.apply({ type: 'setting', name: unscoped(LEVEL_SETTING), value: `${value}` });
  return { world, level, duty, info, store };
}

it('a state without a level gets the marks and then the number, although gossip knows no other server', async () => {
  const { world, level, duty } = cluster(['a', 'b']);
  const raising = level.raising();
  duty.begin();
  await world.settle();
  await raising;
  const names = world.proposed.map((command) => ('name' in command ? command.name : command.type));
  expect(names).toEqual(['any-case', 'consul', 'cluster-level']);
  expect([level.reached, level.raising()]).toEqual([OLDEST_PEER.level, undefined]);
});

it.each([5, LEVEL])('a backup that names level %i does not replace the enforced level', async (named) => {
  const { world, level, duty, store } = cluster();
  store(named);
  expect(level.reached).toBe(0);
  duty.begin();
  await world.settle();
  duty.end();
  store(named);
  expect(level.reached).toBe(named);
  duty.begin();
  await world.settle();
  expect([level.reached, world.machine.enforcedLevel]).toEqual([LEVEL, LEVEL]);
});

it('repeats a failed proposal until the leadership ends, which releases the waiting writes', async () => {
  const { world, level, duty } = cluster();
  const raising = level.raising();
  world.failing = 'no quorum';
  duty.begin();
  await world.settle(3_500);
  duty.end();
  await raising;
  await world.settle(5_000);
  expect(world.proposed).toHaveLength(4);
  world.failing = '';
  duty.begin();
  await world.settle();
  expect(level.reached).toBe(LEVEL);
});

it('a new leader confirms an upgrade that has not raised the level', async () => {
  const { world, duty, info } = cluster();
  for (let term = 0; term < 2; term++) {
    duty.begin();
    await world.settle();
    duty.end();
  }
  expect(info.mock.calls.filter(([line]) => line.startsWith('all servers support'))).toHaveLength(2);
});
