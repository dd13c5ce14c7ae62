import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { withCluster } from '../outside-jest';

interface Leased {
  readonly ID: string;
  readonly Lease: string;
}

const TTL_MS = 4_000;
const LOCK_DELAY_MS = 1_000;
const SERVERS = { seed: 1, hasAcls: false, clientAgents: 0, settings: { session_ttl_min: '1s' } };

const register = (cluster: Cluster, agent: SimAgent): Promise<Leased> =>
  cluster.json(agent, 'PUT /lease/register', { Name: 'web', Port: 80, TTL: `${TTL_MS}ms` });

const instancesAt = async (cluster: Cluster, agent: SimAgent): Promise<number> =>
  (await cluster.json<unknown[]>(agent, 'GET /health/service/web?passing')).length;

/** Renews each lease at any server that responds, as its holder does. */
const renewAll = (cluster: Cluster, leases: readonly Leased[], at: readonly SimAgent[]): Promise<number[]> =>
  Promise.all(
    leases.map(async ({ ID, Lease }, first) => {
      for (let turn = first; ; turn++) {
        const { status } = await cluster.ask(at[turn % at.length]!, `PUT /lease/renew/${ID}?lease=${Lease}`);
        if (status !== 0 && status !== 500) return status;
      }
    }),
  );

test('an instance without an agent leaves the responses within a second after its TTL', () =>
  withCluster(SERVERS, async (cluster) => {
    const [server, other] = cluster.servers as [SimAgent, SimAgent];
    expect(await renewAll(cluster, [await register(cluster, server)], [other])).toEqual([200]);
    await cluster.timeline.sleep(TTL_MS - 100);
    expect(await instancesAt(cluster, other)).toBe(1);
    await cluster.timeline.sleep(1_000);
    expect(await instancesAt(cluster, other)).toBe(0);
  }));

test('such instances survive the death of the leader, and one that does not run for longer than their TTL', () =>
  withCluster(SERVERS, async (cluster) => {
    const { servers, timeline } = cluster;
    const leases = await Promise.all(Array.from({ length: 100 }, (_, at) => register(cluster, servers[at % 3]!)));
    const expectRenewed = async (at: readonly SimAgent[]) =>
      expect(new Set(await renewAll(cluster, leases, at))).toEqual(new Set([200]));
    const paused = await cluster.leader();
    paused.process.pause();
    for (const endMs = timeline.nowMs + 2 * TTL_MS; timeline.nowMs < endMs; await timeline.sleep(TTL_MS / 2))
      await expectRenewed(servers.filter((server) => server !== paused));
    paused.process.resume();
    await expectRenewed(servers);
    expect(await instancesAt(cluster, paused)).toBe(leases.length);
    const killed = await cluster.leader();
    const survivors = servers.filter((server) => server !== killed);
    killed.process.kill();
    await expectRenewed(survivors);
    expect(await instancesAt(cluster, survivors[0]!)).toBe(leases.length);
  }));

test('a lock is passed on when its holder is paused for too long, whose later writes are refused', () =>
  withCluster(SERVERS, async (cluster) => {
    const [a, b] = cluster.servers as [SimAgent, SimAgent];
    const session = async (ttlMs: number): Promise<string> => {
      const body = { TTL: `${ttlMs}ms`, LockDelay: `${LOCK_DELAY_MS}ms`, Checks: [] };
      return (await cluster.json<{ ID: string }>(a, 'PUT /session/create', body)).ID;
    };
    await cluster.until('the node', async () => (await cluster.json(a, `GET /catalog/node/${a.name}`)) !== null);
    const [next, beganMs, sleeper] = [await session(3_600_000), cluster.timeline.nowMs, await session(TTL_MS)];
    expect(await cluster.json(a, `PUT /kv/lock?acquire=${sleeper}`, 'sleeper')).toBe(true);
    const [held] = await cluster.json<{ ModifyIndex: number }[]>(a, 'GET /kv/lock');
    await cluster.until('the second holder', () => cluster.json(b, `PUT /kv/lock?acquire=${next}`, 'next'));
    expect(cluster.timeline.nowMs - beganMs).toBeGreaterThanOrEqual(TTL_MS + LOCK_DELAY_MS);
    const verb = { Verb: 'check-session', Key: 'lock', Session: sleeper };
    const write = { Verb: 'set', Key: 'fenced', Value: 'eA==' };
    expect((await cluster.ask(a, 'PUT /txn', [{ KV: verb }, { KV: write }])).status).toBe(409);
    expect(await cluster.json(a, `PUT /kv/lock?cas=${held!.ModifyIndex}`, 'sleeper')).toBe(false);
    const again = await cluster.ask(a, `PUT /kv/lock?acquire=${sleeper}`, 'sleeper');
    expect(again).toMatchObject({ status: 500, text: expect.stringContaining('invalid session') });
    expect((await cluster.ask(a, 'GET /kv/fenced')).status).toBe(404);
    expect((await cluster.ask(b, 'GET /kv/lock?raw')).text).toBe('next');
  }));
