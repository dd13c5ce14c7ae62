import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { AgentProcess, eventually } from '@tribune/testkit';

interface Execution {
  readonly Datacenter: string;
  readonly Failovers: number;
  readonly Nodes: readonly { readonly Node: { readonly Node: string } }[];
}

/** A server in each of two datacenters, and a client agent in the first. */
describe('when a service fails in one datacenter', () => {
  let near: AgentProcess;
  let far: AgentProcess;
  let client: AgentProcess;
  let web: Server;
  let isUp = true;

  const execute = (agent: AgentProcess): Promise<Execution> => agent.http.json('/v1/query/web/execute');
  const addresses = ({ dns }: AgentProcess, name: string): Promise<readonly string[]> => dns.resolve4(name);

  async function failNearInstance(): Promise<void> {
    isUp = false;
    await near.http.until<{ Status: string }[]>('/v1/health/checks/web', ([check]) => check?.Status === 'critical');
  }

  beforeAll(async () => {
    web = createServer((_, response) => void response.writeHead(isUp ? 200 : 503).end());
    await once(web.listen(0, '127.0.0.1'), 'listening');
    const { port } = web.address() as AddressInfo;
    const checks = [{ name: 'up', http: `http://127.0.0.1:${port}/`, interval: '1s' }];
    const services = { near: { name: 'web', address: '10.1.0.1', checks }, far: { name: 'web', address: '10.2.0.1' } };
    near = await AgentProcess.create('near', { server: true, bootstrap: true, service: services.near });
    far = await AgentProcess.create('far', { server: true, bootstrap: true, datacenter: 'dc2', service: services.far });
    client = await AgentProcess.create('client', { retry_join: [`127.0.0.1:${near.ports.serf_lan}`] });
    await Promise.all([near, far, client].map((agent) => agent.start().ready()));
    await near.http.put(`/v1/agent/join/127.0.0.1:${far.ports.serf_wan}?wan=1`);
    const query = { Name: 'web', Service: { Service: 'web', Failover: { NearestN: 1 } } };
    expect((await near.http.send('POST', '/v1/query', JSON.stringify(query))).status).toBe(200);
    await near.http.until<object[]>('/v1/catalog/service/web?dc=dc2', ({ length }) => length > 0);
  });
  beforeEach(async () => {
    isUp = true;
    await eventually('the near one is healthy', async () => (await execute(near)).Nodes[0]?.Node.Node === 'near');
  });
  afterAll(async () => {
    web.close();
    await Promise.all([near, far, client].map((agent) => agent.dispose()));
  });

  test.each(['server', 'client'] as const)('a %s of one datacenter resolves the names of the other', async (kind) => {
    const agent = kind === 'server' ? near : client;
    await eventually(
      'the datacenter',
      async () => (await addresses(agent, 'web.service.dc2.consul'))[0] === '10.2.0.1',
    );
    expect(await addresses(agent, 'far.node.dc2.consul')).toEqual(['127.0.0.1']);
    await expect(addresses(agent, 'web.service.dc3.consul')).rejects.toMatchObject({ code: 'ENOTFOUND' });
    expect(await agent.http.json('/v1/catalog/datacenters')).toEqual(['dc1', 'dc2']);
  });

  test('the prepared query finds the instances of the other, over HTTP and DNS', async () => {
    expect(await addresses(near, 'web.query.consul')).toEqual(['10.1.0.1']);
    await failNearInstance();
    for (const agent of [near, client]) {
      // A query passes over a datacenter that is slow to answer.
      const execution = await eventually('instances elsewhere', async () => {
        const found = await execute(agent);
        return found.Failovers > 0 && found.Nodes.length > 0 && found;
      });
      expect(execution).toMatchObject({
        Datacenter: 'dc2',
        Failovers: 1,
        Nodes: [{ Node: { Node: 'far' } }],
      });
      await eventually('DNS', async () => (await addresses(agent, 'web.query.consul'))[0] === '10.2.0.1');
    }
  });

  test('a datacenter that accepts connections and never answers delays only what is asked of it', async () => {
    await failNearInstance();
    far.process.signal('SIGSTOP');
    const unknown = await near.http.send('GET', '/v1/query/web/execute');
    expect([unknown.status, unknown.text]).toEqual([500, expect.stringContaining('"dc2" could not be asked')]);
    await expect(addresses(near, 'web.query.consul')).rejects.toMatchObject({ code: 'ESERVFAIL' });
    await eventually('SERVFAIL', () =>
      addresses(near, 'web.service.dc2.consul').then(
        () => false,
        ({ code }: NodeJS.ErrnoException) => code === 'ESERVFAIL',
      ),
    );
    expect(await addresses(near, 'consul.service.consul')).toEqual(['127.0.0.1']);
    far.process.signal('SIGCONT');
    await eventually('it is back', async () => (await addresses(near, 'web.service.dc2.consul'))[0] === '10.2.0.1');
    await eventually('for queries, too', async () => (await execute(near)).Datacenter === 'dc2');
  });
});
