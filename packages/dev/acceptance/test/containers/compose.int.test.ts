import { eventually, type HttpClient } from '@tribune/testkit';
import { ComposeProject } from '../../src/containers/compose-project';
import { Container } from '../../src/containers/container';
import { SECURE_CLUSTER, startSecureCluster } from '../../src/containers/secure-cluster';

describe('deploy/compose/secure-cluster.yaml', () => {
  const project = new ComposeProject(SECURE_CLUSTER);
  let http: HttpClient;

  beforeAll(async () => {
    await startSecureCluster(project);
    http = await (await project.container('client')).http();
  });
  afterAll(async () => {
    http?.close();
    await project.down();
  });

  it('is a cluster of three voters and a client agent', async () => {
    await eventually('three voters', async () => {
      const { Servers } = await http.json<{ Servers: { Voter: boolean }[] }>('/v1/operator/raft/configuration');
      return Servers.filter(({ Voter }) => Voter).length === 3;
    });
    expect(await http.json<object[]>('/v1/agent/members')).toHaveLength(4);
  });

  it('finds the web service while it answers its check', async () => {
    const client = await project.container('client');
    await client.exec('tribune', 'services', 'register', '/services/web.hcl');
    const resolver = await client.resolver();
    const addresses = () => resolver.resolve4('web.service.consul').catch(({ code }) => code as string);
    await eventually('an address', async () => Array.isArray(await addresses()));
    await project.compose('stop', '--timeout', '1', 'web');
    await eventually('no address', async () => (await addresses()) === 'ENOTFOUND');
  });

  it('saves a snapshot and restores it', async () => {
    const client = await project.container('client');
    const path = '/tribune/data/backup.snap';
    expect(await client.exec('tribune', 'snapshot', 'save', path)).toMatch(/^Saved and verified snapshot/);
    expect(await client.exec('tribune', 'snapshot', 'restore', path)).toMatch(/\nRestored snapshot$/);
  });

  it('continues with two servers', async () => {
    await project.compose('kill', 'server-1');
    await http.serves();
    expect(await http.put('/v1/kv/a', 'b')).toBe('true');
  });
});

describe('a compose file for Consul', () => {
  const path = 'packages/dev/acceptance/test/containers/consul.yaml';
  const project = new ComposeProject([path], { images: { 'hashicorp/consul:1.22': 'tribune/agent' } });
  beforeAll(() => project.up());
  afterAll(() => project.down());

  it('works after the name of the image has been changed', async () => {
    expect(await (await project.container('setup')).ended()).toBe(0);
    const server = await project.container('consul-1');
    expect(await server.exec('consul', 'kv', 'get', 'greeting')).toBe('hello');
    expect((await server.exec('consul', 'operator', 'raft', 'list-peers')).match(/ true /g)).toHaveLength(3);
    const client = await project.container('client');
    await eventually('the service of the client', async () =>
      (await client.exec('consul', 'catalog', 'services')).includes('web'),
    );
  });

  it.each([
    ['leaves', true, 'left'],
    ['stays', false, 'failed'],
  ])('an agent %s on SIGTERM when leave_on_terminate is %s', async (name, leaves, status) => {
    const environment = { CONSUL_LOCAL_CONFIG: JSON.stringify({ leave_on_terminate: leaves }) };
    const options = ['--network', project.network, '--hostname', name];
    const agent = await Container.run('tribune/agent', {
      command: ['agent', '-datacenter=east', '-retry-join=consul-1'],
      environment,
      options,
    });
    const server = await project.container('consul-2');
    const isListed = async (as: string): Promise<boolean> =>
      (await server.exec('tribune', 'members', `-status=${as}`)).includes(name);
    await eventually(`${name} is a member`, () => isListed('alive'));
    await agent.signal('SIGTERM');
    expect(await agent.ended()).toBe(0);
    await eventually(`${name}: ${status}`, () => isListed(status));
    await agent.remove();
  });
});

describe("the previous release's cluster.yaml", () => {
  const project = new ComposeProject([`${process.env.TRIBUNE_RELEASED_COMPONENTS}/deploy/compose/cluster.yaml`]);
  afterAll(() => project.down());

  it('works with these images, and keeps its mode', async () => {
    await project.up('--wait', 'server-1', 'server-2', 'server-3', 'client');
    const client = await project.container('client');
    expect(await client.exec('tribune', 'kv', 'put', 'color', 'blue')).toContain('Success');
  });
});

describe('deploy/compose/pieces.yaml', () => {
  const project = new ComposeProject(['deploy/compose/pieces.yaml']);
  afterAll(() => project.down());

  it('lets a component wait for its owner, and logs that', async () => {
    await project.up('catalog-api');
    const api = await project.container('catalog-api');
    await eventually('the wait', async () =>
      (await api.output()).includes('waiting for the owner: address=raft-core:8309'),
    );
    expect((await api.state()).Health?.Status).not.toBe('healthy');
    await project.up();
    for (const service of ['gossip', 'raft-core', 'health-runner', 'catalog-api', 'dns-gateway-1', 'dns-gateway-2'])
      await (await project.container(service)).healthy();
  });

  it('registers by HTTP and answers at both DNS gateways', async () => {
    const http = await (await project.container('catalog-api')).http();
    await http.put('/v1/agent/service/register', { Name: 'web', Address: '10.1.2.3', Port: 8080 });
    http.close();
    for (const service of ['dns-gateway-1', 'dns-gateway-2']) {
      const resolver = await (await project.container(service)).resolver();
      expect(await eventually(service, () => resolver.resolve4('web.service.consul'))).toEqual(['10.1.2.3']);
    }
  });

  it('continues after a service was recreated with another address', async () => {
    await project.compose('rm', '--force', '--stop', 'raft-core', 'catalog-api');
    await project.up('catalog-api', 'raft-core');
    const http = await (await project.container('catalog-api')).http();
    await http.serves();
    expect(await http.put('/v1/kv/a', 'b')).toBe('true');
    http.close();
    const resolver = await (await project.container('dns-gateway-1')).resolver();
    expect(await eventually('an answer', () => resolver.resolve4('web.service.consul'))).toEqual(['10.1.2.3']);
  });
});
