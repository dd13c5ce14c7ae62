// These requests store every kind of record, and read it back. A build refuses those that its version lacks.
import { createPublicKey } from 'node:crypto';
import { readFileSync } from 'node:fs';

/** @typedef {readonly [line: string, body?: unknown]} Request */

/** @type {(name: string) => string} */
const pem = (name) => readFileSync(new URL(`../../../cli/test/tls/${name}`, import.meta.url), 'utf8');

const PUBLIC_KEY = createPublicKey(pem('leaf-key.pem')).export({ type: 'spki', format: 'pem' });

/** Nothing in the data may expire, unless the test allows for it. */
export const FOREVER = '876000h';
const TENANT = 'partition=eu&ns=shop';

/** @type {(Service: object) => Request} */
const instance = (Service) => [
  'PUT catalog/register',
  { Node: 'db1', Address: '10.0.0.7', SkipNodeUpdate: true, Service },
];
const Parents = [{ Kind: 'api-gateway', Name: 'edge' }];

const CONFIG_ENTRIES = [
  { Kind: 'proxy-defaults', Name: 'global', Config: { protocol: 'http' } },
  { Kind: 'service-defaults', Name: 'web', Protocol: 'http', Meta: { a: 'b' } },
  { Kind: 'service-defaults', Name: 'db', Protocol: 'tcp' },
  { Kind: 'service-defaults', Name: 'cache', ProtectionThreshold: 0.9 },
  { Kind: 'service-resolver', Name: 'web', ConnectTimeout: '15s', Subsets: { v1: { Filter: '"v1" in Service.Tags' } } },
  { Kind: 'service-splitter', Name: 'web', Splits: [{ Weight: 40 }, { Weight: 60, ServiceSubset: 'v1' }] },
  {
    Kind: 'service-router',
    Name: 'web',
    Routes: [{ Match: { HTTP: { PathPrefix: '/a' } }, Destination: { Service: 'api' } }],
  },
  { Kind: 'service-intentions', Name: 'db', Sources: [{ Name: 'web', Action: 'allow' }] },
  { Kind: 'ingress-gateway', Name: 'in', Listeners: [{ Port: 8080, Protocol: 'http', Services: [{ Name: 'web' }] }] },
  { Kind: 'terminating-gateway', Name: 'out', Services: [{ Name: 'legacy' }] },
  { Kind: 'mesh', TransparentProxy: { MeshDestinationsOnly: true } },
  { Kind: 'exported-services', Name: 'default', Services: [{ Name: 'db', Consumers: [{ Peer: 'west' }] }] },
  { Kind: 'jwt-provider', Name: 'issuer', Issuer: 'issuer', JSONWebKeySet: { Local: { JWKS: btoa('{}') } } },
  { Kind: 'file-system-certificate', Name: 'files', Certificate: 'cert', PrivateKey: 'key' },
  { Kind: 'inline-certificate', Name: 'inline', Certificate: pem('leaf.pem'), PrivateKey: pem('leaf-key.pem') },
  {
    ...{ Kind: 'api-gateway', Name: 'edge' },
    Listeners: [
      { Name: 'http', Port: 8443, Protocol: 'http' },
      { Name: 'tcp', Port: 8444, Protocol: 'tcp' },
    ],
  },
  { Kind: 'http-route', Name: 'route', Parents, Rules: [{ Services: [{ Name: 'web' }] }] },
  { Kind: 'tcp-route', Name: 'route', Parents, Services: [{ Name: 'db' }] },
  { Kind: 'rate-limit', Name: 'global', Config: { ReadRate: 100_000, WriteRate: 100_000 } },
  { Kind: 'control-plane-request-limit', Name: 'clients', Mode: 'permissive', ReadRate: 100_000, WriteRate: 100_000 },
  { Kind: 'key-rules', Name: 'ruled', Keys: 'ruled/', NeedsApproval: true },
];

