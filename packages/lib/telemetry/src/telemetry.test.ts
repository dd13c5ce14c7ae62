import { Metrics } from '@tribune/platform';
import { Telemetry, TELEMETRY_DEFAULTS } from './telemetry';

const OPTIONS = { ...TELEMETRY_DEFAULTS, hostName: 'h', own: { node: 'n1', datacenter: 'dc1' } };

/** Ten seconds pass with each `interval`. */
function recording(options = {}) {
  const metrics = new Metrics();
  let due = () => undefined;
  let nowMs = Date.UTC(2026, 0, 2, 3, 4, 5);
  const clock = {
    wallMs: () => nowMs,
    monotonicMs: () => nowMs,
    setTimer: (ms, callback) => {
      due = () => ((nowMs += ms), callback());
      return { cancel: () => undefined };
    },
  };
  const telemetry = new Telemetry({ clock, metrics }, { ...OPTIONS, ...options });
  const interval = async () => {
    due();
    await new Promise((resolve) => setImmediate(resolve));
  };
  return { metrics, telemetry, interval };
}

/** The lines with a value that begin so. */
const lines = (text, start) => text.split('\n').filter((line) => line.startsWith(start));

test('counters and durations are those of the last ten seconds', async () => {
  const { metrics, telemetry, interval } = recording();
  const commits = metrics.latency('tribune_raft_commit_seconds', 'x');
  const proposals = metrics.counter('tribune_raft_proposals_total', 'x', ['outcome']);
  await telemetry.start();
  commits.observe(0.002);
  await interval();
  for (const seconds of [0.003, 0.004, 0.2]) commits.observe(seconds);
  proposals.inc({ outcome: 'applied' }, 3);
  await interval();
  proposals.inc({ outcome: 'applied' }, 5);
  expect(await telemetry.interval()).toMatchObject({
    startMs: Date.UTC(2026, 0, 2, 3, 4, 10),
    series: [
      { name: 'consul.raft.apply', value: 3 },
      { name: 'consul.raft.commitTime', distribution: { sum: expect.closeTo(207) } },
    ],
  });
  expect(await telemetry.text()).toMatch(
    /^\[2026-01-02 03:04:10 \+0000 UTC\]\[C\] 'consul\.raft\.apply': Count: 3 Sum: 3\.000 LastUpdated: .*\n.*\[S\] 'consul\.raft\.commitTime': Count: 3 Min: .* Mean: 69\.000 Max: .* Stddev: .* Sum: 207\.000 /,
  );
  await interval();
  expect(await telemetry.text()).toContain("'consul.raft.apply': Count: 5 ");
  await interval();
  expect(await telemetry.text()).toBe('');
});

test('Prometheus gets totals, with quantiles of what is recent', async () => {
  const { metrics, telemetry, interval } = recording();
  const commits = metrics.latency('tribune_raft_commit_seconds', 'x');
  await telemetry.start();
  commits.observe(0.002);
  expect(lines(await telemetry.expose(), 'consul_raft_commitTime')).toEqual([
    'consul_raft_commitTime{quantile="0.5"} 1.75',
    'consul_raft_commitTime{quantile="0.9"} 2.35',
    'consul_raft_commitTime{quantile="0.99"} 2.485',
    'consul_raft_commitTime_sum 2',
    'consul_raft_commitTime_count 1',
  ]);
  for (let passed = 0; passed < 2; passed++) await interval();
  expect(lines(await telemetry.expose(), 'consul_raft_commitTime')).toEqual([
    'consul_raft_commitTime{quantile="0.5"} NaN',
    'consul_raft_commitTime{quantile="0.9"} NaN',
    'consul_raft_commitTime{quantile="0.99"} NaN',
    'consul_raft_commitTime_sum 2',
    'consul_raft_commitTime_count 1',
  ]);
});

test('only gauges carry the host; labels have the names of Consul', async () => {
  const { metrics, telemetry } = recording();
  metrics.gauge('tribune_gossip_members_count', 'x', ['pool', 'status']).set({ pool: 'lan', status: 'failed' }, 2);
  metrics.computed('tribune_raft_core_objects', 'x', () => [[{ type: 'nodes' }, 5]], ['type']);
  metrics.counter('tribune_raft_roles_total', 'x', ['role']).inc({ role: 'leader' });
  const text = await telemetry.expose();
  expect(lines(text, 'consul_h_')).toEqual([
    'consul_h_state_nodes{datacenter="dc1"} 5',
    'consul_h_memberlist_node_instances{network="lan",node_state="dead"} 2',
  ]);
  expect(lines(text, 'consul_raft_state')).toEqual([
    'consul_raft_state_leader 1',
    'consul_raft_state_candidate 0',
    'consul_raft_state_follower 0',
  ]);
});

test('of requests that were counted and partly timed, the others took as long', async () => {
  const { metrics, telemetry } = recording();
  const requests = metrics.counter('tribune_catalog_api_requests_total', 'x', ['route', 'method', 'status']);
  const seconds = metrics.latencies('tribune_catalog_api_request_seconds', 'x');
  requests.inc({ route: '/v1/kv/', method: 'GET', status: '200' }, 3);
  requests.inc({ route: '/v1/kv/', method: 'PUT', status: '200' }, 1);
  seconds.of({ route: '/v1/kv/', method: 'GET' }).observe(0.002);
  seconds.of({ route: '/v1/kv/', method: 'PUT' }).observe(0.004);
  expect(lines(await telemetry.expose(), 'consul_api_http_')).toEqual([
    'consul_api_http_sum{method="GET",path="v1_kv_"} 6',
    'consul_api_http_count{method="GET",path="v1_kv_"} 3',
    'consul_api_http_sum{method="PUT",path="v1_kv_"} 4',
    'consul_api_http_count{method="PUT",path="v1_kv_"} 1',
  ]);
});

test('the filter decides about full names, and series with labels end after the retention time', async () => {
  const filter = { allowed: ['consul.serf'], blocked: [], otherwise: false };
  const { metrics, telemetry, interval } = recording({ filter, retentionMs: 20_000 });
  metrics.counter('tribune_raft_proposals_total', 'x').inc();
  metrics.counter('tribune_gossip_user_events_total', 'x', ['pool']).inc({ pool: 'lan' });
  await telemetry.start();
  for (let passed = 0; passed < 3; passed++) await interval();
  expect(lines(await telemetry.expose(), 'consul_')).toEqual(['consul_serf_events{network="lan"} 1']);
  for (let passed = 0; passed < 3; passed++) await interval();
  expect(lines(await telemetry.expose(), 'consul_')).toEqual([]);
});
