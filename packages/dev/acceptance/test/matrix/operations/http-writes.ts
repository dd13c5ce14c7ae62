import type { OperationName } from '@tribune/http-api';
import { GOSSIP_KEY } from '@tribune/testkit';
import {
  ADDRESS,
  authMethod,
  BEARER_TOKEN,
  bindingRule,
  COORDINATE,
  keyOperation,
  PUBLIC_KEY,
  registration,
  type Kind,
} from '../fixture/objects';
import type { Subject } from '../fixture/subject';
import type { Sample, Text } from './routes';

export interface WriteSample extends Sample {
  /** The objects that must exist before. */
  readonly given?: readonly Kind[];
  /** The path below `/v1/` of a read that shows the change. Without it, the sample is one that changes nothing. */
  readonly shownBy?: Text;
  /** The token that is entitled, if it is not a caller's. */
  readonly token?: (subject: Subject) => string;
  /** Why no entitled caller sends it. */
  readonly whyOnlyDenied?: string;
}

type Samples = Partial<Record<OperationName, WriteSample>>;

const CHANGED = { Description: 'changed' };
const UNKNOWN_ID = '7d0c1f0e-51a6-4d5c-9a40-3c5a7f6b2e01';
const named = ({ name }: Subject): object => ({ Name: name, ...CHANGED });
const constant = (body: unknown) => (): unknown => body;

const canary = { given: ['canary'], parts: { key: '$/canary' }, shownBy: 'key-changes?prefix=$' } as const;
const session = { given: ['node', 'session'], shownBy: 'session/node/$' } as const;

const directory = ({ name, value }: Subject): object => ({
  Keys: [{ Key: name, Value: btoa(value) }],
  ConfigEntries: [{ Kind: 'service-defaults', Name: name, Protocol: 'http' }],
});

const keys: Samples = {
  'POST /v1/plan/{name}': { given: ['key'], body: directory, needs: ['key:read', 'service:read'] },
  'PUT /v1/apply/{name}': { body: directory, needs: ['key:write', 'service:write'], shownBy: 'kv/$' },
  'PUT /v1/kv/{key}': { body: ({ value }) => value, shownBy: 'kv/$' },
  'DELETE /v1/kv/{key}': { given: ['key'], shownBy: 'kv/$' },
  'PUT /v1/txn': {
    body: (subject) => keyOperation(subject, 'set'),
    needs: ['key:write'],
    shownBy: 'kv/$',
  },
  'PUT /v1/key-change/propose/{key}': {
    given: ['key'],
    query: 'first=ring=none',
    body: ({ value }) => value,
    shownBy: canary.shownBy,
  },
  'PUT /v1/key-change/approve/{key}': { ...canary, given: ['proposal'], parts: { key: '$/ruled' } },
  'PUT /v1/key-change/release/{key}': canary,
  'PUT /v1/key-change/withdraw/{key}': canary,
  'DELETE /v1/operator/history/{prefix}': { given: ['key'] },
  'PUT /v1/internal/replication/kv': {
    body: constant({ Source: 'dc2', Prefix: 'none/', DryRun: true }),
    needs: ['key:write'],
    whyOnlyDenied: 'It needs a second datacenter.',
  },
  'PUT /v1/operator/replication/resume/{datacenter}': { parts: { datacenter: 'dc2' } },
  'PUT /v1/session/create': {
    ...session,
    given: ['node'],
    body: ({ name }) => ({ Node: name, NodeChecks: [], Checks: [], TTL: '1h0m0s' }),
  },
  'PUT /v1/session/renew/{id}': { given: session.given },
  'PUT /v1/session/destroy/{id}': session,
};

const instance = { given: ['node', 'service'], shownBy: 'health/service/$' } as const;
const lease = {
  given: ['lease'],
  parts: { id: '$-leased' },
  query: ({ ids }: Subject) => `lease=${ids.lease}`,
} as const;

const catalog: Samples = {
  'PUT /v1/catalog/register': {
    ...instance,
    given: ['node'],
    body: ({ name }) => registration(name, { Service: name, Port: 80 }),
    needs: ['service:write'],
  },
  'PUT /v1/catalog/deregister': {
    ...instance,
    body: ({ name }) => ({ Node: name, ServiceID: name }),
    needs: ['service:write'],
  },
  'PUT /v1/catalog/instance/{node}/{service}': { ...instance, body: constant({ Weight: 7 }) },
  'DELETE /v1/catalog/instance/{node}/{service}': { ...instance, given: ['node', 'service', 'override'] },
  'PUT /v1/catalog/node/{node}': { given: ['node'], body: constant({ Weight: 7 }), shownBy: 'catalog/overrides/$' },
  'DELETE /v1/catalog/node/{node}': { given: ['node', 'nodeOverride'], shownBy: 'catalog/overrides/$' },
  'PUT /v1/coordinate/update': { given: ['node'], body: ({ name }) => ({ Node: name, Coord: COORDINATE }) },
  'PUT /v1/lease/register': {
    body: ({ name }) => ({ ID: name, Name: name, Address: ADDRESS, TTL: '1h' }),
    shownBy: 'lease/list?service=$',
  },
  'PUT /v1/lease/renew/{id}': lease,
  'PUT /v1/lease/release/{id}': { ...lease, shownBy: 'lease/list?service=$-leased' },
  'POST /v1/query': { body: ({ name }) => ({ Name: name, Service: { Service: name } }), shownBy: 'query/$/explain' },
  'PUT /v1/query/{id}': {
    given: ['query'],
    body: ({ name }) => ({ Name: name, Service: { Service: name } }),
    shownBy: 'query/$/explain',
  },
  'DELETE /v1/query/{id}': { given: ['query'], shownBy: 'query/$/explain' },
  'PUT /v1/event/fire/{name}': {},
};

