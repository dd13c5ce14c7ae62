import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Metadata, type ClientDuplexStream, type Client } from '@grpc/grpc-js';
import {
  initialEntries,
  policyEntry,
  serverSecret,
  serverTokenCommand,
  tokenEntry,
  tokenWithSecret,
} from '@tribune/acl';
import { silentLogger, systemClock, systemRandom } from '@tribune/platform';
import { leasedNode } from '@tribune/model';
import {
  connectState,
  openClient,
  permissionDeniedReason,
  type FeedEvent,
  type Stamp,
  type StateApi,
  type StateClient,
} from '@tribune/protocol';
import {
  decodeDeltas,
  decodeOutcome,
  decodeStamp,
  encodeCommand,
  StateMachine,
  type Command,
  type RestoreCommand,
  type TxnOperation,
} from '@tribune/state-store';
import { aService } from '@tribune/state-store/testing';
import { eventually } from '@tribune/testkit';
import { FakePool } from '../testing/fake-membership';
import { nodeCommand, sessionCommand } from '../testing/duty-world';
import { ORIGIN, setKey, TestServer, write } from '../testing/test-server';

const MANAGEMENT = '11111111-aaaa-4bbb-8ccc-000000000001';
const APP = '22222222-aaaa-4bbb-8ccc-000000000002';
const UNKNOWN = '33333333-aaaa-4bbb-8ccc-000000000003';
const OTHER = '66666666-aaaa-4bbb-8ccc-000000000006';
const POLICY = '44444444-aaaa-4bbb-8ccc-000000000004';
const SESSION = '55555555-aaaa-4bbb-8ccc-000000000005';
const ports = { clock: systemClock, random: systemRandom, logger: silentLogger };

const appPolicy = (Rules: string): Command => ({
  type: 'entry-set',
  ...policyEntry({ ID: POLICY, Name: 'app', Description: '', Rules }),
});

