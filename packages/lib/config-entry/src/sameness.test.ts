import { qualify, tenant } from '@tribune/tenancy';
import type { ResolverNode } from './chain/chain';
import { compileChain } from './chain/compile';
import { inconsistency } from './consistency';
import { isExported, isUsableIn, resolvedExports } from './exports';
import { samenessGroup } from './kinds/sameness-group';
import { serviceDefaults } from './kinds/service-defaults';
import { tenantEntriesOf } from './testing/entries';

const name = (partition: string, namespace: string, local: string) => qualify(tenant(partition, namespace), local);
const group = (more: object = {}) => ({
  Kind: 'sameness-group',
  Name: 'all',
  Members: [{ Partition: 'eu' }, { Peer: 'west' }],
  ...more,
});
const resolver = (more: object) => ({ Kind: 'service-resolver', Name: 'db', Namespace: 'a', ...more });
const [OWN, EU, WEST] = ['db.a.default.dc1', 'db.a.eu.dc1', 'db.a.default.external.west'];

function order(entries: readonly { Kind: string; Name: string }[], request = {}) {
  const given = { service: name('', 'a', 'db'), datacenter: 'dc1', trustDomain: 'T', ...request };
  const { nodes, start } = compileChain(given, tenantEntriesOf(...entries));
  const { target, failover, skipsTarget } = nodes.get(start) as ResolverNode;
  return skipsTarget ? failover : [target, ...failover];
}

test.each([
  ['failover', [group(), resolver({ Failover: { '*': { SamenessGroup: 'all' } } })], [OWN, EU, WEST]],
  ['a redirect', [group(), resolver({ Redirect: { SamenessGroup: 'all' } })], [EU, WEST]],
  ['the default group', [group({ DefaultForFailover: true })], [EU, WEST]],
  ['IncludeLocal', [group({ DefaultForFailover: true, IncludeLocal: true })], [OWN, EU, WEST]],
  ['a resolver of its own', [group({ DefaultForFailover: true }), resolver({ ConnectTimeout: '1s' })], [OWN]],
  ['a group that is no default', [group()], [OWN]],
  [
    'members that name each other, and have another protocol',
    [
      group({ DefaultForFailover: true, IncludeLocal: true }),
      group({ Partition: 'eu', DefaultForFailover: true, Members: [{ Partition: 'default' }] }),
      { Kind: 'proxy-defaults', Name: 'global', Config: { protocol: 'http' } },
    ],
    [OWN, EU, WEST],
  ],
])('the order of targets with %s', (_, entries, wanted) => {
  expect(order(entries)).toEqual(wanted);
});

test('callers from elsewhere get the instances of the partition that they ask', () => {
  expect(order([group({ DefaultForFailover: true })], { partition: 'us' })).toEqual([OWN]);
  expect(order([group({ DefaultForFailover: true })], { ignoresGroups: true })).toEqual([OWN]);
});

test('an export covers the services, namespaces and members that it names', () => {
  const Services = [
    { Name: '*', Namespace: 'a', Consumers: [{ SamenessGroup: 'all' }] },
    { Name: '*', Namespace: '*', Consumers: [{ Partition: 'us' }] },
    { Name: 'db', Consumers: [{ Partition: 'eu' }] },
  ];
  const entries = tenantEntriesOf(group(), { Kind: 'exported-services', Name: 'default', Services } as never);
  const services = [name('', 'a', 'db'), name('', 'b', 'db'), 'db', 'db:admin', 'web', name('other', 'a', 'db')];
  const usable = (partition: string) => services.map((one) => isUsableIn(entries, one, partition));
  expect(usable('eu')).toEqual([true, false, true, true, false, false]);
  expect(usable('us')).toEqual([true, true, true, true, true, false]);
  expect(services.filter((one) => isExported(entries, one, { peer: 'west' }))).toEqual([services[0]]);
  expect(resolvedExports(entries, 'default', [services[0]!, services[5]!])).toEqual([
    { Service: services[0], Consumers: { Peers: ['west'], Partitions: ['eu', 'us'] } },
    { Service: 'db', Consumers: { Partitions: ['eu'] } },
  ]);
});

test('a group in use cannot be missing or deleted, and a partition has one default group', () => {
  const entries = tenantEntriesOf(resolver({ Redirect: { SamenessGroup: 'all' } }));
  const [entry] = entries.ofKind({ kind: 'service-resolver' } as never);
  expect(inconsistency({ kind: entry!.Kind, name: entry!.Name, entry }, undefined, entries)).toBe(
    'sameness group "all" does not exist',
  );
  const change = { kind: 'sameness-group', name: 'all', entry: undefined };
  expect(inconsistency(change, undefined, entries)).toMatch('service-resolver config entry "a/db" refers to');
  const two = tenantEntriesOf(group({ DefaultForFailover: true }), group({ Name: 'b', DefaultForFailover: true }));
  expect(inconsistency({ ...change, entry: two.get(samenessGroup, 'all') }, undefined, two)).toMatch('only one');
});

describe('a redirect to another partition', () => {
  const redirect = resolver({ Redirect: { Partition: 'eu' } });
  const there = resolver({ Partition: 'eu', Redirect: { Service: 'secret' } });

  test('follows the entries there only once the service is exported', () => {
    const Services = [{ Name: 'db', Namespace: 'a', Consumers: [{ Partition: 'default' }] }];
    const exported = { Kind: 'exported-services', Name: 'eu', Partition: 'eu', Services };
    expect([order([redirect, there]), order([redirect, there, exported])]).toEqual([[EU], ['secret.a.eu.dc1']]);
  });

  test('does not keep that partition from changing its protocol', () => {
    const defaults = { Kind: 'service-defaults', Name: 'db', Namespace: 'a', Partition: 'eu', Protocol: 'http' };
    const Listeners = [{ Port: 80, Protocol: 'grpc', Services: [{ Name: 'db', Namespace: 'a', Partition: 'eu' }] }];
    const entries = tenantEntriesOf(redirect, defaults, { Kind: 'ingress-gateway', Name: 'in', Listeners } as never);
    const [entry] = entries.ofKind(serviceDefaults);
    expect(inconsistency({ kind: entry!.Kind, name: entry!.Name, entry }, undefined, entries)).toBeUndefined();
  });
});
