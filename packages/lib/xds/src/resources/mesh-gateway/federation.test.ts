import { TestMesh } from '@tribune/mesh/testing';
import { FEDERATION_STATE } from '@tribune/model';
import type { Message } from '../message';
import { testResources } from '../testing/test-resources';

const META = { 'consul-wan-federation': '1' };
const far = new TestMesh().register({
  service: 'gateway',
  kind: 'mesh-gateway',
  address: '203.0.113.2',
  port: 443,
  meta: META,
});

/** A datacenter with a server, and what is known of another one. */
const meshWith = (meta: Readonly<Record<string, string>>): TestMesh => {
  const mesh = new TestMesh()
    .register({ service: 'consul', port: 8300 }, [], { node: 's1', address: '10.0.0.1' })
    .register({ service: 'gateway', kind: 'mesh-gateway', port: 8443, meta });
  const value = JSON.stringify({ datacenter: 'dc2', gateways: far.instances('gateway'), updatedAt: '' });
  mesh.store.apply({ type: 'entry-set', kind: FEDERATION_STATE, name: 'dc2', value });
  return mesh;
};

const serverNames = (listener: Message): unknown[] =>
  (listener.filterChains as readonly { readonly filterChainMatch?: { readonly serverNames?: unknown } }[]).flatMap(
    ({ filterChainMatch }) => filterChainMatch?.serverNames ?? [],
  );

test('a mesh gateway that exposes servers leads to each of them, and to the gateways of other datacenters', () => {
  const { endpoints, listeners } = testResources(meshWith(META), 'gateway');
  const at = (name: string): unknown =>
    /"address":"([^"]+)","portValue":(\d+)/.exec(JSON.stringify(endpoints.get(name)))?.slice(1);
  expect(at('server.dc1.consul')).toEqual(['10.0.0.1', '8300']);
  expect(at('s1.server.dc1.consul')).toEqual(['10.0.0.1', '8300']);
  expect(at('server.dc2.consul')).toEqual(['203.0.113.2', '443']);
  const [listener] = listeners.values();
  expect(serverNames(listener!)).toEqual(expect.arrayContaining(['s1.server.dc1.consul', '*.server.dc2.consul']));
});

test('others connect services only', () => {
  const { clusters } = testResources(meshWith({}), 'gateway');
  expect([...clusters.keys()].filter((name) => name.includes('server.'))).toEqual([]);
});
