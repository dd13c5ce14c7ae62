import { COMPONENT_GRACE_MS } from '@tribune/model';
import { Followed } from '@tribune/platform';
import type { NodeState } from '@tribune/protocol';
import { Fallbacks } from './fallbacks';

const stateOf = (servers: string[], hasLeader = true) =>
  ({ fallbackApis: servers, fallbackServers: servers, hasLeader }) as unknown as NodeState;

test.each([
  ['has just started', stateOf([]), COMPONENT_GRACE_MS, ['former']],
  ['has no leader', stateOf([], false), 2 * COMPONENT_GRACE_MS, ['former']],
  ['is the only server', stateOf([]), COMPONENT_GRACE_MS + 1, []],
  ['knows another server', stateOf(['new']), 2 * COMPONENT_GRACE_MS, ['new']],
])('the stand-ins for an owner that %s', (_, last, elapsedMs, expected) => {
  const state = new Followed<NodeState>();
  state.set(stateOf(['former']));
  const fallbacks = new Fallbacks(state);
  state.set(last);
  fallbacks.tick(elapsedMs);
  expect(fallbacks.others.fallbackServers).toEqual(last.fallbackServers);
  state.lose();
  expect(fallbacks.others.fallbackServers).toEqual(expected);
});