/** @type {readonly Request[]} */
const KEYS = [
  ['PUT kv/flags?flags=18446744073709551615', 'x'],
  ['PUT kv/flags?flags=18446744073709551615', 'y'],
  ['PUT kv/empty', ''],
  ['PUT kv/%C3%BC/a%20b', Buffer.from([0, 255, 128])],
  ['PUT kv/large', 'x'.repeat(100_000)],
  ['PUT kv/huge', 'x'.repeat(1_800_000)],
  ['PUT kv/deleted', 'x'],
  ['DELETE kv/deleted'],
  ['DELETE operator/history/deleted'],
  ['PUT txn', ['a', 'b'].map((Key) => ({ KV: { Verb: 'set', Key: `app/${Key}`, Value: btoa(Key) } }))],
  ['PUT kv/canary', 'stable'],
  ['PUT key-change/propose/canary?first=ring=none', 'staged'],
  ['PUT key-change/propose/ruled/open', 'proposed'],
  ['PUT key-change/propose/ruled/withdrawn', 'proposed'],
  ['PUT key-change/withdraw/ruled/withdrawn'],
  ['PUT apply/shop', { Keys: [{ Key: 'applied', Value: btoa('blue') }] }],
  ['PUT kv/tribune/apply/imported', '{}'],
];

/** @type {(Status: string) => Request} */
const cache = (Status) => [
  'PUT catalog/register',
  {
    ...{ Node: 'db2', Address: '10.0.0.8', Service: { Service: 'cache' } },
    Check: { CheckID: 'cache', ServiceID: 'cache', Name: 'up', Status },
  },
];

/** @type {readonly Request[]} */
const CATALOG = [
  [
    'PUT catalog/register',
    {
      ...{ Node: 'db1', Address: '10.0.0.7', NodeMeta: { rack: 'a' }, TaggedAddresses: { wan: '192.0.2.7' } },
      Service: { Service: 'db', Port: 5432, Tags: ['a', 'b'], Meta: { v: '1' }, Weights: { Passing: 5, Warning: 1 } },
      Checks: [{ CheckID: 'db', ServiceID: 'db', Name: 'alive', Status: 'warning', Output: 'slow\n' }],
    },
  ],
  instance({ Service: 'web', Port: 80 }),
  instance({ Kind: 'connect-proxy', Service: 'web-proxy', Port: 81, Proxy: { DestinationServiceName: 'web' } }),
  instance({ Kind: 'connect-proxy', Service: 'db-proxy', Port: 82, Proxy: { DestinationServiceName: 'db' } }),
  instance({ Kind: 'mesh-gateway', Service: 'gateway', Port: 8443, Meta: { 'consul-wan-federation': '1' } }),
  cache('passing'),
  cache('critical'),
  ['PUT catalog/instance/db1/web', { Weight: 7 }],
  ['PUT catalog/node/db2', { Weight: 2 }],
  ['PUT coordinate/update', { Node: 'db1', Coord: { Vec: [0, 0, 0, 0, 0, 0, 0, 0], Error: 1, Height: 0.1 } }],
  ['PUT internal/service-virtual-ip', { Service: 'web', ManualVIPs: ['10.9.0.1'] }],
  ['PUT lease/register', { ID: 'leased', Name: 'leased', Address: '10.0.0.9', TTL: '1h' }],
  ['POST query', { Name: 'db', Service: { Service: 'db', Failover: { Datacenters: ['dc2'] } } }],
  ['POST connect/intentions', { SourceName: 'web', DestinationName: 'legacy', Action: 'deny' }],
];

/** @type {readonly Request[]} */
const OPERATOR = [
  ['PUT acl/policy', { Name: 'reader', Rules: 'key_prefix "" { policy = "read" }' }],
  ['PUT acl/role', { Name: 'app', Policies: [{ Name: 'reader' }] }],
  ['PUT acl/token', { SecretID: '22222222-2222-4222-8222-222222222222', Roles: [{ Name: 'app' }], Description: 'app' }],
  ['PUT acl/auth-method', { Name: 'jwt', Type: 'jwt', Config: { JWTValidationPubKeys: [PUBLIC_KEY] } }],
  ['PUT acl/binding-rule', { AuthMethod: 'jwt', BindType: 'service', BindName: 'web' }],
  [
    'PUT operator/autopilot/configuration',
    { MaxTrailingLogs: 300, LastContactThreshold: '1s', ServerStabilizationTime: '5s' },
  ],
  [
    'PUT connect/ca/configuration',
    { Provider: 'consul', Config: { PrivateKeyBits: 384 }, ForceWithoutCrossSigning: true },
  ],
  ['PUT operator/feature/localized-dns', { Enabled: false }],
  ['PUT operator/write-freeze', { Enabled: true }],
  ['PUT operator/write-freeze', { Enabled: false }],
  ['POST operator/keyring', { Key: Buffer.alloc(32, 2).toString('base64') }],
  ['POST peering/token', { PeerName: 'pending' }],
];

