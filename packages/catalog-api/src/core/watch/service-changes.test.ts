import { aCheck, aNode, aService } from '@tribune/state-store/testing';
import { LocalState, SimClock } from '@tribune/testkit';
import { ServiceChanges } from './service-changes';

let state: LocalState;
let changes: ServiceChanges;
beforeEach(() => {
  state = new LocalState(new SimClock());
  changes = new ServiceChanges(state.view, 4);
});
afterEach(() => state.stop());

/** Returns the revision. */
function register(service: string, id = service): number {
  const instance = aService({ node: 'n1', id, service });
  state.apply({ type: 'register', node: aNode({ node: 'n1' }), skipNodeUpdate: true, service: instance, checks: [] });
  return state.view.revision;
}

test('nothing is known of the time before the first request', () => {
  const [first, second] = [register('a'), register('b')];
  expect(changes.after(second)).toBeUndefined();
  changes.record();
  register('c');
  expect([changes.after(first), changes.after(second)]).toEqual([undefined, new Set(['c'])]);
});

test("a renamed instance changes both services, and a node's check all on the node", () => {
  const start = register('a', 'id');
  changes.record();
  const renamed = register('b', 'id');
  expect(changes.after(start)).toEqual(new Set(['a', 'b']));
  const checks = [aCheck({ node: 'n1', checkId: 'disk', serviceId: '' })];
  state.apply({ type: 'register', node: aNode({ node: 'n1' }), skipNodeUpdate: true, checks });
  expect(changes.after(renamed)).toEqual(new Set(['b']));
});

test('old changes are forgotten, and recording ends when nobody asks', () => {
  register('first');
  changes.record();
  const revisions = ['a', 'b', 'c', 'd', 'e'].map((name) => register(name));
  expect([changes.after(revisions[1]), changes.after(revisions[2])]).toEqual([undefined, new Set(['d', 'e'])]);
  const last = ['f', 'g', 'h'].map((name) => register(name)).at(-1);
  expect(changes.after(last)).toBeUndefined();
});
