import { silentLogger } from '@tribune/platform';
import { GrpcServer, StateService, type StateApi } from '@tribune/protocol';
import { startHarness, NODE_ID, NODE_NAME, type Harness } from './harness/agent-harness';
import { asking, jsonOf, textOf, type Ask } from './harness/ask';

let harness: Harness;
let ask: Ask;

beforeAll(async () => {
  harness = await startHarness();
  ask = asking(harness);
});
afterAll(() => harness.stop());

const SUSPECTED = { Time: '1970-01-01T00:00:03.500Z', Node: 'n2', Event: 'suspected', By: NODE_NAME };
const JOINED = { Time: '1970-01-01T00:00:01.000Z', Node: NODE_NAME, Event: 'joined' };

test('the log of gossip has the newest step first, for each pool', async () => {
  expect(jsonOf(await ask('GET /v1/operator/gossip/log'))).toEqual([SUSPECTED, JOINED]);
  expect(jsonOf(await ask('GET /v1/operator/gossip/log?limit=1'))).toEqual([SUSPECTED]);
  expect(jsonOf(await ask(`GET /v1/operator/gossip/log?node=${NODE_NAME}`))).toEqual([JOINED]);
  expect(jsonOf(await ask('GET /v1/operator/gossip/log?wan'))).toMatchObject([{ Node: `${NODE_NAME}.dc1` }]);
});

test('a limit that is none is refused', async () => {
  const answer = await ask('GET /v1/operator/gossip/log?limit=0');
  expect([answer.status, textOf(answer)]).toEqual([400, 'Invalid limit "0": it must be a number from 1 to 1000']);
});

test('the terms of Raft tell who leads and why', async () => {
  expect(jsonOf(await ask('GET /v1/operator/raft/terms'))).toEqual([
    { Term: 1, ID: expect.any(String), Node: 'local', Cause: 'elected', Since: '1970-01-01T00:00:01.000Z' },
  ]);
});

test('without limits, no request was above one', async () => {
  expect(jsonOf(await ask('GET /v1/operator/limits?local'))).toEqual({ Limits: [], ServersMissing: 0, Clients: [] });
});

test('each Raft server tells about its own log and disk; one that does not answer is named', async () => {
  const service = new StateService({
    api: () => harness.state,
    leaderOnly: () => harness.state,
    logger: silentLogger,
  });
  const rpc = new GrpcServer({ address: '127.0.0.1:0', security: 'plain' }, silentLogger);
  await rpc.add('tribune.state.v1.State', service.implementation()).start();
  const common = { leader: false, voter: true, protocolVersion: '3' };
  const servers = [
    { ...common, id: NODE_ID, node: 's1', address: '127.0.0.1:2', leader: true },
    { ...common, id: 'b', node: 's2', address: `127.0.0.1:${rpc.port}` },
    { ...common, id: 'c', node: 's3', address: '127.0.0.1:1' },
  ];
  const raftConfiguration = async () => ({ servers, index: 1 });
  const one = await startHarness({}, (state) => Object.assign(Object.create(state) as StateApi, { raftConfiguration }));
  const known = {
    ...{ Answered: true, AppliedIndex: expect.any(Number), DiskFreeBytes: 5e9, DiskRequiredBytes: 3e8 },
    ...{ CommitP99Ms: 3.1, PersistP99Ms: 1.4 },
  };
  expect(jsonOf(await asking(one)('GET /v1/operator/raft/servers'))).toEqual([
    { ID: NODE_ID, Node: 's1', Address: '127.0.0.1:2', Leader: true, Voter: true, ...known },
    { ID: 'b', Node: 's2', Address: `127.0.0.1:${rpc.port}`, Leader: false, Voter: true, ...known },
    { ID: 'c', Node: 's3', Address: '127.0.0.1:1', Leader: false, Voter: true, Answered: false },
  ]);
  await one.stop();
  await rpc.stop();
});
