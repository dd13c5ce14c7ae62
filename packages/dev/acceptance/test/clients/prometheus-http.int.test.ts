import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { connect, createServer as createTcpServer, type AddressInfo, type Server } from 'node:net';
import { join } from 'node:path';
import { AgentProcess, eventually, freePort, HttpClient, ROOT } from '@tribune/testkit';
import { describeClient, RunningClient } from '../../src/client-program';
import { blockAfter } from './token-users/token-user';

const SERVICES = 2_000;
const MANAGEMENT = '11111111-2222-3333-4444-555555555555';
const GUIDE = readFileSync(join(ROOT, 'docs/guides/monitor.md'), 'utf8');

/** The block of the guide that has this text. */
const blockWith = (text: string): string =>
  Array.from(GUIDE.matchAll(/```\w+\n(.*?)```/gs), ([, block]) => block!).find((block) => block.includes(text))!;

async function portOf(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}

describeClient(`Prometheus with ${SERVICES} services, configured as in the guide`, ['prometheus'], () => {
  let server: AgentProcess;
  let agent: AgentProcess;
  let prometheus: RunningClient;
  let api: HttpClient;
  let connections = 0;
  let Port: number;
  /** It stands for the metrics endpoints of all services. */
  const application = createServer((_request, response) => response.end('orders_total 1\n'));
  /** Counts Prometheus' connections to the agent. */
  const relay = createTcpServer((socket) => {
    connections++;
    const upstream = connect(agent.ports.http, '127.0.0.1');
    for (const end of [socket, upstream]) end.on('error', () => undefined);
    socket.pipe(upstream).pipe(socket);
  });

  async function put(path: string, body: object): Promise<string> {
    const { status, text } = await server.http.send('PUT', path, JSON.stringify(body), {
      'X-Consul-Token': MANAGEMENT,
    });
    if (status !== 200) throw new Error(`${path}: ${status} ${text}`);
    return text;
  }

  const register = (at: number, Status = 'passing'): Promise<string> =>
    put('/v1/catalog/register', {
      ...{ Node: `node-${at % 100}`, Address: '127.0.0.1', NodeMeta: { 'rack-id': 'r1' } },
      Service: { Service: `service-${at}`, Port, Tags: ['prometheus'] },
      Check: { Name: `check-${at}`, ServiceID: `service-${at}`, Status },
    });

  async function startAgents(): Promise<void> {
    const acl = { enabled: true, default_policy: 'deny', tokens: { agent: MANAGEMENT } };
    const tokens = { ...acl.tokens, initial_management: MANAGEMENT };
    server = await AgentProcess.create('server', { server: true, bootstrap: true, acl: { ...acl, tokens } });
    agent = await AgentProcess.create('agent', { acl, retry_join: [`127.0.0.1:${server.ports.serf_lan}`] });
    await server.start().ready();
    await agent.start().ready();
  }

  async function startPrometheus(): Promise<void> {
    const { folder } = agent;
    const Rules = blockAfter('policies', '## Prometheus');
    await server.accepts(MANAGEMENT);
    await put('/v1/acl/policy', { Name: 'prometheus', Rules });
    const token = JSON.parse(await put('/v1/acl/token', { Policies: [{ Name: 'prometheus' }] })) as {
      SecretID: string;
    };
    writeFileSync(join(folder, 'tribune.token'), token.SecretID);
    writeFileSync(join(folder, 'services.yaml'), blockWith('ServiceDown').replace(/for: \w+/g, 'for: 0s'));
    const configuration = blockWith('http_sd_configs')
      .replaceAll('127.0.0.1:8500', `127.0.0.1:${await portOf(relay)}`)
      .replaceAll('/etc/prometheus', folder)
      .replace(/refresh_interval: \w+/, 'refresh_interval: 2s');
    writeFileSync(
      join(folder, 'prometheus.yml'),
      `global: { scrape_interval: 5s, evaluation_interval: 1s }\n${configuration}`,
    );
    const port = await freePort();
    const flags = [`--config.file=${folder}/prometheus.yml`, `--storage.tsdb.path=${folder}/tsdb`];
    prometheus = new RunningClient('prometheus', [...flags, `--web.listen-address=127.0.0.1:${port}`]);
    api = new HttpClient(port);
  }

  const shows = (query: string, wanted: number): Promise<unknown> =>
    eventually(`${query} is ${wanted}`, async () => {
      const { data } = await api.json<any>(`/api/v1/query?query=${encodeURIComponent(query)}`);
      return Number(data.result[0]?.value[1] ?? 0) === wanted;
    });

  beforeAll(async () => {
    Port = await portOf(application);
    await startAgents();
    await startPrometheus();
    for (let from = 0; from < SERVICES; from += 50)
      await Promise.all(Array.from({ length: 50 }, (_, at) => register(from + at)));
  });
  afterAll(async () => {
    api?.close();
    await prometheus?.stop();
    await Promise.all([agent.dispose(), server.dispose()]);
    for (const listener of [application, relay]) listener.close();
  });

  test('scrapes every service, and has the health of each', async () => {
    await shows('count(count by (job) (orders_total))', SERVICES);
    await shows('sum(tribune_service_instances{service=~"service-.*",status="passing"})', SERVICES);
  });

  test('alerts when a service fails, and drops one that is deregistered', async () => {
    await register(7, 'critical');
    await put('/v1/catalog/deregister', { Node: 'node-8', ServiceID: 'service-8' });
    await shows('ALERTS{alertname="ServiceDown",alertstate="firing",service="service-7"}', 1);
    await shows('tribune_service_failing_check{check="check-7",node="node-7"}', 1);
    await shows('up{job="service-8"}', 0);
  });

  test('needs one connection for discovery, and one for the health metrics', () => {
    expect(connections).toBe(2);
  });
});
