import { PEERING } from '@tribune/model';
import { TestLog } from '../testing/consul-log';
import { storedPeerings } from './consul-peerings';
import { RECORD } from './consul-rows';

const id = (digit) => `${String(digit).repeat(8)}-1111-1111-1111-111111111111`;
const HTTP = { Protocol: 'http' };
const PERMISSIONS = [{ Action: 'allow', HTTP: { PathPrefix: '/' } }];

let log;
beforeEach(async () => void (log = await TestLog.after()));

describe('configuration entries', () => {
  const listener = (Protocol) => ({ Listeners: [{ Port: 80, Protocol, Services: [{ Name: 'web' }] }] });
  const exported = ['exported-services', 'default', { Services: [{ Name: 'web', Consumers: [{ Peer: 'east' }] }] }];
  const router = ['service-router', 'web', { Routes: [{ Destination: { Service: 'web' } }] }];
  const defaults = ['service-defaults', 'web', HTTP];

  test.each([
    [
      'HTTP permissions for a TCP service',
      ['service-intentions', 'db', { Sources: [{ Name: 'a', Permissions: PERMISSIONS }] }],
    ],
    ['a router for a TCP service', router],
    ['the deletion of a protocol that a router needs', defaults, router, [...defaults, 'delete']],
    ['permissive TLS that the mesh forbids', ['service-defaults', 'web', { MutualTLSMode: 'permissive' }]],
    ['two gateways of one name', ['terminating-gateway', 'g'], ['ingress-gateway', 'g']],
    ['an unknown JWT provider', ['service-intentions', 'db', { JWT: { Providers: [{ Name: 'p' }] } }]],
    ['a TCP listener for an HTTP service', defaults, ['ingress-gateway', 'g', listener('tcp')]],
    [
      'a failover of an exported service',
      exported,
      ['service-resolver', 'web', { Failover: { '*': { Datacenters: ['dc2'] } } }],
    ],
    [
      'the export of a redirect to a peer',
      ['service-resolver', 'web', { Redirect: { Service: 'db', Peer: 'west' } }],
      exported,
    ],
    ['a new target of an exported TCP service', exported, ['service-resolver', 'web', { Redirect: { Service: 'db' } }]],
    ['an outdated index', defaults, ['service-defaults', 'web', { ModifyIndex: 3 }, 'upsert-cas']],
  ])('Consul has rejected %s', (_what, ...writes) => {
    expect(writes.map((write) => log.configure(...write))).toEqual(writes.map((_, at) => at < writes.length - 1));
  });

  test('a service behind a TCP listener may change its protocol', () => {
    expect([log.configure('ingress-gateway', 'g', listener('tcp')), log.configure(...defaults)]).toEqual([true, true]);
  });

  test('a single intention has the same rules', () => {
    const Mutation = {
      Destination: { Name: 'db' },
      Source: { Name: 'a' },
      Value: { Name: 'a', Permissions: PERMISSIONS },
    };
    expect(log.apply(RECORD.intention, { Op: 'upsert', Mutation })).toBe(false);
    log.configure('service-defaults', 'db', HTTP);
    expect(log.apply(RECORD.intention, { Op: 'upsert', Mutation })).toBe(true);
  });

  test('only a controller changes the status of a route', () => {
    const Conditions = [{ Type: 'Accepted', Status: 'True' }];
    log.configure('tcp-route', 'r', { Status: { Conditions } }, 'upsert-with-status-cas');
    log.configure('tcp-route', 'r', { Meta: { a: 'b' } });
    expect(log.entries('tcp-route').r).toMatchObject({ Meta: { a: 'b' }, Status: { Conditions } });
  });
});

test('prepared queries need a free name, their session, and a template that compiles', () => {
  const create = (digit, more, Service = 'web') =>
    log.apply(RECORD.preparedQuery, { Op: 'create', Query: { ID: id(digit), Service: { Service }, ...more } });
  const Template = { Type: 'name_prefix_match' };
  expect(create(1, { Name: 'web' })).toBe(true);
  expect([create(2, { Name: 'WEB' }), create(2, { Name: id(1) }), create(2, { Session: id(9) })]).toEqual([
    false,
    false,
    false,
  ]);
  expect(create(2, { Template }, '${name.other}')).toBe(false);
  expect(create(2, { Template }, '${name.suffix == "" ? "web" : name.suffix}')).toBe(true);
  // Only Tribune has this limit.
  expect(create(3, { Name: 'long', Template: { ...Template, Regexp: 'a'.repeat(2_000) } })).toBe(true);
});

