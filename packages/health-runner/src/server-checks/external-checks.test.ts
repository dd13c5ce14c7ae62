import type { JsonObject } from '@tribune/model';
import { aCheck, aNode, aService } from '@tribune/state-store/testing';
import { RunnerFixture } from '../testing/runner-fixture';

const ENABLED = { nodeMeta: {} };
const EXTERNAL = { 'external-node': 'true' };
/** Each run of these fails without using the network: one target has no port, and the other is not allowed. */
const FAILING = { TCP: 'nowhere', Interval: '1s' };
const REFUSED = { TCP: '127.0.0.1:1', Interval: '1s' };

let server: RunnerFixture;
afterEach(() => server.stop());

const serf = (node: string) => aCheck({ node, checkId: 'serfHealth', status: 'passing' });

async function start(externalChecks?: typeof ENABLED): Promise<void> {
  server = await new RunnerFixture({ externalChecks }).start();
  const service = aService({ node: 'n1', id: 'consul', service: 'consul', meta: { ext_checks: 'true' } });
  server.state.apply({
    type: 'register',
    node: aNode({ node: 'n1' }),
    skipNodeUpdate: true,
    service,
    checks: [serf('n1')],
  });
}

function register(node: string, definition: JsonObject, meta: Record<string, string> = EXTERNAL): void {
  server.state.apply({
    ...{ type: 'register', node: aNode({ node, meta }), skipNodeUpdate: false },
    service: aService({ node, id: 'db', service: 'db' }),
    checks: [aCheck({ node, checkId: 'c', serviceId: 'db', status: 'passing', output: '', definition })],
  });
}

const statusOf = (node: string) => server.state.view.tables.checks.get(node, 'c')?.status;

test('nothing is run by default', async () => {
  await start();
  register('db1', FAILING);
  await server.clock.elapse(3_000);
  expect(statusOf('db1')).toBe('passing');
});

test('only nodes with the metadata and without an agent are checked', async () => {
  await start(ENABLED);
  register('external', FAILING);
  register('unmarked', FAILING, {});
  register('agent', FAILING);
  server.state.apply({
    type: 'register',
    node: aNode({ node: 'agent' }),
    skipNodeUpdate: true,
    checks: [serf('agent')],
  });
  await server.clock.elapse(3_000);
  expect(['external', 'unmarked', 'agent'].map(statusOf)).toEqual(['critical', 'passing', 'passing']);
});

test('a node that loses its metadata is checked no longer', async () => {
  await start({ ...ENABLED, nodeMeta: { owner: 'dba' } });
  register('db1', FAILING, { owner: 'dba' });
  await server.clock.elapse(3_000);
  expect(statusOf('db1')).toBe('critical');
  register('db1', FAILING, EXTERNAL);
  await server.clock.elapse(3_000);
  expect(statusOf('db1')).toBe('passing');
});

test('the default interval is 30 seconds, and an unchanged result is not written again', async () => {
  await start(ENABLED);
  register('db1', { TCP: 'nowhere' });
  await server.clock.elapse(31_000);
  const row = server.state.view.tables.checks.get('db1', 'c');
  expect(row).toMatchObject({ status: 'critical', output: 'dial tcp: address nowhere: missing port in address' });
  await server.clock.elapse(600_000);
  expect(server.state.view.tables.checks.get('db1', 'c')).toBe(row);
});

test.each<JsonObject>([{ ScriptArgs: ['false'] }, { DockerContainerID: 'c', ScriptArgs: ['false'], ...FAILING }])(
  '%j is never run, and the log says so once',
  async (definition) => {
    await start(ENABLED);
    register('db1', { ...definition, Interval: '1s' });
    await server.clock.elapse(3_000);
    register('db1', { ...definition, Interval: '2s' });
    await server.clock.elapse(3_000);
    expect(statusOf('db1')).toBe('passing');
    expect(server.logger.records.filter(({ message }) => message.includes('is not run'))).toHaveLength(1);
  },
);

test('an instance is removed after its start period and its time as critical, but not for a refused address', async () => {
  await start(ENABLED);
  const times = { StartPeriod: '10s', DeregisterCriticalServiceAfter: '20s' };
  register('dead', { ...FAILING, ...times });
  register('refused', { ...REFUSED, ...times });
  await server.clock.elapse(9_000);
  expect(statusOf('dead')).toBe('passing');
  await server.clock.elapse(20_000);
  expect(statusOf('dead')).toBe('critical');
  await server.clock.elapse(5_000);
  const { services } = server.state.view.tables;
  expect(services.named('db').map(({ node }) => node)).toEqual(['refused']);
});

test('the results of many hourly checks reach the catalog within seconds, also after their writes have failed', async () => {
  await start(ENABLED);
  const nodes = Array.from({ length: 200 }, (_, at) => `db${at}`);
  for (const node of nodes) register(node, { ...FAILING, Interval: '1h' });
  const slowly = async (...request) => {
    await new Promise((resolve) => server.clock.setTimer(1_000, resolve));
    return server.clock.monotonicMs() < 3_000 ? { kind: 'noLeader' } : propose(...request);
  };
  const propose = server.state.propose.bind(server.state);
  server.state.propose = slowly;
  await server.clock.elapse(10_000);
  expect(new Set(nodes.map(statusOf))).toEqual(new Set(['critical']));
  expect(server.logger.records.find(({ message }) => message === 'Check is now critical').fields).toMatchObject({
    check: 'c',
    reason: expect.stringContaining('missing port'),
  });
});

test('an edit keeps the count of failures, and a result that a registration has overwritten returns', async () => {
  await start(ENABLED);
  const definition = { ...FAILING, Interval: '10s', FailuresBeforeCritical: 3 };
  register('db1', definition);
  await server.clock.elapse(15_000);
  register('db1', { ...definition, DeregisterCriticalServiceAfter: '1h' });
  await server.clock.elapse(5_000);
  expect(statusOf('db1')).toBe('passing');
  await server.clock.elapse(3_000);
  expect(statusOf('db1')).toBe('critical');
  register('db1', { ...definition, DeregisterCriticalServiceAfter: '1h' });
  await server.clock.elapse(100);
  expect(statusOf('db1')).toBe('critical');
});

test.each([
  ['the same definition', {}],
  ['a new threshold', { SuccessBeforePassing: 2 }],
])('a check that is removed and at once registered with %s begins again', async (_, edit) => {
  await start(ENABLED);
  const definition = { ...FAILING, Interval: '1h', DeregisterCriticalServiceAfter: '1h' };
  register('db1', definition);
  await server.clock.elapse(600_000);
  server.state.apply({ type: 'deregister', node: 'db1', serviceId: '', checkId: '' });
  register('db1', { ...definition, ...edit });
  await server.clock.elapse(500);
  expect(statusOf('db1')).toBe('passing');
  await server.clock.elapse(4_500);
  expect(statusOf('db1')).toBe('critical');
});
