import { Metrics, silentLogger, systemClock } from '@tribune/platform';
import { COST_METRICS, fairnessOf } from './fairness';

const ORIGIN = { node: 'web-1', address: '' };

test('work without a turn is reported with its recent cost, however long ago the last report was', async () => {
  let nowMs = 0;
  const [clock, metrics] = [{ ...systemClock, monotonicMs: () => nowMs }, new Metrics()];
  const fairness = fairnessOf({ clock, metrics, logger: silentLogger });
  const costs = async () => (await metrics.read([COST_METRICS.cost]))[0]!.values;
  await costs();
  nowMs += 600_000;
  fairness.charge({ token: 'secret', accessor: 'proxy', origin: ORIGIN, verb: 'xDS', route: 'update', ms: 1_000 });
  expect((await costs())[0]).toMatchObject({
    labels: { token: 'proxy', client: 'agent web-1', route: 'xDS update' },
    value: expect.closeTo(0.1, 2) as number,
  });
  expect(fairness.tryStart(fairness.accountOf('secret', ORIGIN, 'GET', '/v1/kv/'), 0)).toBeDefined();
});
