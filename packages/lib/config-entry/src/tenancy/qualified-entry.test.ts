import { DEFAULT_TENANT, qualify, tenant } from '@tribune/tenancy';
import { bindApiGateways } from '../api-gateway/controller';
import { kindNamed, relatedServices } from '../kinds';
import { readEntry } from '../read-entry';
import { entryRequest } from '../schema/decode-entry';
import { entryOf, textOf } from '../stored-rows';
import { tenantEntriesOf } from '../testing/entries';
import { printedWithTenants } from './qualified-entry';

const TEAM = tenant('eu', 'team');
const OWN = { Partition: 'eu', Namespace: 'team' };
const allow = (Name: string, more = {}) => ({ Name, Action: 'allow', ...more });

function stored(given: object, request = TEAM) {
  const read = readEntry(given, () => undefined, request);
  if ('problem' in read) throw new Error(read.problem);
  const row = { kind: read.kind.kind, name: read.entry.Name, value: textOf(read.entry) };
  const entry = entryOf(row);
  return { row, entry, shown: JSON.parse(JSON.stringify(printedWithTenants(read.kind, entry))) as object };
}

test.each<[object, object]>([
  [
    { Kind: 'service-router', Routes: [{ Destination: { Service: 'db' } }, { Destination: { Namespace: 'b' } }] },
    { Routes: [{ Destination: { Service: 'db', ...OWN } }, { Destination: { Partition: 'eu', Namespace: 'b' } }] },
  ],
  [
    { Kind: 'service-splitter', Splits: [{ Weight: 90 }, { Weight: 10, Namespace: 'b' }] },
    { Splits: [{ Weight: 90 }, { Weight: 10, Namespace: 'b' }] },
  ],
  [{ Kind: 'service-resolver', Failover: { '*': { namespace: 'b' } } }, { Failover: { '*': { Namespace: 'b' } } }],
  [{ Kind: 'terminating-gateway', Services: [{ Name: 'db' }] }, { Services: [{ Name: 'db', Namespace: 'team' }] }],
  [
    { Kind: 'ingress-gateway', Listeners: [{ Port: 80, Protocol: 'http', Services: [{ Name: '*' }] }] },
    {
      TLS: { Enabled: false },
      Listeners: [{ Port: 80, Protocol: 'http', Services: [{ Name: '*', Hosts: null, ...OWN }] }],
    },
  ],
  [
    { Kind: 'service-intentions', Sources: [allow('*', { Namespace: '*' }), allow('a'), allow('b', { Peer: 'west' })] },
    {
      Sources: [
        allow('a', { ...OWN, Precedence: 9, Type: 'consul' }),
        allow('b', { Peer: 'west', Namespace: 'default', Precedence: 9, Type: 'consul' }),
        allow('*', { Partition: 'eu', Namespace: '*', Precedence: 7, Type: 'consul' }),
      ],
    },
  ],
])('%j is stored without the marker, and shown with the members that Consul fills in', (given, wanted) => {
  const { row, entry, shown } = stored({ ...given, Name: 'web' });
  expect(row.name).toBe(qualify(TEAM, 'web'));
  expect(row.value).not.toContain('u001f');
  expect(shown).toEqual({ Kind: row.kind, Name: 'web', ...wanted, ...OWN });
  expect(textOf(entry)).toBe(row.value);
  expect(stored(shown, DEFAULT_TENANT).row).toEqual(row);
});

test('references default to the tenant of their entry', () => {
  const Splits = [{ Service: 'a' }, { Service: 'b', Namespace: 'B' }, { Partition: 'default', Namespace: 'default' }];
  const { entry } = stored({
    Kind: 'service-splitter',
    Name: 'web',
    Splits: Splits.map((one, at) => ({ ...one, Weight: at ? 25 : 50 })),
  });
  expect(relatedServices(entry)).toEqual([qualify(tenant('eu', 'b'), 'b'), qualify(TEAM, 'a'), 'web']);
});

test('an entry that concerns only the default tenant is stored as without tenants', () => {
  const given = (more: object) => ({ Kind: 'service-intentions', Name: 'web', Sources: [allow('a', more)], ...more });
  const before = readEntry(given({}), () => undefined) as { entry: never };
  expect(stored(given({ Namespace: 'default', Partition: 'default' })).row.value).toBe(textOf(before.entry));
});

test('a namespace in an entry from before the switch still means nothing', () => {
  const value = JSON.stringify({ Name: 'web', Splits: [{ Weight: 100, Service: 'db', Namespace: 'b' }] });
  expect(relatedServices(entryOf({ kind: 'service-splitter', name: 'web', value }))).toEqual(['db']);
});