/** @type {readonly Request[]} */
const TENANTS = [
  ['PUT operator/tenancy', { Enabled: true }],
  ['PUT partition', { Name: 'eu' }],
  ['PUT namespace', { Name: 'shop', Partition: 'eu', Quota: { Keys: 10 } }],
  ['PUT namespace', { Name: 'team' }],
  ['PUT config', { Kind: 'sameness-group', Name: 'all', Members: [{ Partition: 'default' }, { Partition: 'eu' }] }],
  [`PUT kv/color?${TENANT}`, 'blue'],
  [`PUT catalog/register?${TENANT}`, { Node: 'db1', Address: '10.0.0.10', Service: { Service: 'db' } }],
  [`PUT session/create?${TENANT}`, { Node: 'db1', Checks: [] }],
  [`PUT acl/policy?${TENANT}`, { Name: 'reader', Rules: 'key_prefix "" { policy = "read" }' }],
  [`PUT config?${TENANT}`, { Kind: 'service-defaults', Name: 'db', Protocol: 'http' }],
];

/** @type {readonly Request[]} */
export const SERVER_WRITES = [
  ...CONFIG_ENTRIES.map((entry) => /** @type {Request} */ (['PUT config', entry])),
  ...KEYS,
  ...CATALOG,
  ...OPERATOR,
];
export { TENANTS as TENANT_WRITES };

/** These need a cluster with a CA of its own. @type {readonly Request[]} */
export const FOUNDED_WRITES = [
  ['PUT operator/cluster-ca/rotate'],
  ['PUT acl/invitation', { Role: 'client', ExpirationTTL: FOREVER }],
];

/** @type {readonly Request[]} */
export const CLIENT_WRITES = [
  ['PUT agent/service/register', { Name: 'local', Port: 80, Tags: ['a'], Check: { CheckID: 'ttl', TTL: FOREVER } }],
  ['PUT agent/check/pass/ttl?note=fine'],
  [
    'PUT agent/service/register',
    { Name: 'meshed', Port: 81, Connect: { SidecarService: { Checks: [{ TTL: FOREVER }] } } },
  ],
  ['PUT agent/check/register', { Name: 'disk', TTL: FOREVER }],
  ['PUT agent/check/register', { Name: 'alias', AliasService: 'local' }],
  ['PUT agent/service/maintenance/meshed?enable=true&reason=repair'],
  ['PUT agent/token/config_file_service_registration', { Token: '33333333-3333-4333-8333-333333333333' }],
  ['GET agent/connect/ca/leaf/local'],
  ['GET health/service/db?stale'],
];

/** @type {Request} */
export const TENANT_CLIENT_WRITE = ['PUT agent/service/register?ns=team', { Name: 'theirs', Port: 82 }];

/** @type {(kinds: string, pattern: (kind: string) => string) => string[]} */
const each = (kinds, pattern) => kinds.split(' ').map(pattern);

/** A snapshot has all of this. */
export const STATE_READS = [
  ...['kv/?recurse', 'session/list', 'catalog/node/db1', 'catalog/service/db', 'health/node/db1', 'health/service/web'],
  ...['catalog/overrides/db2', 'coordinate/node/db1', 'lease/list', 'key-changes', 'query', 'peering/pending'],
  ...['connect/ca/roots', 'connect/intentions', 'health/service/api?peer=west', 'operator/autopilot/configuration'],
  ...new Set(CONFIG_ENTRIES.map(({ Kind }) => `config/${Kind}`)),
  ...each('tokens policies roles auth-methods binding-rules', (kind) => `acl/${kind}`),
];
export const TENANT_READS = [
  'config/sameness-group',
  ...each('kv/color catalog/service/db session/list acl/policies', (path) => `${path}?${TENANT}`),
  ...each('config/service-defaults namespaces partitions', (path) => `${path}?${TENANT}`),
];
/** Only a server's directory has its journal. */
export const JOURNAL_READS = ['kv/flags?history', 'kv/large?history'];
export const SECONDARY_READS = ['kv/?recurse', 'acl/policies', 'config/service-defaults', 'connect/ca/roots'];
export const CLIENT_READS = ['agent/services', 'agent/checks', 'agent/services?ns=team'];