describe('ACL objects', () => {
  const token = (more) => ({ AccessorID: id(1), SecretID: id(2), CreateTime: '2025-01-01T00:00:00Z', ...more });
  const missing = { Policies: [{ ID: id(9) }] };

  test.each([
    ['a token with a deleted policy', 17, { Tokens: [token(missing)] }],
    ['a token of a deleted auth method', 17, { Tokens: [token({ AuthMethod: 'gone' })] }],
    [
      'a login without privileges',
      17,
      { Tokens: [token(missing)], AllowMissingLinks: true, ProhibitUnprivileged: true },
    ],
    ['an update of a deleted token', 17, { Tokens: [token({ ModifyIndex: 3 })], CAS: true }],
    ['a batch with one name twice', 19, { Policies: [1, 2].map((digit) => ({ ID: id(digit), Name: 'same' })) }],
    ['a role with a deleted policy', 23, { Roles: [{ ID: id(1), Name: 'r', ...missing }] }],
    ['a binding rule of a deleted auth method', 25, { BindingRules: [{ ID: id(1), AuthMethod: 'gone' }] }],
  ])('Consul has rejected %s', (_what, type, request) => {
    expect(log.apply(type, request)).toBe(false);
  });

  test('a replicated token can precede its policy, but it cannot change its secret', () => {
    expect(log.apply(17, { Tokens: [token(missing)], AllowMissingLinks: true })).toBe(true);
    expect(log.apply(17, { Tokens: [token({ SecretID: id(3) })] })).toBe(false);
  });
});

test('a write that changes nothing raises the index, on which the next one can depend', () => {
  const set = (Config, CAS = false) => log.apply(RECORD.autopilot, { Config, CAS });
  set({ MinQuorum: 1 });
  set({ MinQuorum: 1 });
  expect([11, 12].map((ModifyIndex) => set({ MinQuorum: 3, ModifyIndex }, true))).toEqual([false, true]);
});

test('a peering keeps its ID, its secret is used once, and its deletion is final', () => {
  const { Write } = storedPeerings();
  const write = (Peering, SecretsRequest) => log.apply(35, Write.requestSerialize({ Peering, SecretsRequest }));
  const exchange = (establishmentSecret) =>
    log.apply(
      40,
      Write.responseSerialize({ PeerID: id(1), exchangeSecret: { establishmentSecret, pendingStreamSecret: id(5) } }),
    );
  const east = { ID: id(1), Name: 'east' };
  expect(write(east, { PeerID: id(1), generateToken: { establishmentSecret: id(3) } })).toBe(true);
  expect(write({ ...east, ID: id(2) })).toBe(false);
  expect([id(4), id(3), id(3)].map(exchange)).toEqual([false, true, false]);
  expect(write({ ...east, State: 'DELETING', DeletedAt: { seconds: 1 } })).toBe(true);
  expect([write(east), log.entries(PEERING)]).toEqual([false, {}]);
});

test('the writes that depend on the rules of the replay are counted', () => {
  for (const Op of ['set', 'cas', 'delete']) log.apply(RECORD.kv, { Op, DirEnt: { Key: 'a' } });
  log.configure('service-router', 'web');
  expect(Object.fromEntries(log.replay.unverified)).toEqual({ keys: 1, 'configuration entries': 1 });
});

describe('the catalog', () => {
  test('a node keeps its spelling until something else changes', () => {
    const register = (Node, Address) => log.apply(RECORD.register, { Node, Address });
    expect([register('db', 'a'), register('DB', 'a'), register('DB', 'b')]).toEqual([true, false, true]);
    expect(log.tables.nodes.get('db').node).toBe('DB');
  });

  test('so do its instances and checks', () => {
    const register = (Node) =>
      log.apply(RECORD.register, { Node, Service: { ID: 'web', Service: 'web' }, Check: { Node, CheckID: 'c' } });
    expect([register('db'), register('DB')]).toEqual([true, false]);
  });

  test('a transaction goes on after a check-and-set of a check without a node, unless the index is wrong', () => {
    const run = (ModifyIndex) =>
      log.apply(RECORD.txn, {
        Ops: [
          { KV: { Verb: 'set', DirEnt: { Key: 'a' } } },
          { Check: { Verb: 'cas', Check: { Node: 'none', CheckID: 'c', ModifyIndex } } },
        ],
      });
    expect([run(3), run(0)]).toEqual([false, true]);
  });
});
