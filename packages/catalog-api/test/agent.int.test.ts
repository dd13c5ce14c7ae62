import { TELEMETRY_DEFAULTS } from '@tribune/telemetry';
import { AgentFixture } from './harness/agent-fixture';

let agent: AgentFixture;
afterEach(() => agent.stop());

const url = (path: string): string => `http://127.0.0.1:${agent.port}${path}`;
const get = async (path: string): Promise<Record<string, never>> => (await fetch(url(path))).json() as never;
async function put(path: string, body?: object): Promise<Response> {
  const response = await fetch(url(path), { method: 'PUT', ...(body ? { body: JSON.stringify(body) } : {}) });
  await response.arrayBuffer();
  return response;
}

describe('hash-based blocking query of a service', () => {
  const register = (port: number): Promise<Response> => put('/v1/agent/service/register', { Name: 'web', Port: port });
  beforeEach(async () => {
    agent = await AgentFixture.start();
    await register(1);
  });

  test('returns when the content changes', async () => {
    const first = await fetch(url('/v1/agent/service/web'));
    const hash = first.headers.get('x-consul-contenthash');
    expect((await first.json()) as object).toMatchObject({ Port: 1, ContentHash: hash });
    const next = fetch(url(`/v1/agent/service/web?hash=${hash}&wait=60s`));
    // An unrelated change wakes the query, which continues to wait.
    await put('/v1/agent/service/register', { Name: 'other' });
    await register(2);
    expect((await (await next).json()) as object).toMatchObject({ Port: 2 });
  });

  test('returns when the wait time expires', async () => {
    const hash = (await get('/v1/agent/service/web')).ContentHash;
    expect(await get(`/v1/agent/service/web?hash=${hash}&wait=20ms`)).toMatchObject({ Port: 1, ContentHash: hash });
  });

  test('returns when the service is deregistered', async () => {
    const hash = (await get('/v1/agent/service/web')).ContentHash;
    const next = fetch(url(`/v1/agent/service/web?hash=${hash}&wait=60s`));
    await put('/v1/agent/service/deregister/web');
    expect((await next).status).toBe(404);
  });
});

test('of registrations with only-new and the same ID, one succeeds', async () => {
  agent = await AgentFixture.start();
  const register = (ID, Port) => put('/v1/agent/service/register?only-new', { Name: 'web', ID, Port });
  const answers = await Promise.all([register('web', 1), register('web', 2), register('WEB', 3)]);
  const statuses = answers.map(({ status }) => status);
  expect(statuses.filter((status) => status !== 200)).toEqual([409, 409]);
  expect(Object.values(await get('/v1/agent/services'))).toMatchObject([{ Port: statuses.indexOf(200) + 1 }]);
});

describe('a proxy with central configuration', () => {
  const path = '/v1/agent/service/web-sidecar-proxy';
  const setProtocol = (Protocol: string): Promise<Response> =>
    put('/v1/config', { Kind: 'service-defaults', Name: 'web', Protocol });
  const startWith = async (centralServiceConfig: boolean): Promise<void> => {
    agent = await AgentFixture.start({ centralServiceConfig });
    await put('/v1/agent/service/register', { Name: 'web', Port: 1, Connect: { SidecarService: {} } });
    await setProtocol('http');
  };

  test('a changed entry changes the hash and wakes the query', async () => {
    await startWith(true);
    const { ContentHash: hash, Proxy: proxy } = await get(path);
    expect(proxy).toMatchObject({ Config: { protocol: 'http' } });
    const next = get(`${path}?hash=${hash}&wait=60s`);
    // The same result: the query continues to wait.
    await put('/v1/config', { Kind: 'service-defaults', Name: 'other', Protocol: 'http' });
    await setProtocol('grpc');
    expect(await next).toMatchObject({ Proxy: { Config: { protocol: 'grpc' } } });
    expect((await next).ContentHash).not.toBe(hash);
    expect(await get('/v1/agent/services')).toMatchObject({
      'web-sidecar-proxy': { Proxy: { Config: { protocol: 'grpc' } } },
    });
  });

  test('stays as it was registered when that is switched off', async () => {
    await startWith(false);
    expect((await get(path)).Proxy).not.toHaveProperty('Config');
  });
});

test('registrations are synchronized to the catalog', async () => {
  agent = await AgentFixture.start();
  await put('/v1/agent/service/register', { Name: 'web', Port: 80, Check: { TTL: '1h', Status: 'passing' } });
  await agent.runner.syncNow();
  const [entry] = (await get('/v1/health/service/web?passing')) as unknown as { Service: object; Checks: object[] }[];
  expect(entry!.Service).toMatchObject({ ID: 'web', Port: 80, Meta: null, Tags: [] });
  expect(entry!.Checks).toMatchObject([{ CheckID: 'service:web', Status: 'passing', Type: 'ttl' }]);
});

