import { randomBytes } from 'node:crypto';
import { type AgentProcess, eventually, HttpClient, ProcessCluster, UNSECURED, UNVARIED } from '@tribune/testkit';
import { quantile } from '../../src/workload/steady-writer';
import { SteadyWriter } from '../../src/workload/steady-writer';
import { speedGoal } from '../../src/speed-goal';

const ENTRIES = 100_000;
const STATE_BYTES = 200 * 1024 * 1024;
/** The latest snapshot lacks up to 96 MiB of the log, so the values add up to more than `STATE_BYTES`. */
const VALUE_BYTES = 500 * 1024;
const KEYS = 640;
/** Concurrent requests while the log is filled. */
const LANES = 64;

/** Servers that lag far behind. */
describe('a follower', () => {
  let cluster: ProcessCluster;

  beforeAll(async () => {
    cluster = await ProcessCluster.start({ ...UNSECURED, ...UNVARIED, clientAgents: 0 });
  });
  afterAll(() => cluster.dispose());

  async function applied(server: AgentProcess): Promise<number> {
    const self = await server.http.json<{ Stats: { raft: { applied_index: string } } }>('/v1/agent/self');
    return Number(self.Stats.raft.applied_index);
  }

  /** Writes `count` entries through one server, with as many concurrent requests as there are lanes. */
  async function fill(server: AgentProcess, prefix: string, count: number, body: (i: number) => string | Buffer) {
    const http = new HttpClient(server.ports.http, 30_000);
    let next = 0;
    const lane = async (): Promise<void> => {
      for (let i = next++; i < count; i = next++) await http.put(`/v1/kv/${prefix}/${i % KEYS}`, body(i));
    };
    await Promise.all(Array.from({ length: LANES }, lane));
    http.close();
  }

  it('100,000 entries behind catches up under load without slowing down the leader', async () => {
    const leader = await cluster.leader();
    const [lagging, other] = cluster.followersOf(leader) as [AgentProcess, AgentProcess];
    const writer = new SteadyWriter([leader, other], 'load/').start(500);
    await eventually('writes', async () => writer.acknowledged.length >= 2_000);
    const idle = quantile(writer.latenciesSince(0), 0.99);
    await lagging.kill();
    const behindAt = await applied(leader);
    await fill(leader, 'small', ENTRIES, (i) => `value ${i}`);
    const lacking = (await applied(leader)) - behindAt;
    const mark = writer.mark;
    const began = performance.now();
    lagging.start();
    await eventually('it has caught up', async () => (await applied(leader)) - (await applied(lagging)) < 250);
    const levelMs = performance.now() - began;
    const during = quantile(writer.latenciesSince(mark), 0.99);
    await writer.stop();
    process.stdout.write(
      `${lacking} entries behind under 500 writes/s: caught up after ${levelMs.toFixed(0)} ms; p99 ${during.toFixed(1)} ms, ` +
        `${idle.toFixed(1)} ms without a lagging server; ${writer.failures.length} of ${writer.total} failed\n`,
    );
    expect(lacking).toBeGreaterThanOrEqual(ENTRIES);
    speedGoal('catching up in ms', levelMs, 30_000);
    speedGoal('the p99 of writes in ms', during, 2 * idle);
  }, 600_000);

  it('receives a snapshot of 200 MB although receiver and sender are killed meanwhile', async () => {
    await cluster.ready();
    const value = randomBytes(VALUE_BYTES);
    const first = await cluster.leader();
    const lagging = cluster.followersOf(first)[0]!;
    await lagging.kill();
    await fill(first, 'large', KEYS, () => value);
    // More entries than the log keeps.
    await fill(first, 'small', 20_000, (i) => `value ${i}`);
    const installs = (): boolean => /sending a snapshot/.test(allOutput());
    const allOutput = (): string => cluster.servers.map((server) => server.process.output).join('\n');
    lagging.start();
    await eventually('a snapshot transfer is in progress', async () => installs());
    await lagging.kill();
    lagging.start();
    await eventually('again', async () => (allOutput().match(/sending a snapshot/g) ?? []).length >= 2);
    const sender = await cluster.leader(cluster.servers.filter((server) => server !== lagging));
    await sender.kill();
    const began = performance.now();
    sender.start();
    await cluster.leader();
    const leader = await cluster.leader();
    await eventually('it has caught up', async () => (await applied(leader)) - (await applied(lagging)) < 250);
    process.stdout.write(
      `snapshot of 200 MB, both ends killed: caught up ${(performance.now() - began).toFixed(0)} ms later\n`,
    );
    speedGoal('catching up in ms', performance.now() - began, 20_000);
    await cluster.ready();
    const installed = [...lagging.process.output.matchAll(/snapshot installed.*bytes=(\d+)/g)];
    expect(Number(installed.at(-1)?.[1])).toBeGreaterThanOrEqual(STATE_BYTES);
    for (const path of ['small/?recurse&stale', ...Array.from({ length: KEYS }, (_, i) => `large/${i}?stale`)]) {
      const [mine, theirs] = await Promise.all([lagging, leader].map(({ http }) => http.send('GET', `/v1/kv/${path}`)));
      expect([path, mine!.status, mine!.text === theirs!.text]).toEqual([path, 200, true]);
    }
  }, 600_000);
});
