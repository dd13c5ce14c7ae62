import { nodeOfMember, partitionPool } from '@tribune/model';
import { inPartition } from '@tribune/tenancy';
import { eventually } from '@tribune/testkit';
import { addressOf, startAgent, stopAgents } from './pool-of-agents';

const encryptKey = Buffer.alloc(32, 1).toString('base64');

async function startServer(name, partitions) {
  const server = await startAgent(name, { tags: { role: 'consul', dc: 'dc1', segment: '' }, encryptKey });
  await server.servePartitions(partitions);
  return server;
}

const startClient = (name, ap) =>
  startAgent(name, { tags: { role: 'node', dc: 'dc1', segment: '', ...(ap && { ap }) }, encryptKey });

const nodesOf = async (agent, pool) =>
  (await agent.members('lan', pool))
    .filter(({ status }) => status === 'alive')
    .map(nodeOfMember)
    .sort();
const sees = (agent, nodes, pool) =>
  eventually(`the members ${nodes}`, async () => String(await nodesOf(agent, pool)) === String(nodes.toSorted()));

afterEach(stopAgents);

test('each partition has its own members at the one port, and the servers are in all', async () => {
  const [s1, s2] = [await startServer('s1', ['a', 'b']), await startServer('s2', ['a', 'b'])];
  const [plain, inA, inB] = [await startClient('n'), await startClient('n', 'a'), await startClient('n', 'b')];
  for (const agent of [s2, plain, inA, inB]) await agent.join('lan', [addressOf(s1)]);
  const [a, b] = [inPartition('a', 'n'), inPartition('b', 'n')];
  await sees(s2, [a, b, 'n', 's1', 's2']);
  await sees(s2, [a, 's1', 's2'], partitionPool('a'));
  await sees(inA, [a, 's1', 's2']);
  await sees(plain, ['n', 's1', 's2']);

  await inA.fireEvent({ name: 'deploy', payload: Buffer.of(1), nodeFilter: '', serviceFilter: '', tagFilter: '' });
  await eventually('the event in another partition', async () => (await inB.events()).length === 1);
  const pools = await s1.keyring('list', '');
  expect(pools.map(({ segment }) => segment)).toEqual([undefined, 'ap:a', 'ap:b']);

  await inA.stop();
  await sees(s1, [b, 'n', 's1', 's2']);
  expect(await s1.forceLeave('lan', a, true)).toBe('done');
  expect((await s1.members('lan')).map(nodeOfMember).sort()).toEqual([b, 'n', 's1', 's2']);
});

test('an agent is told that its partition has no pool, and a pool ends with its partition', async () => {
  const [server, client] = [await startServer('s1', []), await startClient('n', 'a')];
  const { errors } = await client.join('lan', [addressOf(server)]);
  expect(errors).toEqual([expect.stringContaining('no gossip pool for partition "a"')]);

  await server.servePartitions(['a']);
  expect(await client.join('lan', [addressOf(server)])).toMatchObject({ joined: 1 });
  await sees(server, [inPartition('a', 'n'), 's1']);
  const events = server.watch(new AbortController().signal)[Symbol.asyncIterator]();
  await events.next();
  await server.servePartitions([]);
  expect((await events.next()).value).toMatchObject({ kind: 'reap', member: { name: 'n', tags: { ap: 'a' } } });
  expect(await nodesOf(server)).toEqual(['s1']);
});

test('an agent learns that tenancy is off only from a server that is certain of it', async () => {
  const [server, client] = [await startServer('s1', []), await startClient('n', 'a')];
  const refusal = async () => (await client.join('lan', [addressOf(server)])).errors.join();
  expect(await refusal()).not.toContain('not enabled');
  await server.servePartitions([], true);
  expect(await refusal()).toContain('namespaces and admin partitions are not enabled');
});

test('a keyring operation ends when the pool for which it waits is removed', async () => {
  const [server, client] = [await startServer('s1', ['a']), await startClient('n', 'a')];
  await client.join('lan', [addressOf(server)]);
  await sees(server, [inPartition('a', 'n'), 's1']);
  await client.stop();
  const listed = server.keyring('list', '');
  await server.servePartitions([]);
  expect((await listed).map(({ segment, error }) => [segment, error])).toEqual([[undefined, undefined]]);
});
