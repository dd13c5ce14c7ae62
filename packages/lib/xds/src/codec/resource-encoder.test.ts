import type { Resources } from '../resources/resources';
import { clientTls } from '../resources/tls';
import { ResourceEncoder } from './resource-encoder';

const resources = (given: { readonly [name: string]: Record<string, unknown> }, kind = 'clusters'): Resources => ({
  ...{ secrets: new Map(), clusters: new Map(), endpoints: new Map(), listeners: new Map(), routes: new Map() },
  [kind]: new Map(Object.entries(given)),
});

test('the version changes with the content, and only then the resource is encoded', () => {
  const encoder = new ResourceEncoder();
  const first = encoder.encode(resources({ a: { name: 'a' }, b: { name: 'b' } })).resources.clusters;
  const second = encoder.encode(resources({ a: { name: 'a' }, b: { name: 'b', type: 'EDS' } })).resources.clusters;
  expect(second.get('a')).toBe(first.get('a'));
  expect(second.get('b')!.version).not.toBe(first.get('b')!.version);
  expect(new ResourceEncoder().encode(resources({ a: { name: 'a' } })).resources.clusters.get('a')).toEqual(
    first.get('a'),
  );
});

test('what Envoy would not understand is named and left out', () => {
  const { resources: set, problems } = new ResourceEncoder().encode(resources({ a: { name: 'a' }, b: { nmae: 'b' } }));
  expect([...set.clusters.keys()]).toEqual(['a']);
  expect(problems).toEqual(['clusters b: nmae: Cluster has no such member']);
});

test('parts: the endpoints of a cluster, and the routes of a listener', () => {
  const { clusters } = new ResourceEncoder().encode(
    resources({ a: { name: 'a', edsClusterConfig: {} }, b: { name: 'b' } }),
  ).resources;
  expect([...clusters.values()].map(({ parts }) => parts)).toEqual([['a'], []]);
  const type = 'envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager';
  const typedConfig = { '@type': `type.googleapis.com/${type}`, rds: { routeConfigName: 'r' } };
  const listener = { name: 'l', filterChains: [{ filters: [{ name: 'http', typedConfig }] }] };
  const { listeners } = new ResourceEncoder().encode(resources({ l: listener }, 'listeners')).resources;
  expect(listeners.get('l')!.parts).toEqual(['r']);
});

test("a cluster's version says which names its secrets have", () => {
  const versionWith = (name) => {
    const transportSocket = clientTls({ tlsCertificateSdsSecretConfigs: [{ name }] }, 'a');
    return new ResourceEncoder().encode(resources({ a: { name: 'a', transportSocket } })).resources.clusters.get('a')
      .version;
  };
  const versions = ['leaf~web', 'leaf~web~g2', 'leaf~web~15000ms~g2'].map(versionWith);
  expect(versions.map((one) => one.split('#')[1])).toEqual(['', '~g2', '~15000ms~g2']);
});
