import { LEASED_NODE, overrideKind } from '@tribune/model';
import { overrideOf } from '@tribune/state-store';
import { DutyWorld, nodeCommand } from '../testing/duty-world';
import { EndOverrides } from './end-overrides';

const HOUR_MS = 3_600_000;

describe('what was set for nodes', () => {
  let world: DutyWorld;
  let duty: EndOverrides;
  beforeEach(() => {
    world = new DutyWorld();
    duty = new EndOverrides(world.collaborators);
    world.apply(nodeCommand('n'));
  });
  afterEach(() => duty.end());
  const drain = (lengthMs?: number): void =>
    world.apply({
      ...{ type: 'override', node: 'n', drain: true },
      ...(lengthMs && { drainUntilMs: world.clock.wallMs() + lengthMs }),
    });
  const isDrained = (): boolean => overrideOf(world.machine.view.tables, 'n')?.drain === true;

  it('ends at its time, also if it was set before this leader', async () => {
    drain(HOUR_MS);
    duty.begin();
    await world.settle(HOUR_MS - 2_000);
    expect(isDrained()).toBe(true);
    await world.settle(4_000);
    expect(isDrained()).toBe(false);
  });

  it('is tried again after a failure, and not ended if it was extended meanwhile', async () => {
    duty.begin();
    drain(5_000);
    world.failing = 'no quorum';
    await world.settle(10_000);
    expect(isDrained()).toBe(true);
    drain(HOUR_MS);
    world.failing = '';
    await world.settle(10_000);
    expect(isDrained()).toBe(true);
  });

  it('is forgotten 72 hours after a job has removed a leased instance', async () => {
    const value = JSON.stringify({ node: LEASED_NODE, drain: true, weight: 2, removed: true, service: 'web' });
    const stored = () => overrideOf(world.machine.view.tables, LEASED_NODE, 'web');
    world.apply(nodeCommand(LEASED_NODE));
    world.apply({ type: 'entry-set', kind: overrideKind(LEASED_NODE), name: 'web', value });
    duty.begin();
    await world.settle(71 * HOUR_MS);
    expect(stored()).toMatchObject({ drain: true });
    await world.settle(2 * HOUR_MS);
    expect(stored()).toBeUndefined();
  });

  it('is forgotten 72 hours after the node has left, and not if it returns', async () => {
    drain();
    duty.begin();
    world.apply({ type: 'deregister', node: 'n' });
    await world.settle(71 * HOUR_MS);
    world.apply(nodeCommand('n'));
    await world.settle(2 * HOUR_MS);
    world.apply({ type: 'deregister', node: 'n' });
    await world.settle(71 * HOUR_MS);
    expect(isDrained()).toBe(true);
    await world.settle(2 * HOUR_MS);
    expect(isDrained()).toBe(false);
  });
});
