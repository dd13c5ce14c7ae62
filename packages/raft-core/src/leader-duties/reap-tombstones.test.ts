import { kvList } from '@tribune/state-store';
import { DutyWorld } from '../testing/duty-world';
import { ReapTombstones } from './reap-tombstones';

const MINUTE = 60_000;

describe('tombstones', () => {
  let world: DutyWorld;
  let duty: ReapTombstones;
  beforeEach(() => {
    world = new DutyWorld();
    duty = new ReapTombstones(world.collaborators);
    duty.begin();
  });
  afterEach(() => duty.end());
  const remove = (key: string): void => {
    const value = Buffer.from('x');
    world.apply({ type: 'kv', operation: { verb: 'set', key, value, flags: 0n } });
    world.apply({ type: 'kv', operation: { verb: 'delete', key } });
  };
  const left = (): string[] => [...world.machine.view.tables.tombstones.rows()].map(({ key }) => key);

  it('are removed after fifteen minutes, up to thirty seconds late', async () => {
    remove('a');
    await world.settle(15 * MINUTE);
    expect(left()).toEqual(['a']);
    await world.settle(MINUTE);
    expect(left()).toEqual([]);
  });

  it('leave the index of their prefix as it is', async () => {
    world.apply({ type: 'kv', operation: { verb: 'set', key: 'a/kept', value: Buffer.from('x'), flags: 0n } });
    remove('a/gone');
    const index = (): number => kvList(world.machine.view.tables, 'a/').index;
    const before = index();
    await world.settle(16 * MINUTE);
    expect([left(), index() === before]).toEqual([[], true]);
  });

  it('of later deletions stay for their own fifteen minutes', async () => {
    remove('a');
    await world.settle(10 * MINUTE);
    remove('b');
    await world.settle(6 * MINUTE);
    expect(left()).toEqual(['b']);
    await world.settle(10 * MINUTE);
    expect(left()).toEqual([]);
  });

  it('of a great many keys are removed in several commands', async () => {
    const value = Buffer.from('x');
    for (let step = 0; step < 160; step++)
      for (const verb of ['set', 'delete']) {
        const operationOf = (_, i) => ({ kind: 'kv', operation: { verb, key: `${step}/${i}`, value, flags: 0n } });
        world.apply({ type: 'txn', operations: Array.from({ length: 256 }, operationOf) });
      }
    let most = 0;
    world.machine.view.follow(
      (_revision, deltas) => (most = Math.max(most, deltas.filter(({ op }) => op === 'delete').length)),
    );
    await world.settle(16 * MINUTE);
    expect([left(), most <= 32_768]).toEqual([[], true]);
  });

  it('with huge names are removed within a minute', async () => {
    for (let at = 0; at < 9; at++) remove(String(at).repeat(1 << 20));
    await world.settle(MINUTE + 1_000);
    expect(left()).toHaveLength(0);
  });

  it('cause no writes when there are none', async () => {
    world.apply({ type: 'kv', operation: { verb: 'set', key: 'a', value: Buffer.from('x'), flags: 0n } });
    await world.settle(60 * MINUTE);
    expect(world.proposed).toEqual([]);
  });

  it('are tried again when the proposal fails', async () => {
    remove('a');
    world.failing = 'no quorum';
    await world.settle(16 * MINUTE);
    expect(left()).toEqual(['a']);
    world.failing = '';
    await world.settle(MINUTE);
    expect(left()).toEqual([]);
  });

  it('stay their full time under a new leader', async () => {
    remove('a');
    await world.settle(14 * MINUTE);
    duty.end();
    duty.begin();
    await world.settle(14 * MINUTE);
    expect(left()).toEqual(['a']);
    await world.settle(2 * MINUTE);
    expect(left()).toEqual([]);
  });
});
