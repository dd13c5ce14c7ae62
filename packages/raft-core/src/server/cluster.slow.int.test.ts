import { Metrics, silentLogger, systemClock, systemRandom } from '@tribune/platform';
import { connectState, type StateClient } from '@tribune/protocol';
import { createReplica } from '@tribune/replica';
import { eventually } from '@tribune/testkit';
import { FakePool } from '../testing/fake-membership';
import { proposeKey, setKey, TestServer, write, type TestServerSettings } from '../testing/test-server';

const settings = { bootstrapExpect: 3, raft: { snapshotThreshold: 100, trailingLogs: 10 } };
const ports = { clock: systemClock, random: systemRandom, logger: silentLogger };
const NAMES = ['one', 'two', 'three'];

describe('a cluster of three servers', () => {
  let servers: TestServer[];
  let pool: FakePool;
  const clients: StateClient[] = [];

  const found = async (settings: TestServerSettings): Promise<void> => {
    pool = new FakePool();
    servers = await Promise.all(NAMES.map((name) => TestServer.create(name, pool, settings)));
    await Promise.all(servers.map((server) => server.start()));
    await eventually(() => leader() !== undefined);
  };

  beforeEach(() => found(settings));

  afterEach(async () => {
    for (const client of clients.splice(0)) client.close();
    await Promise.all(servers.map((server) => server.remove()));
  });

  const leader = (): TestServer | undefined => servers.find((server) => server.isLeader);
  const follower = (): TestServer => servers.find((server) => server.server && !server.isLeader)!;
  const has = (server: TestServer, key: string): boolean => server.running.view.tables.kv.get(key) !== undefined;
  const connect = (preferred: TestServer): StateClient => {
    const client = connectState({
      security: 'plain',
      servers: () => [preferred, ...servers.filter((each) => each !== preferred)].map(({ address }) => address),
      ...ports,
    });
    clients.push(client);
    return client;
  };

  it('bootstraps once, and all servers agree on the leader', async () => {
    await eventually(() => servers.every(({ state }) => (state.status() as { leaderId: string }).leaderId !== ''));
    const statuses = await Promise.all(servers.map(({ state }) => state.status()));
    expect(new Set(statuses.map(({ leaderId }) => leaderId))).toEqual(new Set([leader()!.id]));
    const { servers: members } = await follower().state.raftConfiguration();
    expect(members.map(({ node, voter }) => ({ node, voter }))).toEqual(
      expect.arrayContaining(NAMES.map((node) => ({ node, voter: true }))),
    );
  });

  it('accepts writes on a follower, and a read fence there includes them', async () => {
    const result = await proposeKey(follower().state, 'a', '1');
    expect(result.kind).toBe('applied');
    const fence = await follower().state.readFence();
    expect(fence.kind).toBe('confirmed');
    const { revision } = fence as { revision: number };
    expect(revision).toBeGreaterThanOrEqual((result as { revision: number }).revision);
    await follower().running.view.atLeast(revision);
    expect(has(follower(), 'a')).toBe(true);
  });

  it('sends all commands of one turn to the leader as one batch', async () => {
    const { state } = follower();
    const results = await Promise.all(Array.from({ length: 500 }, (_, i) => proposeKey(state, `k${i}`, 'v')));
    expect(new Set(results.map(({ kind }) => kind))).toEqual(new Set(['applied']));
    expect(new Set(results.map((result) => (result as { revision: number }).revision)).size).toBe(500);
  });

  it('continues after the loss of the leader with every acknowledged write', async () => {
    const acknowledged: string[] = [];
    const first = leader()!;
    const { state } = follower();
    let writing = true;
    const writer = (async () => {
      for (let i = 0; writing; i++) if (await write(state, setKey(`w${i}`, 'v'))) acknowledged.push(`w${i}`);
    })();
    await eventually(() => acknowledged.length > 20);
    await first.stop();
    const before = acknowledged.length;
    await eventually(() => acknowledged.length > before + 20);
    writing = false;
    await writer;
    const fence = (await follower().state.readFence()) as { revision: number };
    for (const server of servers.filter((each) => each.server)) {
      await server.running.view.atLeast(fence.revision);
      expect(acknowledged.filter((key) => !has(server, key))).toEqual([]);
    }
  });

  it('a remote client continues with another server when its own stops, without losing commands that were not sent', async () => {
    const home = follower();
    const client = connect(home);
    expect(await write(client, setKey('a', '1'))).toEqual({ kind: 'done', ok: true });
    await home.stop();
    expect(await write(client, setKey('b', '2'))).toEqual({ kind: 'done', ok: true });
    expect(await client.readFence()).toMatchObject({ kind: 'confirmed' });
  });

  it('has all data after a restart of all servers', async () => {
    for (let i = 0; i < 20; i++) await write(servers[i % 3]!.state, setKey(`k${i}`, 'v'));
    await Promise.all(servers.map((server) => server.stop()));
    await Promise.all(servers.map((server) => server.start()));
    await eventually(() => leader() !== undefined);
    expect(await write(follower().state, setKey('after', 'v'))).toEqual({ kind: 'done', ok: true });
    const fence = (await leader()!.state.readFence()) as { revision: number };
    for (const server of servers) {
      await server.running.view.atLeast(fence.revision);
      expect(Array.from({ length: 20 }, (_, i) => `k${i}`).filter((key) => !has(server, key))).toEqual([]);
    }
  });

  it('answer that there is no leader when the others are gone, and are not ready after a start without one', async () => {
    await Promise.all(servers.map((server) => server.remove()));
    // In other tests a request waits for the next leader as long as in production.
    await found({ ...settings, rpcHoldMs: 1_000 });
    const last = follower();
    await eventually(() => last.running.readiness().ready);
    await Promise.all(servers.filter((server) => server !== last).map((server) => server.stop()));
    const [result, fence] = await Promise.all([proposeKey(last.state, 'a', '1'), last.state.readFence()]);
    expect(fence).toEqual({ kind: 'noLeader' });
    expect(['noLeader', 'unknown']).toContain(result.kind);
    // It still answers stale reads.
    expect(last.running.readiness()).toEqual({ ready: true });
    await last.stop();
    await last.start();
    expect(last.running.readiness()).toEqual({ ready: false, reason: 'no leader is known yet' });
  });

  it('transfers leadership on request, from any server', async () => {
    const target = follower();
    // The target may not win in time on a busy machine; then the leader continues, reports it, and is asked again.
    while (!(await follower().state.transferLeadership(target.id)).ok && leader() !== target);
    await eventually(() => leader() === target);
    for (const { state } of servers)
      expect((await state.terms()).at(-1)).toMatchObject({ leaderId: target.id, cause: 'transferred' });
    expect(await write(servers[0]!.state, setKey('a', '1'))).toEqual({ kind: 'done', ok: true });
  });

  it('adds a fourth server that joins later, and removes it when it leaves', async () => {
    await write(servers[0]!.state, setKey('early', '1'));
    const fourth = await (await TestServer.create('four', pool, {})).start();
    servers.push(fourth);
    const voters = (): string[] => {
      const peers = leader()?.running.raftStatus().peers ?? [];
      return peers.filter(({ suffrage }) => suffrage === 'voter').map(({ id }) => id);
    };
    await eventually(() => voters().includes(fourth.id));
    const fence = (await fourth.state.readFence()) as { revision: number };
    await fourth.running.view.atLeast(fence.revision);
    expect(has(fourth, 'early')).toBe(true);
    pool.setStatus('four', 'left');
    await eventually(() => !voters().includes(fourth.id));
    expect(await write(follower().state, setKey('late', '1'))).toEqual({ kind: 'done', ok: true });
  });

  it('restores a follower that lags behind the log, and the feeds that follow it', async () => {
    const absent = follower();
    const client = connect(absent);
    const replica = createReplica({ topics: 'all' }, { ...ports, state: client, metrics: new Metrics() });
    await replica.start();
    await replica.whenReady();
    await absent.stop();
    const { state } = leader()!;
    for (let round = 0; round < 5; round++) {
      await Promise.all(Array.from({ length: 60 }, (_, i) => write(state, setKey(`k${round}-${i}`, 'v'))));
    }
    await eventually(() => leader()!.running.raftStatus().firstIndex > 200);
    await absent.start();
    const fence = (await absent.state.readFence()) as { revision: number };
    await absent.running.view.atLeast(fence.revision);
    await replica.atLeast(fence.revision);
    expect(absent.running.raftStatus().snapshotIndex).toBeGreaterThan(0);
    expect([...absent.running.view.tables.kv.rows()]).toHaveLength(300);
    expect([...replica.tables.kv.rows()]).toHaveLength(300);
    await replica.stop();
  });

  it('names an unknown peer when asked to remove it', async () => {
    expect(await follower().state.removePeer({ id: 'nobody' })).toEqual({
      ok: false,
      notFound: true,
      reason: 'id "nobody" was not found in the Raft configuration',
    });
  });
});
