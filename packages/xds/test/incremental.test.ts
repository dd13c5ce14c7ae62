import { proxyState, type ProxyResult, type Sources } from '@tribune/mesh';
import { TestMesh } from '@tribune/mesh/testing';
import { seededRandom } from '@tribune/platform';
import { frozenTables } from '@tribune/state-store';
import { ResourceEncoder } from '../src/codec/resource-encoder';
import { KINDS } from '../src/delta/messages';
import { certificatesNeeded } from '../src/resources/certificates';
import { resourcesOf } from '../src/resources/resources';
import { SharedWatches, type WatchGroup } from '../src/server/shared-watches';
import { PROXIES, RandomChanges } from './random-mesh';

const LEAF = { certificate: '<certificate>', privateKey: '<key>' };
const SEEDS = Number(process.env['SEEDS'] ?? 2);

/** The versions, which are hashes of the bytes that Envoy gets. */
function versions({ state }: ProxyResult, encoder: ResourceEncoder): unknown {
  if (!state) return undefined;
  const certificates = new Map(certificatesNeeded(state).map(({ service }) => [service, LEAF]));
  const { resources, problems } = encoder.encode(resourcesOf(state, certificates, '1.35.3'));
  const all = KINDS.flatMap((kind) => [...resources[kind]].map(([name, { version }]) => `${kind} ${name} ${version}`));
  return [...all.sort(), ...state.problems, ...problems];
}

/** A proxy that is computed again only when one of its watch keys has changed, as in a server. */
function followed(mesh: TestMesh, watches: SharedWatches, sources: Sources, { node, id }: (typeof PROXIES)[number]) {
  const encoder = new ResourceEncoder();
  let groups: readonly WatchGroup[] = [];
  let last: unknown;
  const proxy = {
    isWoken: true,
    current(): unknown {
      if (!proxy.isWoken) return last;
      const result = proxyState({ ...sources, revision: mesh.store.revision }, node, id);
      watches.replace(wake, groups, result.watchGroups);
      groups = result.watchGroups;
      proxy.isWoken = false;
      return (last = versions(result, encoder));
    },
  };
  const wake = (): void => void (proxy.isWoken = true);
  return proxy;
}

const sourcesOf = (mesh: TestMesh, isAllowedByDefault: boolean): Sources => ({
  tables: mesh.store.tables,
  datacenter: 'dc1',
  isAllowedByDefault,
  compileFilter: () => () => true,
});

test.each(Array.from({ length: SEEDS }, (_, seed) => seed + 1))(
  'after random changes each proxy has what a computation from nothing gives (seed %d)',
  (seed) => {
    const mesh = new TestMesh();
    const random = seededRandom(seed);
    const changes = new RandomChanges(mesh, random);
    const sources = sourcesOf(mesh, seed % 2 === 0);
    const watches = new SharedWatches(mesh.store.machine.view);
    const proxies = PROXIES.map((proxy) => followed(mesh, watches, sources, proxy));
    for (let step = 0; step < 80; step++) changes.next();
    for (let step = 0; step < 100; step++) {
      const change = changes.next();
      for (const [place, { node, id }] of PROXIES.entries()) {
        // Proxies are computed at different times, so they find shared results of different ages.
        if (proxies[place]!.isWoken && random.integer(4) === 0) continue;
        const fresh = proxyState({ ...sources, tables: frozenTables(mesh.store.tables) }, node, id);
        const where = { step, change, node, id };
        expect([where, proxies[place]!.current()]).toEqual([where, versions(fresh, new ResourceEncoder())]);
      }
    }
  },
);

describe('a sidecar in a mesh that denies by default', () => {
  const allow = (Name: string, source: string) => ({
    Kind: 'service-intentions',
    Name,
    Sources: [{ Name: source, Action: 'allow' }],
  });
  const follow = (proxy: Record<string, unknown>) => {
    const mesh = new TestMesh().entry(allow('api', 'web')).sidecar('web', proxy).sidecar('api');
    const watches = new SharedWatches(mesh.store.machine.view);
    const web = followed(mesh, watches, sourcesOf(mesh, false), { node: 'n1', id: 'web-sidecar-proxy' });
    web.current();
    return { mesh, web };
  };
  const bound = { Upstreams: [{ DestinationName: 'api', LocalBindPort: 9191 }] };

  test.each([bound, { Mode: 'transparent' }])('is not woken by other services of its node: %j', (proxy) => {
    const { mesh, web } = follow(proxy);
    mesh.sidecar('job').entry({ Kind: 'service-defaults', Name: 'job', Protocol: 'http' });
    mesh.store.apply({ type: 'setting', name: 'other', value: '1' });
    expect(web.isWoken).toBe(false);
    mesh.sidecar('api', {}, 'critical');
    expect(web.isWoken).toBe(true);
  });

  test('is not woken by the intentions of other services, nor by other instances of its own', () => {
    const { mesh, web } = follow(bound);
    const proxy = { DestinationServiceName: 'web' };
    mesh.entry(allow('job', 'api')).register({ id: 'two', service: 'web-sidecar-proxy', kind: 'connect-proxy', proxy });
    expect(web.isWoken).toBe(false);
    mesh.entry(allow('*', 'api'));
    expect(web.isWoken).toBe(true);
  });
});

test('callers share the bytes of endpoints, and the sidecars of a service those of their clusters', () => {
  const mesh = new TestMesh().sidecar('db');
  const Upstreams = [{ DestinationName: 'db', LocalBindPort: 9191 }];
  const [web1, web2, api] = ['web-1', 'web-2', 'api-1'].map((id, place) => {
    const proxy = { DestinationServiceName: id.slice(0, 3), DestinationServiceID: id, Upstreams };
    const state = mesh.register({ id, service: 'proxy', kind: 'connect-proxy', port: 21000 + place, proxy }).state(id);
    const { endpoints, clusters } = new ResourceEncoder().encode(resourcesOf(state, new Map())).resources;
    const [name] = endpoints.keys();
    return { endpoints: endpoints.get(name!)!, cluster: clusters.get(name!)! };
  });
  expect(api!.endpoints).toBe(web1!.endpoints);
  expect(web2!.cluster).toBe(web1!.cluster);
  expect(api!.cluster.version).not.toBe(web1!.cluster.version);
});
