import { LINKED_ADDRESSES, VIRTUAL_ADDRESS, VIRTUAL_ADDRESS_POOL, VIRTUAL_NETWORK } from '@tribune/model';
import { aNode, aService } from '../testing/builders';
import { harness, type Harness } from '../testing/harness';
import type { Command } from './command';

const POOL: Command = { type: 'entry-set', ...VIRTUAL_ADDRESS_POOL, value: '0' };
const proxy = (id: string, of: string): ReturnType<typeof aService> =>
  aService({ id, service: `${of}-proxy`, kind: 'connect-proxy', port: 20000, proxy: { DestinationServiceName: of } });

const register = (h: Harness, service: ReturnType<typeof aService>): void =>
  void h.apply({ type: 'register', node: aNode(), skipNodeUpdate: false, service, checks: [] });
const tagged = (h: Harness, id: string): unknown => h.tables.services.get('n1', id)?.taggedAddresses;
const addresses = (h: Harness): unknown =>
  Object.fromEntries(h.tables.entries.ofKind(VIRTUAL_ADDRESS).map(({ name, value }) => [name, JSON.parse(value)]));

test('instances for mesh traffic carry the virtual address of their service', () => {
  const h = harness();
  h.apply(POOL);
  register(h, proxy('p1', 'Web'));
  register(h, proxy('p2', 'web'));
  register(h, aService({ id: 'db', service: 'db', connectNative: true, port: 5432 }));
  register(h, aService({ id: 'plain', service: 'plain' }));
  expect(tagged(h, 'p1')).toEqual({ 'consul-virtual': { address: '240.0.0.1', port: 20000 } });
  expect(tagged(h, 'p2')).toEqual(tagged(h, 'p1'));
  expect(tagged(h, 'plain')).toBeNull();
  expect(addresses(h)).toEqual({ web: '240.0.0.1', db: '240.0.0.2' });
});

test('without the pool there are none; its creation assigns them', () => {
  const h = harness();
  register(h, proxy('p1', 'web'));
  h.apply({ type: 'entry-set', kind: 'service-resolver', name: 'api', value: '{}' });
  expect([tagged(h, 'p1'), addresses(h)]).toEqual([null, {}]);
  h.apply(POOL);
  expect(addresses(h)).toEqual({ web: '240.0.0.1', api: '240.0.0.2' });
  expect(tagged(h, 'p1')).toEqual({ 'consul-virtual': { address: '240.0.0.1', port: 20000 } });
});

test('an address ends with the last instance and entry of the service, and is not used again', () => {
  const h = harness();
  h.apply(POOL);
  register(h, proxy('p1', 'web'));
  h.apply({ type: 'entry-set', kind: 'service-defaults', name: 'web', value: '{}' });
  h.apply({ type: 'deregister', node: 'n1', serviceId: 'p1' });
  expect(addresses(h)).toEqual({ web: '240.0.0.1' });
  h.apply({ type: 'entry-delete', kind: 'service-defaults', name: 'web' });
  expect(addresses(h)).toEqual({});
  register(h, proxy('p1', 'web'));
  expect(addresses(h)).toEqual({ web: '240.0.0.2' });
});

test('services behind a terminating gateway have an address while one leads to them', () => {
  const h = harness();
  const gateway = (name: string, ...services: string[]): Command => ({
    ...{ type: 'entry-set', kind: 'terminating-gateway', name },
    value: JSON.stringify({ Services: services.map((Name) => ({ Name })) }),
  });
  h.apply(POOL);
  h.apply(gateway('first', 'Legacy', '*'));
  expect(addresses(h)).toEqual({});
  h.apply({ type: 'entry-set', ...LINKED_ADDRESSES, value: '{}' });
  expect(addresses(h)).toEqual({ legacy: '240.0.0.1' });
  h.apply(gateway('second', 'legacy', 'other'));
  h.apply({ type: 'entry-delete', kind: 'terminating-gateway', name: 'first' });
  expect(addresses(h)).toEqual({ legacy: '240.0.0.1', other: '240.0.0.2' });
  h.apply(gateway('second', 'other'));
  expect(addresses(h)).toEqual({ other: '240.0.0.2' });
});

describe('another network', () => {
  const network = (value: string): Command => ({
    ...{ type: 'entry-set', ...VIRTUAL_NETWORK },
    value: JSON.stringify(value),
  });

  test('everything that has an address gets one of it', () => {
    const h = harness();
    h.apply(POOL);
    register(h, proxy('gone', 'gone'));
    register(h, proxy('p1', 'web'));
    h.apply({ type: 'entry-set', kind: 'service-resolver', name: 'api', value: '{}' });
    h.apply({ type: 'deregister', node: 'n1', serviceId: 'gone' });
    h.apply(network('fd00:7::/64'));
    expect(addresses(h)).toEqual({ api: 'fd00:7::1', web: 'fd00:7::2' });
    expect(tagged(h, 'p1')).toEqual({ 'consul-virtual': { address: 'fd00:7::2', port: 20000 } });
    register(h, proxy('p2', 'new'));
    expect(addresses(h)).toMatchObject({ new: 'fd00:7::3' });
  });

  test('services that find no room in it have no address', () => {
    const h = harness();
    h.apply(network('10.0.0.252/30'));
    h.apply(POOL);
    for (const name of ['a', 'b', 'c']) register(h, proxy(name, name));
    expect(addresses(h)).toEqual({ a: '10.0.0.253', b: '10.0.0.254' });
    h.apply(network('10.0.0.0/24'));
    expect(addresses(h)).toEqual({ a: '10.0.0.1', b: '10.0.0.2', c: '10.0.0.3' });
  });
});
