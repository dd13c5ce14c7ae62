import type { ReadTables } from '@tribune/state-store';
import { harness } from '@tribune/state-store/testing';
import { patienceFor } from './patience';

it.each([
  { nodes: 200, instances: 4_000, proxies: 500, keys: 10_000, factor: 1 },
  { nodes: 1_000, instances: 20_000, proxies: 0, keys: 0, factor: 2 },
  { nodes: 3, instances: 3, proxies: 0, keys: 1_000_000, factor: 5 },
  { nodes: 5_000, instances: 100_000, proxies: 0, keys: 0, factor: 10 },
  { nodes: 500, instances: 10_000, proxies: 10_000, keys: 0, factor: 10 },
])('$nodes nodes, $proxies proxies and $keys keys multiply the election timeout by $factor', (given) => {
  const services = { size: given.instances, meshSize: given.proxies };
  const tables = { nodes: { size: given.nodes }, services, kv: { size: given.keys } };
  expect(patienceFor(tables as ReadTables)).toBe(given.factor);
});

it('grows with the limit of values, and with a stored value above that', () => {
  const state = harness();
  expect([512 << 10, 16 << 20].map((limit) => patienceFor(state.tables, limit))).toEqual([1, 9]);
  state.apply({ type: 'kv', operation: { verb: 'set', key: 'k', value: Buffer.alloc(4 << 20), flags: 0n } });
  expect(patienceFor(state.tables, 512 << 10)).toBe(3);
});