test.each([
  [{ Kind: 'proxy-defaults' }, 'global'],
  [{ Kind: 'mesh' }, 'mesh'],
  [{ Kind: 'exported-services', Name: 'eu' }, 'eu'],
  [{ Kind: 'sameness-group', Name: 'all', IncludeLocal: true }, 'all'],
])('%j holds for the partition of the request', (given, name) => {
  expect(stored(given).row.name).toBe(qualify(tenant('eu'), name));
});

test.each<[object, string]>([
  [{ Kind: 'proxy-defaults', Namespace: 'team' }, 'exist only in the namespace "default"'],
  [{ Kind: 'control-plane-request-limit', Name: 'x' }, 'exist only in the partition "default"'],
  [{ Kind: 'exported-services', Name: 'default' }, 'Name must be "eu"'],
  [{ Kind: 'exported-services', Name: 'eu', Services: [{ Name: 'a', Consumers: [{}] }] }, 'at least one of'],
  [{ Kind: 'service-defaults', Name: 'web', Namespace: '*' }, 'Cannot use a wildcard namespace'],
  [{ Kind: 'service-defaults', Name: 'web', Namespace: 'a b' }, 'invalid Namespace "a b"'],
  [{ Kind: 'service-defaults', Name: qualify(TEAM, 'web') }, 'U+001F'],
  [{ Kind: 'service-resolver', Name: 'web', Redirect: { SamenessGroup: qualify(TEAM, 'x') } }, 'U+001F'],
  [
    { Kind: 'service-resolver', Name: 'web', Redirect: { Datacenter: 'dc2' } },
    'only from and in the default partition',
  ],
  [
    { Kind: 'service-resolver', Name: 'web', Redirect: { SamenessGroup: 'g', Partition: 'us' } },
    'Partition cannot be set with Peer or SamenessGroup',
  ],
  [{ Kind: 'service-intentions', Name: 'web', Namespace: '*', Sources: [allow('a')] }, 'needs a wildcard name'],
  [{ Kind: 'service-intentions', Name: 'web', Sources: [allow('a', { Namespace: '*' })] }, 'needs a wildcard name'],
  [{ Kind: 'service-intentions', Name: 'web', Sources: [allow('*', { Partition: '*' })] }, 'invalid Partition'],
  [{ Kind: 'service-intentions', Name: 'web', Sources: [allow('a', { Peer: 'x', Partition: 'us' })] }, 'with Peer'],
  [{ Kind: 'service-intentions', Name: 'web', Sources: [allow('a'), allow('a', OWN)] }, 'more than once'],
  [{ Kind: 'tcp-route', Name: 'r', Parents: [{ Name: 'gw', Partition: 'us' }] }, 'in the same partition'],
  [{ Kind: 'sameness-group', Name: 'g', Members: [{ Peer: 'a', Partition: 'b' }] }, 'exactly one of'],
  [{ Kind: 'sameness-group', Name: 'g', Members: [{ Peer: 'a' }, { Peer: 'a' }] }, 'more than once'],
])('%j is refused', (given, problem) => {
  expect(() => stored(given)).toThrow(problem);
});

test('a client sends the tenants that a file names, and no others', () => {
  const given = {
    kind: 'terminating-gateway',
    name: 'gw',
    partition: 'eu',
    services: [{ name: 'a', namespace: 'b' }, { name: 'c' }],
  };
  expect(entryRequest(kindNamed(given.kind)!, given)).toEqual({
    Kind: given.kind,
    Name: 'gw',
    Partition: 'eu',
    Services: [{ Name: 'a', Namespace: 'b' }, { Name: 'c' }],
  });
});

test('a route binds to the gateway that it names, not to one of the same name in another namespace', () => {
  const gateway = (Namespace: string) => ({
    Kind: 'api-gateway',
    Name: 'gw',
    Namespace,
    Listeners: [{ Name: 'l', Port: 80, Protocol: 'tcp' }],
  });
  const route = {
    Kind: 'tcp-route',
    Name: 'r',
    Namespace: 'c',
    Parents: [{ Name: 'gw', Namespace: 'a' }],
    Services: [{ Name: 'db' }],
  };
  const changes = [...bindApiGateways(tenantEntriesOf(gateway('a'), gateway('c'), route), '2026-01-01T00:00:00Z')];
  const rows = changes.map(({ kind, name, entry }) => ({ kind, name, value: textOf(entry!) }));
  expect(rows.map(({ value }) => value).join()).not.toContain('u001f');
  const bound = rows.filter(({ kind }) => kind === 'bound-api-gateway').map(entryOf);
  expect(bound.map(relatedServices)).toEqual([[qualify(tenant('', 'c'), 'db')], []]);
});