describe('three servers that deny by default', () => {
  let servers: TestServer[];
  let client: StateClient;
  const leader = (): TestServer => servers.find((server) => server.isLeader)!;
  const follower = (): TestServer => servers.find((server) => !server.isLeader)!;
  /** Every way to the leader: its own process, another server, and both over gRPC. */
  const ways = (): readonly StateApi[] => [leader().state, follower().state, client];

  beforeAll(async () => {
    const pool = new FakePool();
    const settings = { bootstrapExpect: 3, initialManagementToken: MANAGEMENT };
    servers = await Promise.all(['one', 'two', 'three'].map((name) => TestServer.create(name, pool, settings)));
    await Promise.all(servers.map((server) => server.start()));
    await eventually(() => servers.some((server) => server.isLeader));
    client = connectState({ security: 'plain', servers: () => [follower().address], ...ports });
    await eventually(() => serverSecret(leader().running.view.tables) !== undefined);
  });
  beforeEach(async () => {
    await eventually(() =>
      servers.every(({ running }) => tokenWithSecret(running.view.tables, MANAGEMENT) !== undefined),
    );
    expect(await write(client, setKey('first', '1'), MANAGEMENT)).toEqual({ kind: 'done', ok: true });
    await write(client, appPolicy('key_prefix "app/" { policy = "write" }'), MANAGEMENT);
    const token = { AccessorID: UNKNOWN, SecretID: APP, Description: 'for the app', Local: false, CreateTime: '' };
    await write(client, { type: 'entry-set', ...tokenEntry({ ...token, Policies: [{ ID: POLICY }] }) }, MANAGEMENT);
    const { revision } = leader().running.view;
    for (const { running } of servers) await running.view.atLeast(revision);
  });
  afterAll(async () => {
    client.close();
    await Promise.all(servers.map((server) => server.remove()));
  });

  it('accept a write with the right token only, whoever forwards it', async () => {
    for (const state of ways()) {
      expect(await write(state, setKey('app/color', 'red'), APP)).toEqual({ kind: 'done', ok: true });
      const refused = { kind: 'refused', retryable: false, denied: true };
      const other = encodeCommand(setKey('other', '1'));
      expect(await state.propose(other, APP, ORIGIN)).toEqual({
        ...refused,
        reason: `Permission denied: token with AccessorID '${UNKNOWN}' lacks permission 'key:write' on "other"`,
      });
      expect(await state.propose(other, UNKNOWN, ORIGIN)).toMatchObject({
        ...refused,
        reason: expect.stringMatching(/^ACL not found/),
      });
      expect(await state.propose(other, '', ORIGIN)).toMatchObject({
        ...refused,
        reason: expect.stringMatching(/anonymous token lacks permission/),
      });
    }
    expect(leader().running.view.tables.kv.get('other')).toBeUndefined();
  });

  it('write into the log who wants a change, and why, whoever forwards it', async () => {
    const origin = { node: 'web-1', address: '10.0.0.9', message: 'für Änderung 7' };
    const seen: Stamp[] = [];
    const { stateMachine } = follower().running;
    const apply = stateMachine.apply.bind(stateMachine);
    stateMachine.apply = (index, entry) => {
      const applied = apply(index, entry);
      if (applied.stamp) seen.push(decodeStamp(applied.stamp));
      return applied;
    };
    for (const state of ways()) await state.propose(encodeCommand(setKey('app/color', 'red')), APP, origin);
    await eventually(() => seen.filter(({ message }) => message === origin.message).length === 3);
    const author = { accessor: UNKNOWN, description: 'for the app', node: 'web-1', address: '10.0.0.9' };
    expect(seen.filter(({ message }) => message === origin.message).map((stamp) => stamp.author)).toEqual([
      author,
      author,
      author,
    ]);
    expect(Math.abs(seen[0]!.timeMs - Date.now())).toBeLessThan(60_000);
    stateMachine.apply = apply;
  });

  it('list the refused operations of a transaction, and show only what the token may read', async () => {
    const kv = (verb: string, key: string): TxnOperation =>
      ({ kind: 'kv', operation: { verb, key, value: Buffer.from('v'), flags: 0n } }) as never;
    const run = (...operations: TxnOperation[]) => write(client, { type: 'txn', operations }, APP);
    expect(await run(kv('set', 'app/a'), kv('set', 'other'))).toMatchObject({
      kind: 'txn',
      errors: [{ opIndex: 1, what: expect.stringMatching(/lacks permission 'key:write' on "other"/) }],
    });
    const mixed = await run(kv('set', 'app/a'), kv('get', 'first'), kv('get', 'app/a'));
    expect(mixed).toMatchObject({ errors: [], results: [{ entry: { key: 'app/a' } }, { entry: { key: 'app/a' } }] });
  });

  it('give nothing for forged metadata', async () => {
    type Propose = Client & { propose(metadata: Metadata): ClientDuplexStream<object, { results: object[] }> };
    const stub = openClient<Propose>('tribune.state.v1.State', { security: 'plain', address: leader().address });
    for (const token of ['', 'server-management-token', UNKNOWN]) {
      const metadata = new Metadata();
      metadata.set('tribune-forwarded', '1');
      metadata.set('x-consul-token', MANAGEMENT);
      const call = stub.propose(metadata).on('error', () => undefined);
      const answer = new Promise((resolve) => call.on('data', resolve));
      call.write({ proposals: [{ id: 1, command: encodeCommand(setKey('forged', '1')), token }] });
      expect(await answer).toMatchObject({ results: [{ refused: { denied: true } }] });
      call.cancel();
    }
    stub.close();
  });

  it('need permissions for operators and sessions', async () => {
    await write(client, nodeCommand('n'), MANAGEMENT);
    await write(client, sessionCommand(SESSION, { ttl: '30s' }), MANAGEMENT);
    for (const state of ways()) {
      expect(await state.removePeer({ id: follower().id }, APP)).toMatchObject({ ok: false, denied: true });
      expect(await state.transferLeadership(undefined, APP)).toMatchObject({ ok: false, denied: true });
      const error = await state.renewSession(SESSION, APP).catch((thrown: unknown) => thrown);
      expect(permissionDeniedReason(error)).toMatch(/lacks permission 'session:write' on "n"/);
      expect(await state.renewSession(SESSION, MANAGEMENT)).toBe('renewed');
    }
  });

  it('renew leases only for those who may write the service, and answer for each', async () => {
    const lease = { id: SESSION, ttlMs: 60_000 };
    for (const service of ['web', 'app']) {
      const instance = aService({ id: `${service}-1`, service, address: '10.0.0.1', lease });
      const node = leasedNode('dc1');
      await write(client, { type: 'register', node, skipNodeUpdate: true, service: instance, checks: [] }, MANAGEMENT);
    }
    await write(
      client,
      appPolicy('key_prefix "app/" { policy = "write" } service "app" { policy = "write" }'),
      MANAGEMENT,
    );
    const leases = ['web-1', 'app-1', 'none'].map((instance) => ({ instance, lease: SESSION }));
    for (const state of ways()) expect(await state.renewLeases(leases, APP)).toEqual(['denied', 'renewed', 'unknown']);
  });

  it('send a feed without hidden rows, and again when the policy changes', async () => {
    for (const key of ['app/a', 'app/color']) await write(client, setKey(key, 'v'), MANAGEMENT);
    // A follower that applies an earlier change of the policy after the subscription would send one more snapshot.
    const { revision } = leader().running.view;
    for (const server of servers) await server.running.view.atLeast(revision);
    const abort = new AbortController();
    const feed = client.feed(abort.signal, APP);
    feed.send({ kind: 'subscribe', id: 1, topic: { kind: 'all' }, fromRevision: 0 });
    const events = feed[Symbol.asyncIterator]();
    const tablesOf = ({ rows }: FeedEvent & { kind: 'snapshot' }): string[] =>
      decodeDeltas(rows).flatMap(({ table, row }) => (table === 'kv' ? [(row as { key: string }).key] : [table]));
    const snapshot = async (): Promise<string[]> => {
      for (const seen: string[] = []; ;) {
        const { value, done } = await events.next();
        if (done) throw new Error('the feed ended');
        if (value.kind !== 'snapshot') continue;
        seen.push(...tablesOf(value));
        if (value.last) return seen.filter((name) => name !== 'indexes');
      }
    };
    expect(await snapshot()).toEqual(['app/a', 'app/color']);
    await write(client, appPolicy('key "first" { policy = "read" }'), MANAGEMENT);
    expect(await snapshot()).toEqual(['first']);
    abort.abort();
    const hidden = client.feed(new AbortController().signal, UNKNOWN)[Symbol.asyncIterator]();
    expect(permissionDeniedReason(await hidden.next().catch((error: unknown) => error))).toMatch(/^ACL not found/);
  });

  it('do not write the tokens of requests to the log', async () => {
    const occurrences = async (): Promise<number> => {
      const found = await readdir(leader().dataDir, { recursive: true, withFileTypes: true });
      const files = found.filter((each) => each.isFile()).map(({ parentPath, name }) => join(parentPath, name));
      const texts = await Promise.all(files.map((file) => readFile(file, 'latin1')));
      return texts.join('\n').split(MANAGEMENT).length - 1;
    };
    const before = await occurrences();
    // The token itself is an object of the state.
    expect(before).toBeGreaterThan(0);
    for (const state of ways()) await write(state, setKey('logged', '1'), MANAGEMENT);
    expect(await occurrences()).toBe(before);
  });

  it('accept the token of the servers for everything', async () => {
    const secret = serverSecret(follower().running.view.tables)!;
    const result = await client.propose(encodeCommand(setKey('own', '1')), secret, ORIGIN);
    expect(result.kind === 'applied' && decodeOutcome(result.outcome)).toEqual({ kind: 'done', ok: true });
    // A follower copies from other datacenters, and any server may be asked to create a peering.
    for (const kind of ['connect-ca', 'synced-keys', 'replication-status', 'change-times', 'peering']) {
      expect(await write(follower().state, { type: 'entry-set', kind, name: 'a', value: '{}' }, secret)).toEqual({
        kind: 'done',
        ok: true,
      });
      // A `catalog-api` that runs apart sends them over gRPC.
      expect(await write(client, { type: 'entry-delete', kind, name: 'a' }, secret)).toEqual({
        kind: 'done',
        ok: true,
      });
    }
    const forged = encodeCommand({ type: 'entry-set', kind: 'connect-ca', name: 'a', value: '{}' });
    expect(await client.propose(forged, MANAGEMENT, ORIGIN)).toMatchObject({
      reason: expect.stringContaining('only servers'),
    });
  });

  it('work together with the tokens of another datacenter after its backup was restored', async () => {
    const before = serverSecret(leader().running.view.tables)!;
    const step = (command: RestoreCommand): Promise<unknown> => write(client, command, MANAGEMENT);
    await step({ type: 'restore-begin', id: 'r' });
    for (const [sequence, rows] of backupWith('the others', OTHER).entries())
      await step({ type: 'restore-chunk', id: 'r', sequence, rows });
    expect(await step({ type: 'restore-commit', id: 'r', chunks: 1 })).toEqual({ kind: 'done', ok: true });
    for (const { running } of servers) await eventually(() => serverSecret(running.view.tables) === 'the others');
    for (const state of ways()) {
      for (const token of [OTHER, 'the others'])
        expect(await write(state, setKey('restored', token), token)).toEqual({ kind: 'done', ok: true });
      for (const token of [before, APP])
        expect(await state.propose(encodeCommand(setKey('restored', '')), token, ORIGIN)).toMatchObject({
          denied: true,
        });
    }
    // The one of the configuration is valid in every state.
    await eventually(() => tokenWithSecret(leader().running.view.tables, MANAGEMENT) !== undefined);
    await Promise.all(servers.map((server) => server.stop()));
    await Promise.all(servers.map((server) => server.start()));
    await eventually(() => servers.some((server) => server.isLeader));
    await eventually('a read fence', async () => (await client.readFence()).kind === 'confirmed');
    expect(await write(client, setKey('restarted', '1'), OTHER)).toEqual({ kind: 'done', ok: true });
    const { state, view } = follower().running;
    await view.atLeast(((await state.readFence()) as { revision: number }).revision);
    expect(serverSecret(view.tables)).toBe('the others');
  });
});

/** The state of a datacenter with other tokens. */
function backupWith(serverToken: string, managementSecret: string): Uint8Array[] {
  const machine = new StateMachine();
  const config = { managementSecret, managementAccessor: UNKNOWN, nowMs: 0 };
  const commands = [serverTokenCommand(serverToken), ...initialEntries(config, machine.view.tables)];
  commands.forEach((command, at) => machine.apply(at + 1, encodeCommand(command)));
  return [...machine.snapshot().chunks()];
}
