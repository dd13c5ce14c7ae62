/** After a restart, the tables can have a token that was deleted since. */
import { policyEntry, serverSecret, tokenEntry, tokenWithSecret } from '@tribune/acl';
import { KEY_RULES } from '@tribune/model';
import { permissionDeniedReason } from '@tribune/protocol';
import { encodeCommand } from '@tribune/state-store';
import { eventually } from '@tribune/testkit';
import { LevelLogStore } from '../storage/level-log-store';
import { nodeCommand, sessionCommand } from '../testing/duty-world';
import { FakePool } from '../testing/fake-membership';
import { ORIGIN, setKey, TestServer, write } from '../testing/test-server';

const ROOT = '11111111-aaaa-4bbb-8ccc-000000000001';
const [GONE, KEPT] = ['22222222-aaaa-4bbb-8ccc-000000000002', '33333333-aaaa-4bbb-8ccc-000000000003'];
const SESSION = '55555555-aaaa-4bbb-8ccc-000000000005';
const CLIENT = { ...ORIGIN, address: '192.0.2.1' };
const Rules = `operator = "write" key_prefix "" { policy = "write" } session_prefix "" { policy = "write" }
  service_prefix "" { policy = "write" }`;
const token = (id: string) =>
  tokenEntry({ AccessorID: id, SecretID: id, Description: '', Local: false, CreateTime: '', Policies: [{ ID: 'p' }] });

let servers: TestServer[] = [];
afterEach(() => Promise.all(servers.map((server) => server.remove())));

async function stoppedCluster(names: string[]) {
  const pool = new FakePool();
  const settings = {
    bootstrapExpect: names.length,
    initialManagementToken: ROOT,
    certificateAuthority: {},
    rpcHoldMs: 60_000,
  };
  servers = await Promise.all(names.map((name) => TestServer.create(name, pool, settings)));
  for (const server of servers) await server.start();
  const { state, view } = servers[0]!.running;
  const commit = async (command: Parameters<typeof write>[1]) =>
    expect(await write(state, command, ROOT)).toBeDefined();
  await eventually('access control', async () => serverSecret(view.tables) && tokenWithSecret(view.tables, ROOT));
  await commit({ type: 'entry-set', ...policyEntry({ ID: 'p', Name: 'p', Description: '', Rules }) });
  await commit({ type: 'entry-set', ...token(GONE) });
  await commit(nodeCommand('n'));
  await commit(sessionCommand(SESSION, { ttl: '1h' }));
  const { revision } = view;
  for (const { running } of servers) running.reload({ raft: { snapshotThreshold: 1 } });
  // A snapshot is due after four times the threshold, however small the commands are.
  for (let i = 0; i < 4; i++) await commit(setKey('fill', String(i)));
  await eventually('snapshots with the token', () =>
    servers.every(({ running }) => running.raftStatus().snapshotIndex >= revision),
  );
  for (const { running } of servers) running.reload({ raft: { snapshotThreshold: 100_000 } });
  // As after a power cut, the servers will not know that the last entries are committed.
  const noteCommit = jest.spyOn(LevelLogStore.prototype, 'noteCommit').mockReturnValue();
  await commit({ type: 'entry-delete', kind: token(GONE).kind, name: token(GONE).name });
  await commit({ type: 'entry-set', ...token(KEPT) });
  const value = JSON.stringify({ Name: 'two', Keys: 'two/', NeedsApproval: true });
  await commit({ type: 'entry-set', kind: KEY_RULES, name: 'two', value });
  await Promise.all(servers.map((server) => server.stop()));
  noteCommit.mockRestore();
}

test.each([[['one']], [['one', 'two', 'three']]])('no request to %j is judged by the old tables', async (names) => {
  await stoppedCluster(names);
  const { state, authority, view } = (await servers[0]!.start()).running;
  expect(view.tables.entries.get(token(GONE).kind, token(GONE).name)).toBeDefined();
  const put = (key: string, secret: string) => state.propose(encodeCommand(setKey(key, 'x')), secret, CLIENT);
  const answers = Promise.all([
    put('late', GONE),
    put('two/late', KEPT),
    put('fine', KEPT),
    state.renewSession(SESSION, GONE).catch(permissionDeniedReason),
    state.removePeer({ id: 'nobody' }, GONE),
    state.transferLeadership(undefined, GONE),
    authority.signLeaf({ service: 'web' } as never, GONE).catch((error: Error) => error.message),
  ]);
  for (const other of servers.slice(1)) await other.start();
  expect(await answers).toMatchObject([
    { kind: 'refused', denied: true },
    { kind: 'refused', invalid: true },
    { kind: 'applied' },
    'ACL not found',
    { denied: true },
    { denied: true },
    'ACL not found',
  ]);
});

test('a server that has not caught up resolves no token, so it serves no feed and no history', async () => {
  await stoppedCluster(['one', 'two', 'three']);
  const { running } = await servers[0]!.start();
  expect(running.canCheckTokens).toBe(false);
  expect(() => running.access.resolve(GONE)).toThrow('No cluster leader');
  expect(() => running.state.feed(new AbortController().signal, GONE)).toThrow('No cluster leader');
  await expect(running.journal.read({} as never, GONE)).rejects.toThrow('No cluster leader');
  await servers[1]!.start();
  await eventually('the end of the catch-up', async () => running.canCheckTokens);
  expect(() => running.access.resolve(GONE)).toThrow('ACL not found');
  expect(running.access.resolve(KEPT).accessor).toBe(KEPT);
});
