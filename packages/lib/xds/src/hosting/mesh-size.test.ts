import type { ReadTables } from '@tribune/state-store';
import { expectsProxies, isSmallMesh } from './mesh-size';

interface Given {
  readonly instances?: number;
  readonly upstreams?: number;
  readonly defaults?: number;
  readonly keys?: number;
}

/** One of the instances is a proxy. The sizes of entries are in characters. */
function tables({ instances = 1, upstreams = 0, defaults = 0, keys = 0 }: Given): ReadTables {
  const Upstreams = Array.from({ length: upstreams }, (_, i) => ({ DestinationName: `s${i}` }));
  const sizes: Readonly<Record<string, number>> = { 'service-defaults': defaults, 'acl-token': keys };
  return {
    services: { size: instances, rows: () => [{ proxy: null }, { proxy: { Upstreams } }] },
    entries: { ofKind: (kind: string) => (kind in sizes ? [{ value: 'x'.repeat(sizes[kind]!) }] : []) },
  } as unknown as ReadTables;
}

test.each<[Given, boolean]>([
  [{ instances: 400, upstreams: 100, defaults: 200_000 }, true],
  [{ instances: 401 }, false],
  [{ upstreams: 101 }, false],
  [{ defaults: 300_000 }, false],
  [{ keys: 300_000 }, true],
])('with %j the mesh is small: %s', (given, isSmall) => {
  expect(isSmallMesh(tables(given))).toBe(isSmall);
});

test('proxies are expected when more than 400 are registered, whatever the size of the catalog', () => {
  const expects = (meshSize) => expectsProxies({ services: { size: 100_000, meshSize } });
  expect([0, 400, 401].map(expects)).toEqual([false, false, true]);
});
