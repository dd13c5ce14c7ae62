import { leasedNode } from '@tribune/model';
import type { Command, KvOperation, RegisterCommand, TxnOperation } from '@tribune/state-store';
import { aService, harness } from '@tribune/state-store/testing';
import { qualify, tenant } from '@tribune/tenancy';
import { UNLIMITED_GRANT } from '../grant';
import { grantOf } from '../testing/grant-of';
import { vetCommand } from './command-access';

const SESSION = '11111111-1111-1111-1111-111111111111';
const NODE_ID = '22222222-2222-2222-2222-222222222222';
const state = harness();
state.register('n1', {
  node: { id: NODE_ID },
  service: { id: 'web-1', service: 'web' },
  checks: [{ checkId: 'alive' }, { checkId: 'web-check', serviceId: 'web-1', serviceName: 'web' }],
});
state.createSession(SESSION);
state.apply({ type: 'entry-set', kind: 'service-defaults', name: 'db', value: '{}' });
state.apply({ type: 'entry-set', kind: 'prepared-query', name: 'q1', value: '{"Name":"old"}' });

/** A registration as an agent sends it: the node has not changed. */
function registration(change: object): Command {
  const { createIndex: _created, modifyIndex: _modified, ...node } = state.tables.nodes.get('n1')!;
  return { type: 'register', node, skipNodeUpdate: false, checks: [], ...change } as Command;
}
const instance = (service: string, id: string, more: object = {}): object => ({
  id,
  service,
  kind: '',
  proxy: null,
  ...more,
});
const check = (more: object): object => ({ node: 'n1', checkId: 'new', serviceId: '', serviceName: '', ...more });
const key = (verb: string, key = 'k'): Command => ({ type: 'kv', operation: { verb, key } as KvOperation });
const entry = (kind: string, value: object = {}, name = 'web'): Command => ({
  type: 'entry-set',
  kind,
  name,
  value: JSON.stringify(value),
});
const leased: RegisterCommand = {
  type: 'register',
  node: leasedNode('dc1'),
  skipNodeUpdate: true,
  service: aService({ id: 'web-1', service: 'web', lease: { id: 'l', ttlMs: 1_000 } }),
  checks: [],
};
const newNode = { id: '', node: 'n2', address: '10.0.0.2', datacenter: 'dc1', taggedAddresses: null, meta: null };