const local = { given: ['local'], shownBy: 'agent/health/service/id/$' } as const;

const agent: Samples = {
  'PUT /v1/agent/service/register': { body: ({ name }) => ({ Name: name }), shownBy: local.shownBy },
  'PUT /v1/agent/service/deregister/{id}': local,
  'PUT /v1/agent/service/maintenance/{id}': { ...local, query: 'enable=true' },
  'PUT /v1/agent/check/register': {
    ...local,
    body: ({ name }) => ({ Name: `${name}-new`, ServiceID: name, TTL: '1h' }),
  },
  'PUT /v1/agent/check/deregister/{id}': local,
  'PUT /v1/agent/check/pass/{id}': { ...local, query: 'note=changed' },
  'PUT /v1/agent/check/warn/{id}': local,
  'PUT /v1/agent/check/fail/{id}': local,
  'PUT /v1/agent/check/update/{id}': { ...local, body: constant({ Status: 'warning' }) },
  'PUT /v1/agent/maintenance': { query: 'enable=false' },
  'PUT /v1/agent/token/{type}': { parts: { type: 'replication' }, body: constant({ Token: '' }) },
  'PUT /v1/agent/reload': {},
  'PUT /v1/agent/join/{address}': { parts: { address: ({ cluster }) => `127.0.0.1:${cluster.leader.ports.serf_lan}` } },
  'PUT /v1/agent/force-leave/{node}': { status: 500 },
  'PUT /v1/agent/leave': { whyOnlyDenied: 'It ends the agent.' },
};

const defaults = {
  parts: { kind: 'service-defaults' },
  needs: ['service:write'],
  shownBy: 'config/service-defaults/$',
} as const;
const exact = { query: 'source=caller&destination=$', shownBy: 'config/service-intentions/$' } as const;
const legacy = { given: ['legacyIntention'], shownBy: 'config/service-intentions/$-legacy' } as const;
export const deniedCaller = ({ name }: Subject): object => ({
  SourceName: 'caller',
  DestinationName: `${name}-legacy`,
  Action: 'deny',
});

const mesh: Samples = {
  'PUT /v1/config': { ...defaults, body: ({ name }) => ({ Kind: 'service-defaults', Name: name }) },
  'PUT /v1/config/{kind}/{name}': { ...defaults, given: ['defaults'], query: 'undo=last' },
  'DELETE /v1/config/{kind}/{name}': { ...defaults, given: ['defaults'] },
  'PUT /v1/connect/intentions/exact': { ...exact, body: constant({ Action: 'deny' }) },
  'DELETE /v1/connect/intentions/exact': { ...exact, given: ['intention'] },
  'POST /v1/connect/intentions': { body: deniedCaller, shownBy: legacy.shownBy },
  'PUT /v1/connect/intentions/{id}': { ...legacy, body: deniedCaller },
  'DELETE /v1/connect/intentions/{id}': legacy,
  'PUT /v1/connect/ca/configuration': { body: constant({ Provider: 'none' }), status: 500 },
  'PUT /v1/internal/connect/intermediate': {
    body: constant({ Datacenter: 'dc2', PublicKey: PUBLIC_KEY }),
    needs: ['operator:write'],
  },
  'PUT /v1/internal/service-virtual-ip': { body: ({ name }) => ({ Service: name, ManualVIPs: [] }) },
  'POST /v1/peering/token': {
    body: ({ name, naming }) => ({ PeerName: name, Partition: naming.partition ?? 'default' }),
    shownBy: 'peering/$',
  },
  'DELETE /v1/peering/{name}': { given: ['peering'], shownBy: 'peering/$' },
  'POST /v1/peering/establish': {
    given: ['peering'],
    body: ({ name, ids }) => ({ PeerName: `${name}-other`, PeeringToken: ids.peeringToken }),
    whyOnlyDenied: 'It needs a second cluster.',
  },
};

const token = { given: ['token'], shownBy: ({ accessor }: Subject) => `acl/token/${accessor}` } as const;
const policy = { given: ['policy'], shownBy: 'acl/policy/name/$' } as const;
const role = { given: ['role'], shownBy: 'acl/role/name/$' } as const;
const method = { given: ['authMethod'], shownBy: 'acl/auth-method/$' } as const;
const rule = { given: ['authMethod', 'bindingRule'], shownBy: 'acl/binding-rules?authmethod=$' } as const;
const changedMethod = ({ name }: Subject): object => authMethod(name, 'changed');
const changedRule = ({ name }: Subject): object => bindingRule(name, 'changed');

