import type { ReadTables } from '@tribune/state-store';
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
