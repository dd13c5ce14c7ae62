import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { AgentProcess, eventually, onLinux, ROOT, TRIBUNE } from '@tribune/testkit';
import { call, plainClient } from '../src/plain-grpc';

interface Leased {
  readonly ID: string;
  readonly Address: string;
}

onLinux('further loopback addresses').describe('a client agent with access control', () => {
  const ROOT = 'b1gs3cret-0000-4000-8000-000000000000';
  const as = (path: string, token = ROOT): string => `${path}${path.includes('?') ? '&' : '?'}token=${token}`;
  let server: AgentProcess;
  let client: AgentProcess;
  let instance: Server;

  beforeAll(async () => {
    instance = createServer(
      (request, response) => void response.writeHead(request.url === '/health' ? 200 : 404).end('up'),
    );
    await new Promise<void>((resolve) => void instance.listen(0, '127.0.0.2', resolve));
    const acl = { enabled: true, default_policy: 'deny', tokens: { initial_management: ROOT, agent: ROOT } };
    server = await AgentProcess.create('s', { server: true, bootstrap: true, acl });
    client = await AgentProcess.create('c', {
      ...{ bind_addr: '127.0.0.2', acl: { ...acl, tokens: { agent: ROOT } } },
      ...{ retry_join: [`127.0.0.1:${server.ports.serf_lan}`], retry_interval: '1s' },
    });
    await server.start().ready();
    await server.accepts(ROOT);
    await client.start().ready();
    await client.registered(ROOT);
  });
  afterAll(async () => {
    await Promise.all([client, server].map((agent) => agent.dispose()));
    instance.close();
  });

  it('registers an instance with its own address, and the servers check it', async () => {
    const { port } = instance.address() as AddressInfo;
    const body = { Name: 'web', Port: port, TTL: '1m', Checks: [{ HTTP: '/health', Interval: '1s' }] };
    expect((await client.http.send('PUT', '/v1/lease/register', JSON.stringify(body))).status).toBe(403);
    const { ID, Address } = JSON.parse(await client.http.put(as('/v1/lease/register'), body)) as Leased;
    expect(Address).toBe('127.0.0.2');
    const passing = as('/v1/health/service/web?passing');
    const isPassing = (rows: unknown): boolean => JSON.stringify(rows).includes(ID);
    await server.http.until(passing, isPassing);
    instance.close();
    instance.closeAllConnections();
    await server.http.until(passing, (rows) => !isPassing(rows));
  });
});

describe('an instance without an agent', () => {
  const web = { ID: 'web-1', Name: 'web', Port: 80, Address: '10.0.0.7', TTL: '10m' };
  let agent: AgentProcess;
  beforeAll(async () => {
    agent = await AgentProcess.create('one', { server: true, bootstrap: true });
    await agent.start().ready();
    await agent.registered();
  });
  beforeEach(() => agent.http.put('/v1/lease/register', web));
  afterAll(() => agent.dispose());

  async function isEverywhere(): Promise<void> {
    const { http, ports } = agent;
    expect(await http.json('/v1/health/service/web?passing')).toMatchObject([{ Service: { ID: 'web-1' } }]);
    expect(await http.json('/v1/catalog/service/web')).toMatchObject([
      { Node: 'leased', ServiceAddress: '10.0.0.7', ServicePort: 80 },
    ]);
    expect(await http.json('/v1/internal/ui/services')).toMatchObject([{}, { Name: 'web', InstanceCount: 1 }]);
    expect(await agent.dns.resolve4('web.service.consul')).toEqual(['10.0.0.7']);
    const catalog = plainClient('tribune/catalog/v1/catalog.proto', 'tribune.catalog.v1.Catalog', ports.grpc);
    const answer = await call(catalog, 'instances', { service: 'web', passingOnly: true });
    expect(answer).toMatchObject({ instances: [{ service: { id: 'web-1' } }] });
    catalog.close();
  }

  it('is in all answers like others, and no agent takes it for its own', async () => {
    await isEverywhere();
    expect(await agent.http.json('/v1/agent/services')).toEqual({});
    // The agent compares the catalog with its services, and the leader compares the nodes with the members.
    await agent.kill();
    await agent.start().ready();
    await isEverywhere();
  });

  it('can be registered as the documentation says', async () => {
    const text = readFileSync(join(ROOT, 'docs/guides/applications.md'), 'utf8');
    const [, script] = /```sh\n(.*?)```/s.exec(text)!;
    const address = `127.0.0.1:${agent.ports.http}`;
    const commands = `tribune() { "${process.execPath}" "${TRIBUNE}" "$@"; }\n${script!.replaceAll('127.0.0.1:8500', address)}`;
    const env = { ...process.env, TRIBUNE_HTTP_ADDR: address };
    const output = execFileSync('sh', ['-e', '-c', commands], { env, encoding: 'utf8', stdio: 'pipe' });
    expect(output).toMatch(/"TTL":"30s".*^web-1 +web .* active$.*^Draining: web-1, removed after 10s$/ms);
  });

  it('is in the history, from its registration to its end', async () => {
    await agent.http.put('/v1/lease/register', { ...web, TTL: '1s' });
    const actions = async (): Promise<string[]> => {
      const { Instances } = await agent.http.json<{ Instances: { Changes: { Action: string; Message: string }[] }[] }>(
        '/v1/health/timeline/service/web',
      );
      return Instances[0]!.Changes.map(({ Action, Message }) => `${Action} ${Message}`.trim());
    };
    await eventually('its end', async () => (await actions()).at(-1) === 'removed lease not renewed');
    expect((await actions())[0]).toBe('registered');
  });
});
