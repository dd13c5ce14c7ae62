import type { JsonObject } from '@tribune/model';
import { initialState, NO_THRESHOLDS, observe } from './core/check-state';
import { RunnerFixture } from './testing/runner-fixture';

const [UP, DOWN] = [
  { status: 'passing', output: 'up' },
  { status: 'critical', output: 'down' },
];
const STARTING = 'In the start period, this failure does not count: ';

describe('the state of a check', () => {
  const rules = { ...NO_THRESHOLDS, startPeriodNs: 100e6 };
  const fresh = initialState({ status: 'warning', output: '' }, rules, 0);

  test('a failure changes only the output until the period ends', () => {
    const starting = observe(fresh, rules, DOWN, 99);
    expect(starting).toMatchObject({ status: 'warning', output: `${STARTING}down` });
    expect(observe(starting, rules, DOWN, 100)).toMatchObject(DOWN);
  });

  test('the first success ends the period', () => {
    expect(observe(observe(fresh, rules, UP, 10), rules, DOWN, 20)).toMatchObject(DOWN);
  });

  test('after a restart, only a check that has not succeeded yet gets a new period', () => {
    expect(observe(initialState(UP, rules, 0), rules, DOWN, 1)).toMatchObject(DOWN);
    expect(observe(initialState(observe(fresh, rules, DOWN, 1), rules, 500), rules, DOWN, 501).status).toBe('warning');
  });
});

describe('on an agent', () => {
  let agent: RunnerFixture;
  /** The target has no port, so each run fails without using the network. */
  const register = (fields: JsonObject) =>
    agent.register({ name: 'web', check: { tcp: 'nowhere', interval: '1s', start_period: '5m', ...fields } });
  beforeEach(async () => {
    agent = await new RunnerFixture().start();
  });
  afterEach(() => agent.stop());

  test('registering the same definition again does not extend the period', async () => {
    await register({ status: 'passing', start_period: '10s' });
    await agent.clock.elapse(8_000);
    expect(await agent.localChecks()).toEqual([expect.stringContaining(`service:web passing ${STARTING}dial tcp`)]);
    await register({ status: 'passing', start_period: '10s' });
    await agent.clock.elapse(4_000);
    expect(agent.catalogChecks()).toEqual([expect.stringContaining('service:web critical dial tcp')]);
  });

  test('the period does not count for deregister_critical_service_after', async () => {
    await register({ interval: '20s', deregister_critical_service_after: '1m' });
    await agent.clock.elapse(350_000);
    expect(agent.catalogServices()).toEqual(['web']);
    await agent.clock.elapse(50_000);
    expect(agent.catalogServices()).toEqual([]);
  });
});
