// One valid object of each kind, which the generators vary.
import { generateKeyPairSync } from 'node:crypto';

const { publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
export const JWT_CONFIG = {
  JWTValidationPubKeys: [publicKey.export({ type: 'spki', format: 'pem' })],
  BoundIssuer: 'issuer',
};

/**
 * @typedef {object} Sample
 * @property {string} kind
 * @property {import('./pair.mjs').Request} write It can capture an `id` for the other requests.
 * @property {import('./pair.mjs').Request[]} reads
 * @property {import('./pair.mjs').Request} remove
 */

const sample = (kind, line, body, reads, remove, id) => ({
  kind,
  write: { line, body, capture: id && { id } },
  reads: [reads].flat().map((path) => ({ line: `GET /v1/${path}` })),
  remove: typeof remove === 'string' ? { line: remove } : remove,
});

const withId = (method, path, body, id = 'ID') =>
  sample(path, `${method} /v1/${path}`, body, `${path}/{{id}}`, `DELETE /v1/${path}/{{id}}`, id);

function entry(Kind, Name, fields, ...reads) {
  const path = `config/${Kind}/${encodeURIComponent(Name)}`;
  return sample(Kind, 'PUT /v1/config', { Kind, Name, ...fields }, [path, ...reads], `DELETE /v1/${path}`);
}

function registrations(Name, name) {
  const Proxy = {
    DestinationServiceName: 'web',
    MeshGateway: { Mode: 'local' },
    Upstreams: [{ DestinationType: 'service', DestinationName: 'db', LocalBindPort: 9000 }],
  };
  const local = (kind, fields) =>
    sample(
      kind,
      'PUT /v1/agent/service/register',
      { Name, Port: 80, ...fields },
      `agent/service/${name}`,
      `PUT /v1/agent/service/deregister/${name}`,
    );
  const node = { Node: Name, Address: '127.0.0.9' };
  const Service = { ID: Name, Service: Name, Port: 80, Tags: ['blue'] };
  const Check = { Node: Name, CheckID: Name, Name, Status: 'passing', ServiceID: Name, Definition: {} };
  const ofNode = [
    [`catalog/node/${name}`, `health/node/${name}`],
    { line: 'PUT /v1/catalog/deregister', body: { Node: Name } },
  ];
  const operations = [
    { Node: { Verb: 'set', Node: node } },
    { Service: { Verb: 'set', Node: Name, Service } },
    { Check: { Verb: 'set', Check } },
  ];
  return [
    local('proxy', { Kind: 'connect-proxy', Proxy }),
    local('service', { Check: {}, Checks: [{ TTL: '1h', Status: 'passing' }], Weights: { Passing: 2 }, Connect: {} }),
    sample(
      'check',
      'PUT /v1/agent/check/register',
      { Name, TTL: '1h', Status: 'passing' },
      'agent/checks',
      `PUT /v1/agent/check/deregister/${name}`,
    ),
    sample('transaction', 'PUT /v1/txn', operations, ...ofNode),
    sample('node', 'PUT /v1/catalog/register', { ...node, Service, Check }, ...ofNode),
    sample('deregistration', 'PUT /v1/catalog/deregister', { Node: 'absent' }, ...ofNode),
  ];
}

const entries = (Name, name) => [
  entry('proxy-defaults', 'global', { Config: { protocol: 'http' }, Mode: 'direct' }, `discovery-chain/${name}`),
  entry(
    'service-defaults',
    Name,
    { Protocol: 'http', MeshGateway: { Mode: 'local' }, UpstreamConfig: { Defaults: { Protocol: 'http' } } },
    `discovery-chain/${name}`,
  ),
  entry('service-resolver', Name, { Subsets: { one: { OnlyPassing: true } }, LoadBalancer: { Policy: 'random' } }),
  entry('service-intentions', Name, { Sources: [{ Name: 'web', Action: 'allow' }] }),
  entry('ingress-gateway', Name, { Listeners: [{ Port: 81, Protocol: 'http', Services: [{ Name: 'db' }] }] }),
  entry('terminating-gateway', `${Name}-out`, { Services: [{ Name: 'bank' }] }),
  entry('exported-services', 'default', { Services: [{ Name: 'db', Consumers: [{ Peer: 'east' }] }] }),
];

/** @returns {Sample[]} */
export function samplesNamed(Name) {
  const name = encodeURIComponent(Name);
  const links = {
    Policies: [{ Name: 'global-management' }],
    ServiceIdentities: [{ ServiceName: 'web' }],
    TemplatedPolicies: [{ TemplateName: 'builtin/node', TemplateVariables: { Name: 'host' } }],
  };
  const exact = `connect/intentions/exact?source=api&destination=${name}`;
  const method = `acl/auth-method/${name}`;
  return [
    ...registrations(Name, name),
    ...entries(Name, name),
    sample(
      'key',
      'PUT /v1/txn',
      [{ KV: { Verb: 'set', Key: Name, Value: 'eA==' } }],
      `kv/${name}`,
      `DELETE /v1/kv/${name}`,
    ),
    sample(
      'session',
      'PUT /v1/session/create',
      { Name, Behavior: 'delete' },
      'session/info/{{id}}',
      'PUT /v1/session/destroy/{{id}}',
      'ID',
    ),
    sample('intention', `PUT /v1/${exact}`, { Action: 'deny', SourceType: 'consul' }, exact, `DELETE /v1/${exact}`),
    sample(
      'auth method',
      'PUT /v1/acl/auth-method',
      { Name, Type: 'jwt', TokenLocality: 'local', Config: JWT_CONFIG },
      method,
      `DELETE /v1/${method}`,
    ),
    withId('POST', 'query', { Name, Service: { Service: Name, Failover: {} }, DNS: {}, Template: {} }),
    withId('PUT', 'acl/policy', { Name, Rules: 'operator = "read"' }),
    withId('PUT', 'acl/role', { Name, ...links }),
    withId('PUT', 'acl/token', links, 'AccessorID'),
  ];
}

/** The further samples refer to these objects. */
export const SURROUNDINGS = [
  ...['front', 'db'].map((name) => entry('service-defaults', name, { Protocol: 'http' }).write),
  { line: 'PUT /v1/acl/auth-method', body: { Name: 'sso', Type: 'jwt', Config: JWT_CONFIG } },
];

/** Only the write is compared, because the entry has a status that changes in the background. */
const unread = (one) => ({ ...one, reads: [] });
const Parents = [{ Kind: 'api-gateway', Name: 'door' }];

/** These have the remaining places where a body can name a tenant. @type {Sample[]} */
export const FURTHER_SAMPLES = [
  entry('service-router', 'front', { Routes: [{ Destination: { Service: 'db' } }] }, 'discovery-chain/front'),
  entry('service-splitter', 'front', { Splits: [{ Weight: 100, Service: 'db' }] }, 'discovery-chain/front'),
  entry('service-resolver', 'front', { Redirect: { Service: 'db' } }),
  entry('service-resolver', 'front', { Failover: { '*': { Targets: [{ Service: 'db' }] } } }),
  entry('service-defaults', 'caller', { UpstreamConfig: { Overrides: [{ Name: 'db' }] } }),
  entry('mesh', 'mesh', { Name: undefined }),
  entry('jwt-provider', 'sso', { JSONWebKeySet: { Local: { Filename: 'keys.json' } } }),
  entry('file-system-certificate', 'own', { Certificate: 'own.pem', PrivateKey: 'key.pem' }),
  unread(
    entry('api-gateway', 'door', {
      Listeners: [
        {
          Name: 'main',
          Port: 81,
          Protocol: 'http',
          TLS: { Certificates: [{ Kind: 'inline-certificate', Name: 'own' }] },
        },
      ],
    }),
  ),
  unread(entry('http-route', 'route', { Parents, Rules: [{ Services: [{ Name: 'db' }] }] })),
  unread(entry('tcp-route', 'route', { Parents, Services: [{ Name: 'bank' }] })),
  withId('POST', 'connect/intentions', { SourceName: 'web', DestinationName: 'legacy', Action: 'deny' }),
  withId('POST', 'query', { Name: 'far', Service: { Service: 'db', Failover: { Targets: [{ Datacenter: 'dc2' }] } } }),
  withId('PUT', 'acl/binding-rule', {
    AuthMethod: 'sso',
    BindType: 'templated-policy',
    BindName: 'builtin/node',
    BindVars: { Name: 'host' },
  }),
];
