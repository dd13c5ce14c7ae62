import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { StateMachine } from '@tribune/state-store';
import { eventually } from '@tribune/testkit';
import { FakePool } from '../testing/fake-membership';
import { proposeKey, setKey, TestServer, write } from '../testing/test-server';
import { planRecovery, recoverDataDir } from './recover-offline';

const POISON = 'poisoned-key';
let servers: TestServer[];
let failures: Error[];
let raft: { snapshotThreshold: number; trailingLogs: number };

/** Plants a defect in the state machine: it throws for one key. */
function plantFault(): void {
  const { apply } = StateMachine.prototype;
  jest.spyOn(StateMachine.prototype, 'apply').mockImplementation(function (this: StateMachine, index, entry) {
    if (Buffer.from(entry).includes(POISON)) throw new TypeError('planted');
    return apply.call(this, index, entry);
  });
}

const leader = (): TestServer | undefined => servers.find((server) => server.isLeader);
const startAll = (): Promise<unknown> => Promise.all(servers.map((server) => server.start()));
const stopAll = (): Promise<unknown> => Promise.all(servers.map((server) => server.stop()));

beforeEach(async () => {
  failures = [];
  const pool = new FakePool();
  const onFatal = (error: Error): void => void failures.push(error);
  raft = { snapshotThreshold: 20, trailingLogs: 5 };
  const settings = { bootstrapExpect: 3, raft, rpcHoldMs: 500, onFatal };
  servers = await Promise.all(['one', 'two', 'three'].map((name) => TestServer.create(name, pool, settings)));
  for (const { dataDir, id } of servers) writeFileSync(join(dataDir, 'node-id'), id);
  await startAll();
  await eventually(() => leader()?.running.raftStatus().peers.length === 3);
});

afterEach(async () => {
  jest.restoreAllMocks();
  await Promise.all(servers.map((server) => server.remove()));
});

/** Writes 50 keys and then one at which the servers stop, also at the next start. Returns the index of that entry. */
async function stopAtEntry(): Promise<number> {
  for (let at = 0; at < 50; at++) expect(await write(servers[0]!.state, setKey(`k${at}`, 'kept'))).toBeDefined();
  // A snapshot must not include the last write, which the tests discard.
  await stopAll();
  raft.snapshotThreshold = 1_000;
  await startAll();
  await eventually('a read fence', async () => (await servers[0]!.state.readFence()).kind === 'confirmed');
  expect(await write(servers[0]!.state, setKey('last', 'secret'))).toBeDefined();
  await eventually('the last key', () => servers.every(({ running }) => running.view.tables.kv.size === 51));
  await expect(recoverDataDir(servers[0]!.dataDir, 1e6)).rejects.toThrow('another process is using');
  plantFault();
  void proposeKey(servers[0]!.state, POISON, '1');
  await eventually('a failure', () => failures.length > 0);
  const [, index] = /^planted: log entry (\d+) cannot be applied$/.exec(failures[0]!.message)!;
  await stopAll();
  failures = [];
  await startAll();
  await eventually('another failure', () => failures.length > 0);
  await stopAll();
  failures = [];
  return Number(index);
}

async function expectRecovered(): Promise<void> {
  await startAll();
  await eventually('a read fence', async () => (await servers[0]!.state.readFence()).kind === 'confirmed');
  expect(await write(servers[0]!.state, setKey('after', '1'))).toBeDefined();
  await eventually('all keys', () => servers.every(({ running }) => running.view.tables.kv.size === 52));
  expect(failures).toEqual([]);
}

it('servers that stop at an entry at every start continue with the state before it', async () => {
  const index = await stopAtEntry();
  const plans = await Promise.all(servers.map(({ dataDir }) => planRecovery(dataDir, index - 1)));
  const failing = expect.objectContaining({ index, summary: `kv set ${POISON}`, error: 'planted' });
  expect(plans).toContainEqual({ failing, writes: [], writeCount: 0 });
  await expect(recoverDataDir(servers[0]!.dataDir, 1)).rejects.toThrow('the index is too low');
  await expect(recoverDataDir(servers[plans.findIndex((plan) => plan.failing)]!.dataDir, index)).rejects.toThrow(
    `log entry ${index} cannot be applied`,
  );
  for (const { dataDir } of servers) await recoverDataDir(dataDir, index - 1);
  await expectRecovered();
});

it('an index that is too low needs a flag, is noticed before the servers serve, and is undone with the copy', async () => {
  const index = await stopAtEntry();
  const [odd, ...others] = servers as [TestServer, ...TestServer[]];
  const plan = await planRecovery(odd.dataDir, index - 2);
  expect([plan.failing, plan.writes[0]]).toEqual([undefined, expect.objectContaining({ summary: 'kv set last' })]);
  await expect(recoverDataDir(odd.dataDir, index - 2)).rejects.toThrow('add -discard-writes');
  expect(await planRecovery(odd.dataDir, index - 2)).toEqual(plan);

  const { copy } = await recoverDataDir(odd.dataDir, index - 2, { discardsWrites: true });
  for (const { dataDir } of others) await recoverDataDir(dataDir, index - 1);
  await startAll();
  const reason = `it was recovered up to index ${index - 2}, but this server was recovered up to index ${index - 1}`;
  for (const { state } of others)
    await eventually(
      'the report',
      async () => (await state.raftConfiguration()).foreignServers?.[0]?.reason === reason,
    );
  expect((await others[0]!.state.readFence()).kind).not.toBe('confirmed');
  for (const { running } of servers)
    expect([running.readiness().ready, running.raftStatus().leaderId]).toEqual([false, undefined]);

  await stopAll();
  for (const name of ['log', 'snapshots']) rmSync(join(odd.dataDir, name), { recursive: true });
  cpSync(copy, odd.dataDir, { recursive: true });
  await recoverDataDir(odd.dataDir, index - 1);
  await expectRecovered();
});
