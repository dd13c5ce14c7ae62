import { Followed } from '@tribune/platform';
import type { NodeState } from '@tribune/protocol';
import { DISCOVERY_MS, Fallbacks } from './fallbacks';

const stateOf = (serverClusterId: string, ...servers: string[]) =>
  ({ serverClusterId, fallbackApis: servers, fallbackServers: servers }) as unknown as NodeState;

test.each([
  ['has just started', 'a', stateOf('a'), DISCOVERY_MS, ['former']],
  ['is the only server', 'a', stateOf('a'), DISCOVERY_MS + 1, []],
  ['knows another server', 'a', stateOf('a', 'new'), 0, ['new']],
  ['belongs to another cluster', 'a', stateOf('b'), 0, []],
  ['has lost its log', 'a', stateOf(''), 0, []],
  ['is of a version that names no cluster', '', stateOf(''), 0, []],
  ['names servers but no cluster', '', stateOf('', 'new'), 0, ['new']],
])('the stand-ins for an owner that %s', (_, formerCluster, last, elapsedMs, expected) => {
  const state = new Followed<NodeState>();
  state.set(stateOf(formerCluster, 'former'));
  const fallbacks = new Fallbacks(state);
  state.set(last);
  fallbacks.tick(elapsedMs);
  expect(fallbacks.others.fallbackServers).toEqual(last.fallbackServers);
  state.lose();
  expect(fallbacks.others.fallbackServers).toEqual(expected);
});