test('64-bit integers in a proxy configuration stay exact', async () => {
  agent = await AgentFixture.start();
  const body = `{"name":"p","kind":"connect-proxy","port":1,
    "proxy":{"destination_service_name":"x","config":{"flags":3304740253564472344}}}`;
  await fetch(url('/v1/agent/service/register'), { method: 'PUT', body });
  expect(await (await fetch(url('/v1/agent/service/p'))).text()).toContain('"flags": 3304740253564472344');
});

describe('/v1/agent/monitor', () => {
  async function firstLine(query: string, emit: () => void): Promise<string> {
    const abort = new AbortController();
    const response = await fetch(url(`/v1/agent/monitor?${query}`), { signal: abort.signal });
    emit();
    const { value } = await response.body!.getReader().read();
    abort.abort();
    return Buffer.from(value!).toString();
  }
  beforeEach(async () => {
    agent = await AgentFixture.start();
  });

  test('streams lines of the requested level and above', async () => {
    const line = await firstLine('loglevel=WARN', () => {
      agent.logger.child('raft').info('too quiet');
      agent.logger.child('raft').warn('became leader', { term: 2 });
    });
    expect(line).toMatch(/^\S+Z \[WARN\]  raft: became leader: term=2\n$/);
  });

  test('streams JSON with ?logjson', async () => {
    const line = await firstLine('logjson', () => agent.logger.child('raft').info('hello', { term: 2n }));
    expect(JSON.parse(line)).toMatchObject({ '@level': 'info', '@message': 'hello', '@module': 'raft', term: '2' });
  });
});

describe('metrics', () => {
  test('are returned as gauges, counters and samples', async () => {
    agent = await AgentFixture.start();
    await agent.runner.syncNow();
    const metrics = await get('/v1/agent/metrics');
    expect(Object.keys(metrics)).toEqual(['Timestamp', 'Gauges', 'Points', 'Counters', 'Samples']);
    const names = (metrics.Counters as unknown as { Name: string }[]).map(({ Name }) => Name);
    expect(names).toContain('tribune_health_runner_syncs_total');
    expect(metrics.Gauges).toContainEqual({ Name: 'tribune_health_runner_services', Value: 0, Labels: {} });
  });

  test.each([
    ['?format=prometheus', '*/*'],
    ['', 'application/vnd.google.protobuf;encoding=delimited,application/openmetrics-text;q=0.8'],
  ])('are returned in Prometheus format for "%s" and %s, if a retention time is set', async (query, accept) => {
    agent = await AgentFixture.start({ telemetry: { ...TELEMETRY_DEFAULTS, retentionMs: 60_000 } });
    const response = await fetch(url(`/v1/agent/metrics${query}`), { headers: { accept } });
    expect(response.headers.get('content-type')).toMatch(/^text\/plain; version=0\.0\.4/);
    expect(await response.text()).toContain('# TYPE tribune_health_runner_services gauge');
  });
});

test('/v1/agent/host has the members of Consul', async () => {
  agent = await AgentFixture.start();
  const facts = await get('/v1/agent/host');
  expect(facts).toMatchObject({
    Memory: { total: expect.any(Number), available: expect.any(Number) },
    Host: { hostname: expect.any(String), os: process.platform },
    Disk: { path: '/', total: expect.any(Number) },
    Errors: null,
  });
  expect((facts.CPU as unknown as unknown[]).length).toBeGreaterThan(0);
});

test('a failed join returns the error', async () => {
  agent = await AgentFixture.start();
  const response = await fetch(url('/v1/agent/join/10.0.0.9'), { method: 'PUT' });
  expect([response.status, await response.text()]).toEqual([
    500,
    '1 error occurred:\n\t* Failed to join 10.0.0.9: connection refused\n\n',
  ]);
});

test('leave is answered before the agent stops', async () => {
  agent = await AgentFixture.start();
  expect((await put('/v1/agent/leave')).status).toBe(200);
  await get('/v1/agent/services');
  expect(agent.leaveCount).toBe(1);
});

test('an alias check for an unknown node does not affect the agent', async () => {
  agent = await AgentFixture.start();
  const check = { AliasNode: 'nowhere', AliasService: 'x' };
  expect((await put('/v1/agent/service/register', { Name: 'a', Check: check })).status).toBe(200);
  const checks = await get('/v1/agent/checks');
  expect(checks['service:a']).toMatchObject({ Status: 'critical' });
});

test('secrets are redacted in DebugConfig', async () => {
  const secrets = { acl: { tokens: { default_token: 's3cret' } }, encrypt: 's3cret', tls: [{ keyFile: 's3cret' }] };
  agent = await AgentFixture.start({ debugConfig: { ...secrets, retryJoin: ['a'] }, sessionTtlMinNs: 15e9 });
  const self = await (await fetch(url('/v1/agent/self'))).text();
  expect(self).not.toContain('s3cret');
  expect((JSON.parse(self) as { DebugConfig: object }).DebugConfig).toMatchObject({
    SessionTTLMin: '15s',
    NodeName: 'n1',
    encrypt: 'hidden',
    retryJoin: ['a'],
  });
});
