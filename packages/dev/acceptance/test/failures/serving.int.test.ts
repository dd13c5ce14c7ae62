import { eventually, OPERATOR_BY_DEFAULT, ProcessCluster } from '@tribune/testkit';
import { bound, IS_SOAK, ROUND_MS, rounds } from '../../src/soak';
import { quantile } from '../../src/workload/steady-writer';
import { StaleReader } from '../../src/workload/stale-reader';
import { SteadyWriter } from '../../src/workload/steady-writer';
import { Watcher } from '../../src/workload/watcher';
import { speedGoal } from '../../src/speed-goal';

/** Requests per second. */
const RATE = bound(100, 40);

/** Behaviour for clients during leadership transfers and restarts. */
describe('three servers', () => {
  let cluster: ProcessCluster;

  beforeAll(async () => {
    // SIGTERM must reach the process that serves HTTP.
    cluster = await ProcessCluster.start({ ...OPERATOR_BY_DEFAULT, clientAgents: 0, layout: 'combined' });
  });
  afterAll(() => cluster.dispose());

  async function expectAll(keys: readonly string[], prefix: string): Promise<void> {
    for (const server of cluster.servers) {
      const there = new Set(await server.http.json<string[]>(`/v1/kv/${prefix}?keys&consistent`));
      expect(keys.filter((key) => !there.has(key))).toEqual([]);
    }
  }

  it(
    'wake every blocking query for the last change, also when the leader is killed, and no index decreases',
    async () => {
      await cluster.servers[0]!.http.put('/v1/kv/watched', 'begin');
      const watchers = cluster.servers.flatMap((server) => [
        new Watcher(server, '/v1/kv/watched'),
        new Watcher(server, '/v1/kv/watched'),
      ]);
      for (let round = 0; round < rounds(2); round++) {
        const leader = await cluster.leader();
        const survivors = cluster.followersOf(leader);
        for (let i = 0; i < 40; i++) {
          if (i === 20) await leader.kill().then(() => cluster.ready());
          const value = `${round}.${i}`;
          await survivors[i % 2]!.http.put('/v1/kv/watched', value);
          if (i % 10 !== 9) continue;
          const awake = watchers.filter((_, w) => cluster.servers[w >> 1]!.isRunning);
          await eventually(`${value} everywhere`, async () => awake.every(({ last }) => last === value));
        }
        await leader.start().ready();
        await eventually('the restarted server wakes its blocking queries', async () =>
          watchers.every(({ last }) => last === `${round}.39`),
        );
      }
      await Promise.all(watchers.map((watcher) => watcher.stop()));
      for (const { indexes, seen } of watchers) {
        expect(indexes).toEqual([...indexes].sort((a, b) => a - b));
        expect(new Set(seen).size).toBe(seen.length);
      }
    },
    ROUND_MS * rounds(2),
  );

  it(
    'transfer leadership under load with a short pause, and lose no write',
    async () => {
      const pauses: number[] = [];
      const writer = new SteadyWriter(cluster.servers, 'transfer/').start(RATE);
      for (let round = 0; round < rounds(3); round++) {
        const goal = writer.acknowledged.length + RATE / 4;
        await eventually('steady writes', async () => writer.acknowledged.length >= goal);
        let leader = await cluster.leader();
        let began = performance.now();
        // On an overloaded machine the transfer can time out; it is then repeated.
        await eventually('a transfer', async () => {
          leader = await cluster.leader();
          began = performance.now();
          const { status } = await leader.http.send('POST', '/v1/operator/raft/transfer-leader');
          // The new leader can lose an election before this check.
          return status === 200 && (await cluster.leader()) !== leader;
        });
        const since = performance.now();
        await eventually('writes again', async () => writer.moments.at(-1)! > since);
        pauses.push(writer.longestPauseMs(began));
      }
      await writer.stop();
      report('transfer: pause in ms', pauses, `${writer.failures.length} of ${writer.total} failed`);
      // Goal: 150 ms at the 99th percentile, and at most one failed request in a thousand.
      if (IS_SOAK) speedGoal('the p99 of pauses in ms', quantile(pauses, 0.99), 150);
      if (IS_SOAK) speedGoal('the share of failed writes', writer.failures.length / writer.total, 0.001);
      await expectAll(writer.acknowledged, 'transfer/');
    },
    ROUND_MS * rounds(3),
  );

  it(
    'are restarted one after another under load, lose no write, and keep answering stale reads',
    async () => {
      const away = new Set<number>();
      await cluster.servers[0]!.http.put('/v1/kv/stale', 'value');
      await expectAll(['stale'], 'stale');
      const reader = new StaleReader(cluster.servers, 'stale', (server) => !away.has(server)).start(RATE);
      const writer = new SteadyWriter(cluster.servers, 'rolling/', (server) => !away.has(server));
      writer.start(bound(500, RATE));
      const stopsMs: number[] = [];
      for (let round = 0; round < rounds(1); round++) {
        for (const [i, server] of cluster.servers.entries()) {
          away.add(i);
          // A request that the server has not read when it stops would fail.
          await reader.answered();
          const began = performance.now();
          await server.process.stop('SIGTERM');
          stopsMs.push(performance.now() - began);
          await server.start().ready();
          await cluster.leader();
          const goal = writer.acknowledged.length + 20;
          await eventually('writes go on', async () => writer.acknowledged.length >= goal);
          away.delete(i);
        }
      }
      await Promise.all([writer.stop(), reader.stop()]);
      expect(reader.failures).toEqual([]);
      report(
        'rolling restart: failed requests',
        [writer.failures.length],
        `of ${writer.total}: ${[...new Set(writer.failures)].join('; ')}`,
      );
      report('rolling restart: time to stop in ms', stopsMs, 'SIGTERM to exit');
      // On an overloaded machine there are elections without restarts.
      if (IS_SOAK) speedGoal('the share of failed writes', writer.failures.length / writer.total, 0.001);
      await expectAll(writer.acknowledged, 'rolling/');
    },
    ROUND_MS * rounds(1),
  );
});

function report(what: string, values: readonly number[], note: string): void {
  const [half, most] = [0.5, 0.99].map((share) => quantile(values, share).toFixed(0));
  process.stdout.write(`${what}: p50 ${half}, p99 ${most}, n ${values.length}; ${note}\n`);
}
