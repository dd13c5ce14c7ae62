import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { NAMESPACE, serviceDefinitionIn, TENANCY } from '@tribune/model';
import { encodeCommand } from '@tribune/state-store';
import { inPartition, qualify, readable, tenant } from '@tribune/tenancy';
import { RunnerFixture, service } from './testing/runner-fixture';

const team = tenant('', 'team');
const WEB = { name: 'web', port: 80, check: { ttl: '1h' } };
const ORIGIN = { node: 'n1', address: '', message: '' };

let agent: RunnerFixture;
afterEach(() => agent.stop());

const enable = () => agent.state.propose(encodeCommand({ type: 'entry-set', ...TENANCY, value: '{}' }), '', ORIGIN);

async function register(of, json) {
  await agent.runner.registerService(serviceDefinitionIn(of, service(json)), { replaceExistingChecks: false });
  await agent.clock.elapse(0);
}

test('services with one ID in two namespaces have their own sidecars, checks and maintenance, also after a restart', async () => {
  const dataDir = await mkdtemp(join(tmpdir(), 'agent-'));
  agent = await new RunnerFixture({ dataDir }).start();
  await register(tenant(), WEB);
  await register(team, { ...WEB, connect: { sidecar_service: { check: { name: 'a', aliasService: 'web' } } } });
  await agent.runner.updateTtl(qualify(team, 'service:web'), 'passing', 'fine');
  await agent.runner.serviceMaintenance(qualify(team, 'web'), true, 'why');
  await agent.stop();

  agent = await new RunnerFixture({ dataDir }).start();
  await enable();
  await agent.runner.syncNow();
  expect(agent.catalogChecks().map(readable)).toEqual([
    'team/_service_maintenance:web critical',
    'team/service:web passing fine',
    'team/service:web-sidecar-proxy critical Aliased check "Service Maintenance Mode" failing:',
    'service:web critical',
  ]);
  const [proxy] = agent.state.view.tables.services.connectFor(qualify(team, 'web'));
  expect(proxy.proxy).toMatchObject({ DestinationServiceName: 'web', DestinationServiceID: 'web' });
  await agent.runner.deregisterService(qualify(team, 'web'));
  await agent.runner.syncNow();
  expect(agent.catalogServices()).toEqual(['web']);
  await agent.runner.stop();
  await rm(dataDir, { recursive: true });
});

test('a service in a namespace waits for the switch', async () => {
  agent = await new RunnerFixture().start();
  await register(team, WEB);
  expect(agent.catalogServices()).toEqual([]);
  await enable();
  await agent.clock.elapse(1_000);
  expect(agent.catalogServices()).toEqual([qualify(team, 'web')]);
});

test('a service in a missing namespace is logged once, delays no other, and arrives when the namespace exists', async () => {
  agent = await new RunnerFixture().start();
  await enable();
  const propose = agent.state.propose.bind(agent.state);
  const refusal = { kind: 'refused', reason: 'Namespace "team" does not exist', retryable: false } as const;
  const refusing = jest
    .spyOn(agent.state, 'propose')
    .mockImplementation(async (command, ...rest) =>
      Buffer.from(command).includes('team') ? refusal : propose(command, ...rest),
    );
  await register(team, WEB);
  await agent.clock.elapse(60_000);
  await register(tenant(), WEB);
  await agent.runner.updateTtl('service:web', 'passing', '');
  await agent.clock.elapse(0);
  expect(agent.catalogChecks()).toEqual(['service:web passing']);
  expect(agent.logger.records.filter(({ level }) => level === 'warn')).toMatchObject([
    { message: 'Service registration postponed', fields: { service: 'team/web', reason: refusal.reason } },
  ]);
  refusing.mockRestore();
  await agent.clock.elapse(20_000);
  expect(agent.catalogServices()).toEqual([qualify(team, 'web'), 'web']);
});

test('an agent in a partition registers its node there', async () => {
  agent = await new RunnerFixture({ partition: 'eu' }).start();
  await enable();
  await register(tenant('eu'), WEB);
  await agent.runner.nodeMaintenance(true, '');
  await agent.runner.syncNow();
  const { nodes, checks } = agent.state.view.tables;
  expect([...nodes.rows()].map(({ node }) => node)).toEqual([inPartition('eu', 'n1')]);
  expect([...checks.rows()].map(({ checkId }) => readable(checkId))).toEqual([
    'eu/default/service:web',
    '_node_maintenance',
  ]);
});

describe('the registrations of a namespace', () => {
  const create = (ID: string) =>
    agent.state.apply({ type: 'entry-set', kind: NAMESPACE, name: 'team', value: JSON.stringify({ ID }) });
  const registered = async () => (await agent.runner.services()).map(({ service }) => readable(service.id));
  const startWith = async (ID: string, dataDir: string): Promise<void> => {
    agent = new RunnerFixture({ dataDir });
    await enable();
    create(ID);
    await agent.start();
  };

  test('outlast its deletion, and end when another namespace takes its name', async () => {
    agent = await new RunnerFixture({ services: [serviceDefinitionIn(team, service({ name: 'file' }))] }).start();
    await enable();
    create('first');
    await register(team, WEB);
    await register(tenant(), WEB);
    agent.state.apply({ type: 'entry-delete', kind: NAMESPACE, name: 'team' });
    create('first');
    expect(await registered()).toEqual(['team/file', 'team/web', 'web']);
    create('second');
    await register(team, { name: 'new' });
    expect(await registered()).toEqual(['team/file', 'web', 'team/new']);
    expect(await agent.localChecks()).toEqual(['service:web critical']);
  });

  test('that stay reach the catalog of the new namespace at once', async () => {
    agent = await new RunnerFixture({ services: [serviceDefinitionIn(team, service({ name: 'file' }))] }).start();
    await enable();
    create('first');
    await register(team, WEB);
    await agent.runner.syncNow();
    agent.state.apply({ type: 'deregister', node: 'n1', serviceId: qualify(team, 'file'), checkId: '' });
    expect(agent.catalogServices().map(readable)).toEqual(['team/web']);
    create('second');
    await registered();
    await agent.clock.elapse(100);
    expect(agent.catalogServices().map(readable)).toEqual(['team/file']);
  });

  test.each([
    ['first', ['team/late', 'team/web']],
    ['second', ['team/late']],
  ])('that no server has confirmed outlast a restart, while the ID becomes %s', async (id, expected) => {
    const dataDir = await mkdtemp(join(tmpdir(), 'agent-'));
    await startWith('first', dataDir);
    await register(team, WEB);
    jest.spyOn(agent.state, 'readFence').mockReturnValue({ kind: 'noLeader' });
    await register(team, { name: 'late' });
    await agent.stop();
    await startWith(id, dataDir);
    expect((await registered()).sort()).toEqual(expected);
    create('third');
    expect(await registered()).toEqual([]);
    await agent.runner.stop();
    await rm(dataDir, { recursive: true });
  });

  test.each([
    ['first', ['team/web']],
    ['second', []],
  ])('of an agent that was down, while the ID became %s', async (id, expected) => {
    const dataDir = await mkdtemp(join(tmpdir(), 'agent-'));
    await startWith('first', dataDir);
    await register(team, WEB);
    await agent.stop();
    await startWith(id, dataDir);
    expect(await registered()).toEqual(expected);
    await agent.runner.syncNow();
    expect(agent.catalogServices().map(readable)).toEqual(expected);
    await agent.runner.stop();
    await rm(dataDir, { recursive: true });
  });
});
