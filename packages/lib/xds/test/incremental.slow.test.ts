import { proxyState, refreshLiveValues, type ProxyResult, type ProxyState, type Sources } from '@tribune/mesh';
import { TestMesh } from '@tribune/mesh/testing';
import { seededRandom } from '@tribune/platform';
import { frozenTables } from '@tribune/state-store';
import { ResourceEncoder } from '../src/codec/resource-encoder';
import { KINDS } from '../src/delta/messages';
import { certificatesNeeded } from '../src/resources/certificates';
import { NO_RESOURCES } from '../src/resources/resource-lists';
import { listsOf, named, namedEndpoints, resourcesOf } from '../src/resources/resources';
import { SharedWatches, type WatchGroup } from '../src/server/shared-watches';
import { PROXIES, RandomChanges } from './random-mesh';

const LEAF = { certificate: '<certificate>', privateKey: '<key>' };
const SEEDS = Number(process.env['SEEDS'] ?? 2);

const certificatesOf = (state: ProxyState) => new Map(certificatesNeeded(state).map(({ service }) => [service, LEAF]));

/** The versions, which are hashes of the bytes that Envoy gets. */
const versionsIn = ({ resources }: ReturnType<ResourceEncoder['encode']>, state: ProxyState): string[] => [
  ...KINDS.flatMap((kind) => [...resources[kind]].map(([name, { version }]) => `${kind} ${name} ${version}`)).sort(),
  ...state.problems,
];

const versions = ({ state }: ProxyResult): unknown =>
  state && versionsIn(new ResourceEncoder().encode(resourcesOf(state, certificatesOf(state), '1.35.3')), state);

/** A proxy that is computed again only when one of its watch keys has changed, and in full only if it must, as in a server. */
function followed(mesh: TestMesh, watches: SharedWatches, sources: Sources, { node, id }: (typeof PROXIES)[number]) {
  const encoder = new ResourceEncoder();
  let result: ProxyResult | undefined;
  let lists = NO_RESOURCES;
  let last: unknown;
  const woken: WatchGroup[] = [];
  const proxy = {
    isWoken: true,
    fullComputations: 0,
    current(): unknown {
      if (!proxy.isWoken) return last;
      const { revision } = mesh.store;
      const before = result;
      if (!refreshLiveValues(woken.splice(0), revision) || !result) {
        proxy.fullComputations++;
        result = proxyState({ ...sources, revision, isLive: true }, node, id);
        lists = result.state ? listsOf(result.state, certificatesOf(result.state), '1.35.3') : NO_RESOURCES;
      }
      const encoded = encoder.encode(result === before ? { endpoints: namedEndpoints(lists.endpoints) } : named(lists));
      watches.replace(wake, before?.watchGroups ?? [], result.watchGroups);
      proxy.isWoken = false;
      return (last = result.state && versionsIn(encoded, result.state));
    },
  };
  const wake = (group: WatchGroup): void => {
    woken.push(group);
    proxy.isWoken = true;
  };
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
        expect([where, proxies[place]!.current()]).toEqual([where, versions(fresh)]);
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

  test.each([bound, { Mode: 'transparent' }])('gets new instances without a full computation: %j', (proxy) => {
    const { mesh, web } = follow(proxy);
    const register = (id: string, address: string) => {
      const taggedAddresses = { virtual: { address: '10.96.0.7', port: 0 } };
      const proxy = { DestinationServiceName: 'api' };
      mesh.register({ id, service: 'api-sidecar-proxy', kind: 'connect-proxy', address, taggedAddresses, proxy });
      return web.current();
    };
    const before = register('one', '10.1.0.1');
    web.fullComputations = 0;
    expect(register('two', '10.1.0.2')).not.toEqual(before);
    expect(web.fullComputations).toBe(0);
    register('three', 'host.example');
    expect(web.fullComputations).toBe(1);
  });

  test('in transparent mode is woken only by the intentions that name it as a source, before or after', () => {
    const { mesh, web } = follow({ Mode: 'transparent' });
    const wakes = (entry) => {
      const before = web.current();
      mesh.entry(entry);
      return [web.isWoken, web.current().length - before.length];
    };
    mesh.sidecar('job');
    expect(wakes(allow('job', 'api'))).toEqual([false, 0]);
    expect(wakes(allow('job', 'web'))).toEqual([true, 2]);
    expect(wakes(allow('job', 'api'))).toEqual([true, -2]);
    expect(wakes(allow('job', '*'))).toEqual([true, 2]);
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
