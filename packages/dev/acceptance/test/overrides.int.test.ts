import { AgentProcess, Child, eventually, TRIBUNE } from '@tribune/testkit';

interface Health {
  readonly Service: { readonly ID: string; readonly Weights: { readonly Passing: number } };
}

/** With ports of their own: DNS names an address and a port only once. */
const WEB = [1, 2].map((n) => ({
  ID: `web-${n}`,
  Name: 'web',
  Port: 9000 + n,
  Check: { TTL: '24h', Status: 'passing' },
}));

/** Service instances of a client agent, changed and removed at the server. */
describe('a server decides about the services of a client agent', () => {
  let server: AgentProcess;
  let client: AgentProcess;

  beforeAll(async () => {
    server = await AgentProcess.create('server', { server: true, bootstrap: true });
    const service = { name: 'file', port: 81 };
    const join = { retry_join: [`127.0.0.1:${server.ports.serf_lan}`], retry_interval: '1s' };
    client = await AgentProcess.create('client', { ...join, service, leave_on_terminate: false });
    await Promise.all([server.start().ready(), client.start().ready()]);
    for (const one of WEB) await client.http.put('/v1/agent/service/register', one);
    await healthy('web', ['web-1', 'web-2']);
  });
  // A removal lasts only on a node whose serfHealth check shows that it has an agent.
  beforeEach(() => client.registered());
  afterAll(() => Promise.all([server, client].map((agent) => agent.dispose())));

  /** Waits until healthy answers of HTTP at both agents, and of DNS, have exactly these instances. */
  async function healthy(service: string, ids: readonly string[]): Promise<void> {
    const hasThem = (rows: readonly Health[]): boolean => rows.map(({ Service }) => Service.ID).join() === ids.join();
    for (const { http } of [server, client]) await http.until(`/v1/health/service/${service}?passing`, hasThem);
    expect((await weights(service)).length).toBe(ids.length);
  }

  async function weights(service: string): Promise<readonly number[]> {
    const records = await server.dns.resolveSrv(`${service}.service.consul`).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOTFOUND' || error.code === 'ENODATA') return [];
      throw error;
    });
    return records.map(({ weight }) => weight).sort((a, b) => a - b);
  }

  async function tribune(words: string): Promise<string> {
    const environment = { TRIBUNE_HTTP_ADDR: `127.0.0.1:${server.ports.http}` };
    const command = new Child(words, [TRIBUNE, ...words.split(' ')], environment);
    const { code } = await command.ended;
    if (code !== 0) throw new Error(command.output);
    return command.output;
  }

  /** Makes the agent compare everything with the catalog now. */
  const sync = (): Promise<unknown> => client.http.put('/v1/agent/reload');
  const localChecks = async (): Promise<string[]> =>
    Object.keys(await client.http.json<Record<string, unknown>>('/v1/agent/checks')).sort();

  it('drains an instance: its agent adopts that, and keeps it over a restart', async () => {
    expect(await tribune('catalog drain -enable -node=client -service=web-1')).toContain('Success!');
    await healthy('web', ['web-2']);
    await eventually('the agent has adopted it', async () => (await localChecks()).includes('_service_drain:web-1'));
    await sync();
    await healthy('web', ['web-2']);
    await client.kill();
    await client.start().ready();
    await eventually('the agent has it again', async () => (await localChecks()).includes('_service_drain:web-1'));
    await sync();
    await healthy('web', ['web-2']);
    await tribune('catalog drain -disable -node=client -service=web-1');
    await healthy('web', ['web-1', 'web-2']);
  });

  it('sets a weight, which DNS has at once and the agent does not undo', async () => {
    await tribune('catalog weight -node=client -service=web-1 7');
    expect(await weights('web')).toEqual([1, 7]);
    await sync();
    expect(await weights('web')).toEqual([1, 7]);
    await tribune('catalog weight -node=client -service=web-1 -reset');
    expect(await weights('web')).toEqual([1, 1]);
  });

  it('removes instances while their agent is stopped: those in its configuration or removed as in Consul return', async () => {
    await client.kill();
    // The node fails, so its return is a recovery however long the restart takes.
    await server.http.until<Health[]>('/v1/health/service/web?passing', ({ length }) => length === 0);
    await tribune('catalog remove -node=client -service=web-1');
    await tribune('catalog remove -node=client -service=file');
    const inTransaction = { Verb: 'delete', Node: 'client', Service: { ID: 'web-2', Service: 'web' } };
    await server.http.put('/v1/txn', [{ Service: inTransaction }]);
    await client.start().ready();
    await healthy('file', ['file']);
    await sync();
    await healthy('web', ['web-2']);
    // An orchestrator registers what the agent does not list.
    const listed = async () => Object.keys(await client.http.json<object>('/v1/agent/services'));
    expect((await listed()).filter((id) => id.startsWith('web'))).toEqual(['web-2']);
    for (const one of WEB) await client.http.put('/v1/agent/service/register', one);
    await healthy('web', ['web-1', 'web-2']);
    await eventually('the agent lists it again', async () => (await listed()).includes('web-1'));
  });

  it('removes the node of a running agent until that starts again', async () => {
    await tribune('catalog remove -node=client');
    await sync();
    expect(await server.http.json('/v1/catalog/node/client')).toBeNull();
    await client.kill();
    await client.start().ready();
    await healthy('web', ['web-1', 'web-2']);
  });
});
