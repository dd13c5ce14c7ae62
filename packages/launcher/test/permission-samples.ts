import { generateKeyPairSync } from 'node:crypto';
import type { OperationName } from '@tribune/http-api';

/** Nearly everything in the cluster of the test has this name. */
const WEB = 'web';
export const NODE = 'n1';
const ID = '7d0c1f0e-51a6-4d5c-9a40-3c5a7f6b2e01';

const { publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
const PUBLIC_KEY = publicKey.export({ type: 'spki', format: 'pem' });
const GOSSIP_KEY = { Key: 'HS5lJ+XuTlYKWaeGYyG+/A==' };
const SERVICE = {
  Name: WEB,
  Port: 80,
  Check: { CheckID: WEB, TTL: '1h' },
  Connect: { SidecarService: { Check: { TTL: '1h' } } },
};
const METHOD = { Name: WEB, Type: 'jwt', Config: { JWTValidationPubKeys: [PUBLIC_KEY] } };
const RULE = { AuthMethod: WEB, BindType: 'service', BindName: WEB };
const QUERY = { Name: WEB, Service: { Service: WEB } };
const INTENTION = { SourceName: 'api', DestinationName: WEB, Action: 'allow' };
const COORDINATE = { Node: NODE, Coord: { Vec: [0, 0, 0, 0, 0, 0, 0, 0], Error: 1, Height: 0.1 } };

/** Writes with all permissions, and returns the `ID` or the `PeeringToken` of the answer. */
type Write = (method: string, path: string, body: unknown) => Promise<string>;
type Samples = Partial<Record<OperationName, { readonly query?: string; readonly body?: unknown }>>;

export interface Population {
  /** What stands in the paths that begin so, in the place of `web`. */
  readonly named: Readonly<Record<string, string>>;
  readonly samples: Samples;
}

/** Gives the cluster something of every kind. */
export async function populate(write: Write, gossipAddress: string): Promise<Population> {
  const put = (path: string, body: unknown) => write('PUT', `/v1/${path}`, body);
  await put('agent/service/register', SERVICE);
  await put('agent/check/pass/web', {});
  await put('config', { Kind: 'ingress-gateway', Name: 'in', Listeners: [{ Port: 81, Services: [{ Name: WEB }] }] });
  await put('agent/service/register', { Name: 'in', Kind: 'ingress-gateway', Port: 81 });
  await put('agent/service/register', {
    Name: 'mesh',
    Kind: 'mesh-gateway',
    Port: 82,
    Meta: { 'consul-wan-federation': '1' },
  });
  const PeeringToken = await write('POST', '/v1/peering/token', { PeerName: WEB });
  await put('config', {
    Kind: 'exported-services',
    Name: 'default',
    Services: [{ Name: WEB, Consumers: [{ Peer: WEB }] }],
  });
  await put('lease/register', { Name: 'leased', Address: '127.0.0.1', TTL: '1h' });
  await put(`catalog/node/${NODE}`, { Weight: 2 });
  await put('catalog/register', { Node: 'failed', Address: '127.0.0.3', Check: { Name: 'up', Status: 'critical' } });
  const Proxy = { DestinationServiceName: 'caller', Upstreams: [{ DestinationName: 'called', LocalBindPort: 83 }] };
  const Service = { Kind: 'connect-proxy', Service: 'caller-proxy', Port: 84, Proxy };
  await put('catalog/register', { Node: 'failed', Address: '127.0.0.3', Service });
  await put('coordinate/update', COORDINATE);
  await put('event/fire/web', {});
  await put('acl/auth-method', METHOD);
  await put('acl/token', { AccessorID: ID });
  const session = await put('session/create', {});
  await put(`kv/web?acquire=${session}`, {});
  await put('kv/staged', 'before');
  await put(`key-change/propose/staged?first=node=${NODE}`, {});
  const named = {
    '/v1/agent/join/': gossipAddress,
    '/v1/acl/policy/{id}': await put('acl/policy', { Name: WEB }),
    '/v1/acl/role/{id}': await put('acl/role', { Name: WEB }),
    '/v1/acl/binding-rule/': await put('acl/binding-rule', RULE),
    '/v1/acl/token/': ID,
    '/v1/acl/templated-policy/': 'builtin/service',
    '/v1/agent/token/': 'replication',
    '/v1/connect/intentions/': await write('POST', '/v1/connect/intentions', INTENTION),
    '/v1/query/': await write('POST', '/v1/query', QUERY),
    '/v1/session/': session,
    '/v1/key-change/nodes/': 'staged',
    '/v1/health/state/': 'any',
    '/v1/internal/federation-state/': 'dc1',
    '/debug/pprof/': 'cmdline',
  };
  // The cluster's own token is refused without a connection.
  const establish = { body: { PeerName: 'other', PeeringToken } };
  return { named, samples: { ...SAMPLES, 'POST /v1/peering/establish': establish } };
}

/** Parts of paths that are the same in all. */
export const PARTS: Readonly<Record<string, string>> = { node: NODE, gateway: 'in' };

const PAIR = 'source=db&destination=in';

/** Requests that would be refused for another reason without a query or a body. */
const SAMPLES: Samples = {
  'GET /v1/acl/explain': { query: 'resource=key&permission=read' },
  'PUT /v1/acl/policy': { body: { Name: 'new' } },
  'PUT /v1/acl/role': { body: { Name: 'new' } },
  'PUT /v1/acl/auth-method': { body: { ...METHOD, Name: 'new' } },
  'POST /v1/internal/acl/authorize': { body: [] },
  'POST /v1/internal/acl/denials': { body: [] },
  'POST /v1/internal/acl/compare': { body: [] },
  'PUT /v1/agent/service/register': { body: SERVICE },
  'PUT /v1/agent/service/maintenance/{id}': { query: 'enable=false' },
  'PUT /v1/agent/maintenance': { query: 'enable=false' },
  'PUT /v1/agent/check/register': { body: { Name: 'new', ServiceID: WEB, TTL: '1h' } },
  'PUT /v1/agent/check/update/{id}': { body: { Status: 'passing' } },
  'POST /v1/agent/connect/authorize': {
    body: { Target: WEB, ClientCertURI: 'spiffe://x.consul/ns/default/dc/dc1/svc/api' },
  },
  'PUT /v1/catalog/register': { body: { Node: 'new', Address: '127.0.0.2', Service: { Service: WEB } } },
  'PUT /v1/catalog/deregister': { body: { Node: 'new' } },
  'PUT /v1/catalog/instance/{node}/{service}': { body: { Weight: 3 } },
  'PUT /v1/catalog/node/{node}': { body: { Weight: 3 } },
  'POST /v1/discovery-chain/{service}': { body: { OverrideProtocol: 'tcp' } },
  'GET /v1/connect/intentions/match': { query: 'by=destination&name=web' },
  'GET /v1/connect/intentions/check': { query: 'source=api&destination=web' },
  'GET /v1/connect/intentions/exact': { query: 'source=api&destination=web' },
  'PUT /v1/connect/intentions/exact': { query: PAIR, body: { Action: 'allow' } },
  'DELETE /v1/connect/intentions/exact': { query: PAIR },
  'POST /v1/connect/intentions': { body: { ...INTENTION, SourceName: 'new' } },
  'PUT /v1/connect/intentions/{id}': { body: INTENTION },
  'PUT /v1/connect/ca/configuration': { body: { Provider: 'none' } },
  'PUT /v1/internal/connect/intermediate': { body: { Datacenter: 'dc2', PublicKey: PUBLIC_KEY } },
  'PUT /v1/internal/service-virtual-ip': { body: { Service: WEB, ManualVIPs: ['10.9.9.9'] } },
  'PUT /v1/coordinate/update': { body: COORDINATE },
  'PUT /v1/lease/register': { body: { Name: 'new', Address: '127.0.0.1', TTL: '1h' } },
  'DELETE /v1/operator/raft/peer': { query: `id=${ID}` },
  'POST /v1/operator/keyring': { body: GOSSIP_KEY },
  'PUT /v1/operator/keyring': { body: GOSSIP_KEY },
  'DELETE /v1/operator/keyring': { body: GOSSIP_KEY },
  'POST /v1/peering/token': { body: { PeerName: 'new' } },
  'POST /v1/query': { body: { ...QUERY, Name: 'new' } },
  'PUT /v1/query/{id}': { body: QUERY },
  'GET /v1/internal/ui/service-topology/{service}': { query: 'kind=' },
  'GET /v1/internal/ui/exported-services': { query: 'peer=web' },
};