const access: Samples = {
  'PUT /v1/acl/token': { body: ({ accessor }) => ({ AccessorID: accessor }), shownBy: token.shownBy },
  'PUT /v1/acl/token/{accessor}': { ...token, body: constant(CHANGED) },
  'PUT /v1/acl/token/{accessor}/clone': { given: ['token'], body: constant(CHANGED) },
  'DELETE /v1/acl/token/{accessor}': token,
  'PUT /v1/acl/policy': { body: named, shownBy: policy.shownBy },
  'PUT /v1/acl/policy/{id}': { ...policy, body: named },
  'DELETE /v1/acl/policy/{id}': policy,
  'PUT /v1/acl/role': { body: named, shownBy: role.shownBy },
  'PUT /v1/acl/role/{id}': { ...role, body: named },
  'DELETE /v1/acl/role/{id}': role,
  'PUT /v1/acl/auth-method': { body: changedMethod, shownBy: method.shownBy },
  'PUT /v1/acl/auth-method/{name}': { ...method, body: changedMethod },
  'DELETE /v1/acl/auth-method/{name}': method,
  'PUT /v1/acl/binding-rule': { ...rule, given: ['authMethod'], body: changedRule },
  'PUT /v1/acl/binding-rule/{id}': { ...rule, body: changedRule },
  'DELETE /v1/acl/binding-rule/{id}': rule,
  'POST /v1/acl/login': {
    given: rule.given,
    body: ({ name }) => ({ AuthMethod: name, BearerToken: BEARER_TOKEN }),
    token: () => '',
    shownBy: 'acl/tokens?authmethod=$',
  },
  'POST /v1/acl/logout': {
    given: [...rule.given, 'login'],
    token: ({ ids }) => ids.login!,
    shownBy: 'acl/tokens?authmethod=$',
  },
  'POST /v1/acl/oidc/auth-url': {
    given: ['authMethod'],
    body: ({ name }) => ({ AuthMethod: name }),
    token: () => '',
    status: 500,
  },
  'POST /v1/acl/oidc/callback': {
    given: ['authMethod'],
    body: ({ name }) => ({ AuthMethod: name }),
    token: () => '',
    status: 500,
  },
  'PUT /v1/acl/bootstrap': { status: 403 },
  'PUT /v1/acl/invitation': { body: constant({ Role: 'client' }), status: 409 },
  'DELETE /v1/acl/invitation/{id}': { parts: { id: '0123456789ab' }, status: 404 },
  'PUT /v1/acl/mode': { body: constant({ Mode: 'deny' }) },
};

const namespace = { needs: ['operator:write'], shownBy: 'namespace/$' } as const;
const gossipKey = constant({ Key: GOSSIP_KEY });

/** Those that would disturb the cluster have arguments that pass the permission check and then fail, or change nothing. */
const operator: Samples = {
  'PUT /v1/namespace': { ...namespace, body: named },
  'PUT /v1/namespace/{name}': { ...namespace, given: ['namespace'], body: named },
  'DELETE /v1/namespace/{name}': { ...namespace, given: ['namespace'] },
  'PUT /v1/namespace-restore/{name}': { given: ['namespace', 'namespaceDeletion'], shownBy: namespace.shownBy },
  'PUT /v1/partition': { body: named, shownBy: 'partition/$' },
  'PUT /v1/partition/{name}': { given: ['partition'], body: named, shownBy: 'partition/$' },
  'DELETE /v1/partition/{name}': { given: ['partition'], shownBy: 'partition/$' },
  'PUT /v1/operator/tenancy': { body: ({ naming }) => ({ Enabled: naming.partition !== undefined }) },
  'PUT /v1/operator/write-freeze': { body: constant({ Enabled: false }) },
  'PUT /v1/operator/cluster-ca/rotate': { status: 409 },
  'PUT /v1/operator/cluster-ca/retire': { status: 409 },
  'PUT /v1/operator/feature/{name}': { parts: { name: 'localized-dns' }, body: constant({ Enabled: false }) },
  'PUT /v1/operator/autopilot/configuration': { query: 'cas=1', body: constant({}) },
  'POST /v1/operator/keyring': { body: gossipKey },
  'PUT /v1/operator/keyring': { body: gossipKey },
  'DELETE /v1/operator/keyring': { body: constant({ Key: Buffer.alloc(32).toString('base64') }) },
  'DELETE /v1/operator/raft/peer': { query: `id=${UNKNOWN_ID}`, status: 500 },
  'POST /v1/operator/raft/transfer-leader': { query: `id=${UNKNOWN_ID}`, status: 500 },
  'PUT /v1/snapshot': { body: constant('no snapshot'), needs: ['operator:write'], status: 500 },
  'POST /v1/snapshot/plan': { body: constant('no snapshot'), needs: ['operator:write'], status: 500 },
  'PUT /v1/snapshot/stored': { query: 'size=1', needs: ['operator:write'] },
};

export const WRITE_SAMPLES: Samples = { ...keys, ...catalog, ...agent, ...mesh, ...access, ...operator };