describe('a command needs each of these permissions, and no other', () => {
  it.each<[string, Command, readonly string[]]>([
    ['a key', key('set'), ['key:write k']],
    ['a lock', key('lock'), ['key:write k']],
    ['a tree of keys', key('delete-tree', 'app/'), ['key-tree:write app/']],
    ['a new node', registration({ node: newNode }), ['node:write n2']],
    ['a node that changes', registration({ node: { ...newNode, node: 'n1' } }), ['node:write n1']],
    ['a node in other letters', registration({ node: { ...newNode, node: 'N1' } }), ['node:write N1', 'node:write n1']],
    [
      'Lua in Envoy',
      entry('service-defaults', { EnvoyExtensions: [{ Name: 'builtin/lua' }] }),
      ['service:write web', 'mesh:write'],
    ],
    [
      'JSON for Envoy, in any spelling',
      registration({
        service: instance('web', 'web-9', { proxy: { Upstreams: [{ Config: { Envoy_ListenerJSON: '{}' } }] } }),
      }),
      ['service:write web', 'mesh:write'],
    ],
    [
      'settings of Envoy that are no JSON',
      registration({ service: instance('web', 'web-9', { proxy: { Config: { envoy_dogstatsd_url: 'x' } } }) }),
      ['service:write web'],
    ],
    ['an entry in other letters', entry('service-defaults', {}, 'DB'), ['service:write DB', 'service:write db']],
    ['a node that is renamed', registration({ node: { ...newNode, id: NODE_ID } }), ['node:write n2', 'node:write n1']],
    ['a service on a known node', registration({ service: instance('api', 'api-1') }), ['service:write api']],
    [
      'a service in place of another',
      registration({ service: instance('api', 'web-1') }),
      ['service:write api', 'service:write web'],
    ],
    [
      'a sidecar proxy',
      registration({
        service: instance('web-proxy', 'p', { kind: 'connect-proxy', proxy: { DestinationServiceName: 'web' } }),
      }),
      ['service:write web-proxy', 'service:write web'],
    ],
    ['a check of a node', registration({ checks: [check({})] }), ['node:write n1']],
    [
      'a check of a registered service, whatever name it gives',
      registration({ checks: [check({ serviceId: 'web-1', serviceName: 'mine' })] }),
      ['service:write web'],
    ],
    [
      'a service check in place of a node check',
      registration({ checks: [check({ checkId: 'alive', serviceId: 'web-1' })] }),
      ['service:write web', 'node:write n1'],
    ],
    ['removing a node', { type: 'deregister', node: 'n1' }, ['node:write n1']],
    ['removing a check', { type: 'deregister', node: 'n1', checkId: 'web-check' }, ['service:write web']],
    ['removing a service', { type: 'deregister', node: 'n1', serviceId: 'web-1' }, ['service:write web']],
    ['removing a service, as its node', { type: 'deregister', node: 'n1', serviceId: 'web-1' }, ['node:write n1']],
    ['a leased instance, and the first one creates its node', leased, ['service:write web']],
    [
      'a leased instance on a node of other data',
      { ...leased, node: { ...leased.node, address: '10.0.0.1' } },
      ['service:write web', 'node:write leased'],
    ],
    ['a session', { type: 'session-create', session: { id: '', node: 'n1' } } as Command, ['session:write n1']],
    [
      'a session in place of another',
      { type: 'session-create', session: { id: SESSION, node: 'n2' } } as Command,
      ['session:write n2', 'session:write n1'],
    ],
    ['the end of a session', { type: 'session-destroy', id: SESSION }, ['session:write n1']],
    ['coordinates', { type: 'coordinate-update', updates: [{ node: 'n1' }] } as never, ['node:write n1']],
    ['autopilot', { type: 'setting', name: 'autopilot', value: '{}' }, ['operator:write']],
    ['a backup', { type: 'restore-commit', id: 'r', chunks: 1 }, ['acl:write']],
    ['a policy', entry('acl-policy'), ['acl:write']],
    ['defaults of a service', entry('service-defaults'), ['service:write web']],
    ['defaults of proxies', entry('proxy-defaults'), ['mesh:write']],
    ['intentions', entry('service-intentions'), ['intention:write web']],
    [
      'routes to other services',
      entry('service-router', { Routes: [{ Destination: { Service: 'api' } }, { Destination: { Service: 'web' } }] }),
      ['service:write web', 'service:read api'],
    ],
    [
      'a failover, also to a peer',
      entry('service-resolver', { Failover: { '*': { Targets: [{ Service: 'b' }, { Service: 'c', Peer: 'p' }] } } }),
      ['service:write web', 'service:read b'],
    ],
    ['a new name of a query', entry('prepared-query', { Name: 'new' }, 'q1'), ['query:write new', 'query:write old']],
    ['removing a query', { type: 'entry-delete', kind: 'prepared-query', name: 'q1' }, ['query:write old']],
    ['a template for all names', entry('prepared-query', { Template: { Type: 'name_prefix_match' } }), ['query:write']],
  ])('%s', (_name, command, permissions) => {
    expect(vetCommand(grantOf(...permissions), command, state.tables)).toBeUndefined();
    for (const missing of permissions) {
      const others = permissions.filter((each) => each !== missing);
      expect(() => vetCommand(grantOf(...others), command, state.tables)).toThrow(/^Permission denied/);
    }
  });
});

it('a query without a name needs no permission, but a session', () => {
  const query = (session: string): Command =>
    ({ ...entry('prepared-query', { Session: SESSION }), session }) as Command;
  expect(vetCommand(grantOf(), query(SESSION), state.tables)).toBeUndefined();
  expect(vetCommand(grantOf(), query('x'), state.tables)).toEqual({ kind: 'error', message: 'invalid session "x"' });
  expect(() => vetCommand(grantOf(), query(''), state.tables)).toThrow('Permission denied');
});

it('destroying an unknown session is logged only for tokens that may destroy some session', () => {
  const command: Command = { type: 'session-destroy', id: 'x' };
  expect(vetCommand(grantOf(), command, state.tables)).toEqual({ kind: 'done', ok: true });
  expect(vetCommand(grantOf('session:write n9'), command, state.tables)).toBeUndefined();
});

it.each<[string, Command]>([
  ['a command of the leader', { type: 'tombstone-reap', throughIndex: 1 }],
  ['an unknown command', { type: 'teleport' } as never],
  ['an entry of an unknown kind', entry('connect-ca')],
  ['an entry of the gateway controller', entry('bound-api-gateway')],
  ['a query that is no JSON', { type: 'entry-set', kind: 'prepared-query', name: 'q', value: '{' }],
  ["the servers' token", { type: 'setting', name: 'server-management-token', value: 'mine' }],
])('%s is refused, and accepted from servers', (_name, command) => {
  const all = grantOf('operator:write', 'acl:write', 'mesh:write', 'service:write web', 'query:write');
  expect(() => vetCommand(all, command, state.tables)).toThrow(/^Permission denied/);
  expect(vetCommand(UNLIMITED_GRANT, command, state.tables)).toBeUndefined();
});

