import { silentLogger } from '@tribune/platform';
import { DutyWorld } from '../testing/duty-world';
import { AuditState } from './audit-state';

/** Clients queue for their connections for the first `queueMs`. */
function leader({ queueMs = -Infinity, audit = { isDue: true } } = {}) {
  const world = new DutyWorld();
  const startMs = world.clock.monotonicMs();
  const congestedAtMs = () => Math.min(world.clock.monotonicMs(), startMs + queueMs);
  const info = jest.fn();
  const logger = Object.assign(Object.create(silentLogger), { info });
  const duty = new AuditState({ ...world.collaborators, logger, congestedAtMs }, audit);
  duty.begin();
  const roundsAfter = async (ms) => {
    await world.settle(ms);
    return world.proposals('audit').length;
  };
  return { duty, info, roundsAfter };
}

describe('rounds of the state audit', () => {
  it('begin every 30 s until the leadership ends', async () => {
    const { duty, info, roundsAfter } = leader();
    expect(await roundsAfter(90_000)).toBe(3);
    duty.end();
    expect(await roundsAfter(90_000)).toBe(3);
    expect(info).not.toHaveBeenCalled();
  });

  it('wait until one is due', async () => {
    const audit = { isDue: false };
    const { roundsAfter } = leader({ audit });
    expect(await roundsAfter(90_000)).toBe(0);
    audit.isDue = true;
    expect(await roundsAfter(30_000)).toBe(1);
  });

  it('are postponed while clients queue, with one line in the log', async () => {
    const { info, roundsAfter } = leader({ queueMs: 80_000 });
    expect(await roundsAfter(119_000)).toBe(0);
    expect(await roundsAfter(1_000)).toBe(1);
    expect(info.mock.calls).toEqual([[expect.stringContaining('postponed'), { atMostSeconds: 300 }]]);
  });

  it('are five minutes late if the queue never ends', async () => {
    const { roundsAfter } = leader({ queueMs: Infinity });
    expect(await roundsAfter(329_000)).toBe(0);
    expect(await roundsAfter(1_000)).toBe(1);
    expect(await roundsAfter(330_000)).toBe(2);
  });
});
