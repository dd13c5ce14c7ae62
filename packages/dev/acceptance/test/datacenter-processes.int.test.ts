import { AgentProcess, eventually } from '@tribune/testkit';

/** Two servers that are told about one another while they run, and a client agent. */
describe('two datacenters whose agents have a process for each service', () => {
  const servers: AgentProcess[] = [];
  let client: AgentProcess;

  beforeAll(async () => {
    for (const datacenter of ['dc1', 'dc2'])
      servers.push(await AgentProcess.create(`server-${datacenter}`, { server: true, bootstrap: true, datacenter }));
    client = await AgentProcess.create('client', { retry_join: [`127.0.0.1:${servers[0]!.ports.serf_lan}`] });
    await Promise.all([...servers, client].map((agent) => agent.start('-layout=processes').ready()));
    await servers[0]!.http.put(`/v1/agent/join/127.0.0.1:${servers[1]!.ports.serf_wan}?wan=1`);
    for (const { name, http } of servers)
      await eventually(`${name} knows both datacenters`, async () => {
        return (await http.json<readonly string[]>('/v1/catalog/datacenters')).length === 2;
      });
  });
  afterAll(async () => {
    const agents = [...servers, client];
    // Their services end with them, but later if they are killed.
    await Promise.all(agents.map((agent) => agent.process.stop('SIGTERM')));
    await Promise.all(agents.map((agent) => agent.dispose()));
  });

  it('read, write and wait for the data of the other', async () => {
    const [near, far] = [client.http, servers[1]!.http];
    expect(await near!.put('/v1/kv/color?dc=dc2', 'blue')).toBe('true');
    expect((await far!.send('GET', '/v1/kv/color?raw')).text).toBe('blue');
    expect((await near!.send('GET', '/v1/kv/color')).status).toBe(404);
    const [{ ModifyIndex: index }] = await near!.json<[{ ModifyIndex: number }]>('/v1/kv/color?dc=dc2');
    const next = near!.send('GET', `/v1/kv/color?raw&dc=dc2&index=${index}&wait=10m`);
    await far!.put('/v1/kv/color', 'green');
    expect((await next).text).toBe('green');
  });

  it('have the history, which only servers keep', async () => {
    await client.http.put('/v1/kv/past', 'blue');
    const { Versions } = await client.http.json<{ Versions: readonly object[] }>('/v1/kv/past?history');
    expect(Versions).toMatchObject([{ Value: Buffer.from('blue').toString('base64') }]);
  });

  it('find services of the other by DNS', async () => {
    const [near, far] = [client, servers[1]!];
    await far!.http.put('/v1/agent/service/register', { Name: 'web', Port: 8080 });
    const records = await eventually('an answer', () => near.dns.resolveSrv('web.service.dc2.consul'));
    expect(records).toMatchObject([{ port: 8080, name: 'server-dc2.node.dc2.consul' }]);
    await expect(near.dns.resolveSrv('web.service.consul')).rejects.toMatchObject({ code: 'ENOTFOUND' });
  });
});
