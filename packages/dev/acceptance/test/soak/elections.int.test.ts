import { eventually, ProcessCluster, UNSECURED, UNVARIED } from '@tribune/testkit';
import { STALLABLE, stall } from '../../src/faults/stall';
import { chosenLinks } from '../../src/links/chosen-links';
import { type Links, split } from '../../src/links/links';
import { quantile } from '../../src/workload/steady-writer';
import { SteadyWriter } from '../../src/workload/steady-writer';
import { speedGoal } from '../../src/speed-goal';

/** Duration of a cut. */
const CUT_MS = 60_000;
const STALL_MS = 2_000;
/** Writes per second to the remaining servers while the leader is cut off. */
const P99_MS = 2_000;
const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Number of won elections. */
function elections({ servers }: ProcessCluster): number {
  return servers.reduce((sum, { process }) => sum + process.output.split('"role":"leader"').length - 1, 0);
}

/** Runs a fault that may cause one election at most. */
async function expectOneAtMost(cluster: ProcessCluster, what: string, fault: () => Promise<void>): Promise<void> {
  await cluster.ready();
  const before = elections(cluster);
  await fault();
  await cluster.ready();
  const held = elections(cluster) - before;
  process.stdout.write(`${what}: ${held} elections\n`);
  expect(held).toBeLessThanOrEqual(1);
}

describe('three servers with cut links hold one election at most', () => {
  let cluster: ProcessCluster;
  let links: Links;

  beforeAll(async () => {
    links = chosenLinks(3);
    cluster = await ProcessCluster.start({ ...UNSECURED, ...UNVARIED, clientAgents: 0, network: links });
  });
  afterAll(() => cluster.dispose());
  afterEach(() => links.heal());

  it.each(['leader', 'follower'])('when the %s receives nothing from the other', async (deaf) => {
    const leader = await cluster.leader();
    const pair = [leader, cluster.followersOf(leader)[0]!].map((server) => cluster.indexOf(server));
    const [to, from] = deaf === 'leader' ? pair : pair.reverse();
    await expectOneAtMost(cluster, `the ${deaf} receives nothing from the other for ${CUT_MS / 1000} s`, async () => {
      links.cut(from!, to!);
      await sleep(CUT_MS);
      links.heal();
    });
  });

  it('when the leader is partitioned, which then refuses reads and writes', async () => {
    const leader = await cluster.leader();
    const others = cluster.followersOf(leader);
    const minority = new SteadyWriter([leader], 'minority/');
    const majority = new SteadyWriter(others, 'majority/');
    await expectOneAtMost(cluster, `the leader is partitioned for ${CUT_MS / 1000} s`, async () => {
      split(
        links,
        [cluster.indexOf(leader)],
        others.map((server) => cluster.indexOf(server)),
      );
      // Until it steps down, it appends writes to its log but does not acknowledge them.
      minority.start(20);
      majority.start(50);
      await eventually('a leader of the majority', () => cluster.leader(others));
      await others[0]!.http.put('/v1/kv/majority', 'new');
      const stale = await leader.http.send('GET', '/v1/kv/majority').catch(() => undefined);
      expect(stale?.status).not.toBe(404);
      await sleep(CUT_MS);
      expect(minority.acknowledged).toEqual([]);
      links.heal();
    });
    await minority.stop();
    await majority.stop();
    const [p99, longest] = [quantile(majority.latencies, 0.99), Math.max(...majority.latencies)];
    const { length: acknowledged } = majority.acknowledged;
    process.stdout.write(
      `writes to the others: ${acknowledged} acknowledged, ${majority.failures.length} unknown, p99 ${p99.toFixed(0)} ms, longest ${longest.toFixed(0)}\n`,
    );
    speedGoal('the p99 of writes in ms', p99, P99_MS);
  });
});

describe('three servers hold one election at most', () => {
  let cluster: ProcessCluster;

  beforeAll(async () => {
    // Loopback, because the inspectors must be reachable.
    cluster = await ProcessCluster.start({ ...UNSECURED, ...UNVARIED, clientAgents: 0, environment: STALLABLE });
  });
  afterAll(() => cluster.dispose());

  it.each(['leader', 'follower'])('when the event loop of the %s is blocked', async (role) => {
    const leader = await cluster.leader();
    const victim = role === 'leader' ? leader : cluster.followersOf(leader)[0]!;
    await expectOneAtMost(cluster, `the event loop of the ${role} is blocked for ${STALL_MS / 1000} s`, () =>
      stall(victim.process, STALL_MS),
    );
  });
});
