import { once } from 'node:events';
import { Metadata } from '@grpc/grpc-js';
import { AgentProcess, eventually } from '@tribune/testkit';
import { plainClient } from '../src/plain-grpc';

const ROOT = '5e2f1c1e-7a53-4f0b-8c55-0d2f6f6f1a01';
const tokens = { initial_management: ROOT, agent: ROOT };
const ACL = { acl: { enabled: true, default_policy: 'deny', tokens } };
const IDLE_ACL = { acl: { default_policy: 'deny' } };
const [ALLOW, DENY] = ['allow', 'deny'].map((policy) => ({ default_intention_policy: policy }));

/** The encoded filters without policies: an empty deny list admits everybody, and an empty allow list nobody. */
const [OPEN, CLOSED] = ['\n\x02\x08\x01\x1a\rconnect_authz', '\n\x00\x1a\rconnect_authz'];

const agents: AgentProcess[] = [];
afterEach(() => Promise.all(agents.splice(0).map((agent) => agent.dispose())));

async function ask({ ports }: AgentProcess, line: string, body?: object): Promise<any> {
  const [method, path] = line.split(' ');
  const response = await fetch(`http://127.0.0.1:${ports.http}/v1${path}`, {
    method,
    body: JSON.stringify(body),
    headers: { 'X-Consul-Token': ROOT },
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`${line}: ${text}`);
  return text && JSON.parse(text);
}

async function start(name: string, configuration: object): Promise<AgentProcess> {
  const agent = await AgentProcess.create(name, { ...configuration });
  agents.push(agent);
  await agent.start().ready();
  await eventually(`${name} is in the catalog`, async () => (await ask(agent, `GET /health/node/${name}`)).length > 0);
  await register(agent, 'api', []);
  return agent;
}

function register(agent: AgentProcess, Name: string, upstreams: readonly string[]): Promise<unknown> {
  const Upstreams = upstreams.map((DestinationName, at) => ({ DestinationName, LocalBindPort: 9_000 + at }));
  const SidecarService = { Check: { TTL: '1h' }, Proxy: { Upstreams } };
  return ask(agent, 'PUT /agent/service/register', { Name, Port: 80, Connect: { SidecarService } });
}

async function listenerAt({ ports }: AgentProcess): Promise<Buffer> {
  const service = 'envoy.service.discovery.v3.AggregatedDiscoveryService';
  const client = plainClient('envoy/service/discovery/v3/ads.proto', service, ports.grpc);
  const stream = client.deltaAggregatedResources!(Metadata.fromHttp2Headers({ 'x-consul-token': ROOT }));
  try {
    stream.on('error', () => undefined);
    stream.write({
      node: { id: 'api-sidecar-proxy' },
      typeUrl: 'type.googleapis.com/envoy.config.listener.v3.Listener',
    });
    const [{ resources }] = await once(stream, 'data');
    return resources[0].resource.value;
  } finally {
    stream.cancel();
    client.close();
  }
}

/** Returns whether `web` may call `api` at an agent, according to everything that decides or reports it. */
async function verdictsAt(agent: AgentProcess): Promise<readonly boolean[]> {
  const connection = { Target: 'api', ClientCertURI: 'spiffe://x.consul/ns/default/dc/dc1/svc/web' };
  // A proxy connects again when a worker takes over.
  const listener = await eventually('the listener', () => listenerAt(agent));
  return [
    listener.includes(OPEN),
    !listener.includes(CLOSED),
    (await ask(agent, 'GET /connect/intentions/check?source=web&destination=api')).Allowed,
    (await ask(agent, 'POST /agent/connect/authorize', connection)).Authorized,
    (await ask(agent, 'GET /internal/ui/service-topology/web?kind=')).Upstreams[0].Intention.Allowed,
  ];
}

test.each([
  ['acl.default_policy of a server without ACLs', IDLE_ACL, {}, false, false],
  ['acl.default_policy of a client agent without ACLs', {}, IDLE_ACL, true, false],
  ['default_intention_policy of a client agent', {}, DENY, true, false],
  ['the ACLs of a client agent whose server allows', { ...ACL, ...ALLOW }, ACL, true, false],
  ['the ACLs of a server whose client agent allows', ACL, { ...ACL, ...ALLOW }, false, false],
  ['an explicit allow on both', { ...ACL, ...ALLOW }, { ...ACL, ...ALLOW }, true, true],
])('proxies and checks agree on %s', async (_, ofServer, ofClient, atServer, atClient) => {
  const server = await start('server', { server: true, bootstrap: true, ...ofServer });
  const client = await start('client', { retry_join: [`127.0.0.1:${server.ports.serf_lan}`], ...ofClient });
  // With the many upstreams of the second round, a worker configures the proxies.
  for (const length of [0, 101]) {
    await register(server, 'web', ['api', ...Array.from({ length }, (_, at) => `s${at}`)]);
    await eventually('the proxy is in the catalog', async () => {
      const [proxy] = await ask(server, 'GET /catalog/connect/web');
      return proxy?.ServiceProxy.Upstreams.length === length + 1;
    });
    expect([await verdictsAt(server), await verdictsAt(client)]).toEqual(
      [atServer, atClient].map((one) => Array(5).fill(one)),
    );
  }
});
