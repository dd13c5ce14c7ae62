import { once } from 'node:events';
import { createServer } from 'node:net';
import { status } from '@grpc/grpc-js';
import { connectState, type StateClient } from '@tribune/protocol';
import { silentLogger, systemClock, systemRandom } from '@tribune/platform';
import { encodeCommand, kvGet, stampCommand } from '@tribune/state-store';
import { eventually } from '@tribune/testkit';
import { FakePool } from '../testing/fake-membership';
import { ORIGIN, proposeKey, setKey, TestServer, write } from '../testing/test-server';

const STAMP = {
  timeMs: 1,
  author: { accessor: 'a1', description: 'somebody else', node: 'n', address: '' },
  message: '',
};

describe('a single server', () => {
  let server: TestServer;
  let client: StateClient;

  beforeEach(async () => {
    server = await (await TestServer.create('one', new FakePool(), { bootstrap: true })).start();
    client = connectState({
      security: 'plain',
      servers: () => [server.address],
      clock: systemClock,
      random: systemRandom,
      logger: silentLogger,
    });
  });

  afterEach(async () => {
    client.close();
    await server.remove();
  });

  const value = (key: string): string | undefined => {
    const entry = server.running.view.tables.kv.get(key);
    return entry && Buffer.from(entry.value).toString();
  };

  it('bootstraps itself, applies a write and shows it in its view', async () => {
    expect(await write(server.state, setKey('a', '1'))).toEqual({ kind: 'done', ok: true });
    expect(value('a')).toBe('1');
    expect(server.running.state.status()).toMatchObject({
      isLeader: true,
      leaderAddress: server.address,
      peers: [server.address],
    });
  });

  it('returns a read fence at once, at or above every acknowledged write', async () => {
    const result = await proposeKey(server.state, 'a', '1');
    const fence = server.state.readFence();
    expect(fence).not.toBeInstanceOf(Promise);
    expect(fence).toMatchObject({ kind: 'confirmed' });
    expect((fence as { revision: number }).revision).toBeGreaterThanOrEqual((result as { revision: number }).revision);
  });

  it('returns the same answers over gRPC and in process', async () => {
    expect(await write(client, setKey('b', '2'))).toEqual({ kind: 'done', ok: true });
    expect(value('b')).toBe('2');
    // Leader duties continue to write, so the middle answer must lie between the two others.
    const fences = [await server.state.readFence(), await client.readFence(), await server.state.readFence()];
    expect(fences.map(({ kind }) => kind)).toEqual(['confirmed', 'confirmed', 'confirmed']);
    const revisions = fences.map((fence) => (fence as { revision: number }).revision);
    expect(revisions).toEqual([...revisions].sort((a, b) => a - b));
  });

  it('keeps every acknowledged write after a restart', async () => {
    const results = await Promise.all(Array.from({ length: 200 }, (_, i) => write(client, setKey(`k${i}`, `v${i}`))));
    expect(results).toEqual(results.map(() => ({ kind: 'done', ok: true })));
    await server.stop();
    await server.start();
    await eventually(() => server.isLeader);
    await write(server.state, setKey('after', 'x'));
    for (let i = 0; i < 200; i++) expect(value(`k${i}`)).toBe(`v${i}`);
    expect(kvGet(server.running.view.tables, 'after')).toBeDefined();
  });

  it('registers itself in the catalog with serfHealth and the service consul', async () => {
    const { view } = server.running;
    await eventually(() => view.tables.services.get('one', 'consul') !== undefined);
    expect(view.tables.checks.get('one', 'serfHealth')).toMatchObject({
      status: 'passing',
      output: 'Agent alive and reachable',
    });
    expect(view.tables.services.get('one', 'consul')).toMatchObject({
      port: server.running.rpcPort,
      meta: { version: '1.22.7' },
    });
  });

  it('refuses a write as UNAVAILABLE until it has started, so that callers know that it was not applied', async () => {
    const propose = async () => proposeKey(server.unstarted().state, 'a', '1');
    await expect(propose()).rejects.toMatchObject({ detail: { status: status.UNAVAILABLE } });
  });

  it('does not start on a port that is in use, and leaves no files', async () => {
    const other = await TestServer.create('two', new FakePool(), { bootstrap: true });
    const taken = createServer();
    await once(taken.listen(other.port, '127.0.0.1'), 'listening');
    await expect(other.start()).rejects.toThrow(/EADDRINUSE|No address added/);
    await new Promise((resolve) => taken.close(resolve));
    await other.start();
    await eventually(() => other.isLeader);
    await other.remove();
  });

  it('does not start with the data of another server, and frees the port', async () => {
    await write(server.state, setKey('a', '1'));
    await server.stop();
    const stranger = await TestServer.create('two', new FakePool(), { bootstrap: true });
    stranger.listenOn(server.port);
    await expect(stranger.start(server.dataDir)).rejects.toThrow(/belongs to server one-/);
    await server.start();
    await eventually(() => server.isLeader);
    await stranger.remove();
  });

  it.each([
    ['bytes that are not a command', Buffer.from([1, 2, 3])],
    ['a command of the leader', encodeCommand({ type: 'tombstone-reap', throughIndex: 1 })],
    ['a forged stamp', stampCommand(encodeCommand(setKey('forged', '1')), STAMP)],
    ['an invalid setting', encodeCommand({ type: 'setting', name: 'autopilot', value: '{' })],
  ])('refuses %s on its port, and continues', async (_what, bytes) => {
    expect(await client.propose(bytes, '', ORIGIN)).toMatchObject({ kind: 'refused', retryable: false });
    expect(await write(client, setKey('c', '3'))).toEqual({ kind: 'done', ok: true });
  });
});
