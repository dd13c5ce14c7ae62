import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { StateMachine } from '@tribune/state-store';
import { eventually } from '@tribune/testkit';
import { FakePool } from '../testing/fake-membership';
import { proposeKey, setKey, TestServer, write } from '../testing/test-server';
import { recoverDataDir } from './recover-offline';

const POISON = 'poisoned-key';
let servers: TestServer[];
let failures: Error[];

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
  const settings = { bootstrapExpect: 3, raft: { snapshotThreshold: 20, trailingLogs: 5 }, onFatal };
  servers = await Promise.all(['one', 'two', 'three'].map((name) => TestServer.create(name, pool, settings)));
  for (const { dataDir, id } of servers) writeFileSync(join(dataDir, 'node-id'), id);
  await startAll();
  await eventually(() => leader()?.running.raftStatus().peers.length === 3);
});

afterEach(async () => {
  jest.restoreAllMocks();
  await Promise.all(servers.map((server) => server.remove()));
});

it('servers that stop at an entry at every start continue with the state before it', async () => {
  for (let at = 0; at < 50; at++) expect(await write(servers[0]!.state, setKey(`k${at}`, 'kept'))).toBeDefined();
  await expect(recoverDataDir(servers[0]!.dataDir, 1e6)).rejects.toThrow('another process is using');
  plantFault();
  void proposeKey(servers[0]!.state, POISON, '1');
  await eventually(() => failures.length > 0);
  const [, index] = /^planted: log entry (\d+) cannot be applied$/.exec(failures[0]!.message)!;
  await stopAll();
  failures = [];
  await startAll();
  await eventually(() => failures.length > 0);
  await stopAll();

  await expect(recoverDataDir(servers[0]!.dataDir, 1)).rejects.toThrow('the index is too low');
  for (const { dataDir } of servers) await recoverDataDir(dataDir, Number(index) - 1);
  failures = [];
  await startAll();
  await eventually('a read fence', async () => (await servers[0]!.state.readFence()).kind === 'confirmed');
  expect(await write(servers[0]!.state, setKey('after', '1'))).toBeDefined();
  await eventually(() => servers.every(({ running }) => running.view.tables.kv.size === 51));
  expect(failures).toEqual([]);
});