describe('a check that turns worse', () => {
  const { createIndex: _created, modifyIndex: _modified, ...row } = state.tables.checks.get('n1', 'web-check')!;
  const write = (change: object, permission = 'node:write n1'): unknown =>
    vetCommand(grantOf(permission), registration({ checks: [{ ...row, ...change }] }), state.tables);

  it('may be written by who may write the node, and so remove the service', () => {
    for (const status of ['warning', 'critical']) expect(write({ status, output: 'dead' })).toBeUndefined();
  });

  it('needs the permission for the service when it gets better, or when anything else changes', () => {
    const others = [
      { status: 'passing' },
      { status: 'critical', name: 'other' },
      { status: 'critical', checkId: 'new' },
    ];
    for (const change of others) expect(() => write(change)).toThrow('Permission denied');
    expect(() => write({ status: 'critical' }, 'node:read n1')).toThrow('Permission denied');
  });
});

it('who removes something unknown hears it, and nothing is logged', () => {
  const remove = (what: object): unknown =>
    vetCommand(grantOf(), { type: 'deregister', node: 'n1', ...what }, state.tables);
  expect(remove({ serviceId: 'x' })).toEqual({ kind: 'error', message: "Unknown service ID 'x'" });
  expect(remove({ checkId: 'x' })).toEqual({ kind: 'error', message: "Unknown check ID 'x'" });
});

it('a transaction lists all operations that are refused', () => {
  const kv = (verb: string, key: string): TxnOperation => ({ kind: 'kv', operation: { verb, key } as never });
  const operations: readonly TxnOperation[] = [
    kv('set', 'mine'),
    kv('get', 'secret'),
    kv('set', 'secret'),
    kv('check-index', 'secret'),
    kv('check-not-exists', 'mine'),
    { kind: 'session', verb: 'delete', id: SESSION },
    { kind: 'node', verb: 'delete', node: { ...newNode, node: 'n1' }, index: 0 },
  ];
  const outcome = vetCommand(grantOf('key:write mine'), { type: 'txn', operations }, state.tables);
  const lacks = (permission: string, name: string): string =>
    `Permission denied: token with AccessorID 'a1' lacks permission '${permission}' on "${name}"`;
  expect(outcome).toEqual({
    kind: 'txn',
    results: [],
    errors: [
      { opIndex: 2, what: lacks('key:write', 'secret') },
      { opIndex: 3, what: lacks('key:read', 'secret') },
      { opIndex: 5, what: lacks('session:write', 'n1') },
      { opIndex: 6, what: lacks('node:write', 'n1') },
    ],
  });
});

it('who ends a lease needs the permission for the service, and nothing is logged for leases that are over', () => {
  const own = harness();
  own.apply(leased);
  const end = (instance: string): Command => ({ type: 'lease-end', leases: [{ instance, lease: 'l' }] });
  expect(vetCommand(grantOf('service:write web'), end('web-1'), own.tables)).toBeUndefined();
  expect(() => vetCommand(grantOf('node:write leased'), end('web-1'), own.tables)).toThrow('Permission denied');
  expect(vetCommand(grantOf(), end('web-2'), own.tables)).toEqual({ kind: 'done', ok: true });
});

test('JSON for Envoy needs no `mesh:write` where services may configure it; the error says what does', () => {
  const command = entry('service-defaults', { UpstreamConfig: { Defaults: { EnvoyClusterJSON: '{}' } } });
  const { authorizer, ...grant } = grantOf('service:write web');
  expect(() => vetCommand({ ...grant, authorizer }, command, state.tables)).toThrow(
    "Permission denied: token with AccessorID 'a1' lacks permission 'mesh:write' (EnvoyClusterJSON can change everything in Envoy)",
  );
  const lenient = { ...grant, authorizer: { ...authorizer, servicesConfigureEnvoy: true } };
  expect(vetCommand(lenient, command, state.tables)).toBeUndefined();
});

test("a proposal of a namespace's auth method needs acl:write of the cluster to name a special address", () => {
  const team = tenant('default', 'team');
  const vet = (JWKSURL: string, ...more: string[]) => {
    const method = { Name: 'sso', Partition: 'default', Namespace: 'team', Config: { JWKSURL } };
    const grant = grantOf(`acl:write ${qualify(team, '')}`, ...more);
    return () => vetCommand(grant, entry('acl-auth-method', method, qualify(team, 'sso')), state.tables);
  };
  expect(vet('https://10.0.0.7/keys')).not.toThrow();
  for (const url of ['http://0x7f.1/', 'http://[::ffff:a9fe:a9fe]/', 'http://localhost/']) {
    expect(vet(url)).toThrow('Permission denied');
    expect(vet(url, 'acl:write')).not.toThrow();
  }
});
