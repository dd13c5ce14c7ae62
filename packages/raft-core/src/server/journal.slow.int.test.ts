import type { JournalPage } from '@tribune/protocol';
import { decodeChange } from '@tribune/state-store';
import { eventually } from '@tribune/testkit';
import { FakePool } from '../testing/fake-membership';
import { setKey, TestServer, write } from '../testing/test-server';

let pool: FakePool;
const servers: TestServer[] = [];
beforeEach(() => {
  pool = new FakePool();
});
afterEach(async () => {
  await Promise.all(servers.splice(0).map((server) => server.remove()));
});

async function server(name: string, settings: Parameters<typeof TestServer.create>[2]): Promise<TestServer> {
  const created = await TestServer.create(name, pool, settings);
  servers.push(created);
  return created.start();
}

/** `key=value` of all changes of keys, the oldest first. */
async function keysIn({
  running,
}: TestServer): Promise<{ readonly keys: readonly string[]; readonly page: JournalPage }> {
  const page = await running.journal.read({ kinds: ['kv'], order: 'oldestFirst', limit: 1_000 });
  const keys = page.entries.map(({ change }) => {
    const { row } = decodeChange(change) as { row: { key: string; value: Uint8Array } };
    return `${row.key}=${Buffer.from(row.value)}`;
  });
  return { keys, page };
}

test('after a restart the journal has each change once, whether the log is applied again or not', async () => {
  const one = await server('j1', { bootstrap: true, raft: { snapshotThreshold: 20, trailingLogs: 5 } });
  await eventually(() => one.isLeader);
  const expected = Array.from({ length: 50 }, (_, i) => `k${i}=v`);
  for (let i = 0; i < 50; i++) await write(one.state, setKey(`k${i}`, 'v'));
  expect((await keysIn(one)).keys).toEqual(expected);
  await one.stop();
  await one.start();
  await eventually(() => one.isLeader);
  await write(one.state, setKey('after', 'restart'));
  expect((await keysIn(one)).keys).toEqual([...expected, 'after=restart']);
});

test('a reader that has seen a revision elsewhere gets everything up to it', async () => {
  const one = await server('w1', { bootstrap: true });
  await eventually(() => one.isLeader);
  const { journal, view } = one.running;
  // A new leader writes entries of its own, too.
  const throughRevision = view.revision + 40;
  const read = (): Promise<JournalPage> =>
    journal.read({ throughRevision, kinds: ['kv'], order: 'newestFirst', limit: 100 });
  const early = read();
  while (view.revision < throughRevision) await write(one.state, setKey(`k${view.revision}`, 'v'));
  expect((await early).entries.length).toBeGreaterThan(10);
  expect((await early).entries).toEqual((await read()).entries);
});

test('a server that was away gets the changes that its snapshot skipped from the others', async () => {
  const raft = { snapshotThreshold: 20, trailingLogs: 5 };
  const settings = { bootstrapExpect: 3, raft };
  const three = await Promise.all(['g1', 'g2', 'g3'].map((name) => server(name, settings)));
  await eventually(() => three.some(({ isLeader }) => isLeader));
  const leader = three.find(({ isLeader }) => isLeader)!;
  const away = three.find(({ isLeader }) => !isLeader)!;
  await write(leader.state, setKey('before', 'v'));
  await eventually(() => away.running.view.tables.kv.size === 1);
  await away.stop();
  for (let i = 0; i < 100; i++) await write(leader.state, setKey(`k${i}`, 'v'));
  await away.start();
  await eventually(() => away.running.view.tables.kv.size === 101);
  const skipped = (await keysIn(away)).page;
  expect(skipped.completeAfter).toBeGreaterThan(0);
  await eventually('the gap is filled', async () => (await keysIn(away)).page.completeAfter === 0);
  expect((await keysIn(away)).keys).toEqual((await keysIn(leader)).keys);
});
