import { LocalState, SimClock } from '@tribune/testkit';
import { createQueryResources, QueryRun } from '../queries/query-run';
import { sortNear } from './near';

const state = new LocalState(new SimClock());
for (const node of ['a', 'b', 'c']) {
  const row = { id: '', node, address: '10.0.0.1', datacenter: 'dc1', taggedAddresses: null, meta: null };
  state.apply({ type: 'register', node: row, skipNodeUpdate: false, checks: [] });
}
const at = (node: string, x: number, segment = '') => ({
  node,
  segment,
  vec: [x, 0, 0, 0, 0, 0, 0, 0],
  error: 1,
  adjustment: 0,
  height: 0.001,
});
state.apply({ type: 'coordinate-update', updates: [at('a', 0), at('b', 0.5), at('c', 0.1)] });

const resources = createQueryResources({ queryTimeMs: 60_000, replyBytesMax: 1 });
const sorted = async (near: string, nodes: string[]) =>
  sortNear(new QueryRun(resources, () => true), state.view.tables, near, nodes, (node) => node);

test('rows are sorted by estimated round-trip time; nodes without a coordinate come last', async () => {
  expect(await sorted('a', ['x', 'b', 'y', 'a', 'c'])).toEqual(['a', 'c', 'b', 'x', 'y']);
});

test('an unknown or empty node name leaves the order unchanged', async () => {
  expect(await sorted('nobody', ['c', 'a'])).toEqual(['c', 'a']);
  expect(await sorted('', ['c', 'a'])).toEqual(['c', 'a']);
});

test('distances are those in the network segment that both nodes are in', async () => {
  state.apply({ type: 'coordinate-update', updates: [at('c', 9, 'alpha'), at('b', 0.2, 'alpha')] });
  for (const node of ['client', 'other']) {
    const row = { id: '', node, address: '10.0.0.2', datacenter: 'dc1', taggedAddresses: null, meta: null };
    state.apply({ type: 'register', node: row, skipNodeUpdate: false, checks: [] });
  }
  state.apply({ type: 'coordinate-update', updates: [at('client', 0, 'alpha'), at('other', 0)] });
  expect(await sorted('client', ['other', 'c', 'b'])).toEqual(['b', 'c', 'other']);
  expect(await sorted('a', ['client', 'b', 'c'])).toEqual(['c', 'b', 'client']);
});
