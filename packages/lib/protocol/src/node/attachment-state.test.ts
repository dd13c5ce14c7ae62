import { seededRandom } from '@tribune/platform';
import type { Detachment, NodeState } from '../api/node';
import { AttachmentState } from './attachment-state';

const CAUSES: readonly Detachment['cause'][] = ['lost', 'denied', 'standby', 'superseded'];
const stateAt = (revision: number): NodeState => ({ revision }) as NodeState;

/** Makes the calls of an attachment: each attempt may get a welcome and states, and ends. */
function walk(seed: number, isSingle: boolean, transitions: Set<string>): void {
  const random = seededRandom(seed);
  const state = new AttachmentState(isSingle);
  let sent: NodeState | undefined;
  const step = (call: () => void): void => {
    const { phase } = state;
    call();
    if (state.phase !== phase) transitions.add(`${phase} to ${state.phase}`);
    expect(state.node.current).toBe(state.phase === 'attached' ? sent : undefined);
    expect(state.isStandby && !['waiting', 'outdated'].includes(state.phase)).toBe(false);
  };
  for (let attempt = 0; attempt < 8; attempt++) {
    if (random.next() < 0.5) step(() => state.welcomed((sent = stateAt(random.integer(9)))));
    while (state.phase === 'attached' && random.next() < 0.5)
      step(() => state.received((sent = stateAt(sent!.revision + 1))));
    if (random.next() < 0.05) step(() => state.outdate());
    const cause = CAUSES[random.integer(CAUSES.length)];
    step(() => state.ended({ cause, reason: '' }));
  }
}

test.each([true, false])('random attempts keep the invariants, and take the arrows of the diagram (%s)', (isSingle) => {
  const transitions = new Set<string>();
  for (let seed = 1; seed <= 60; seed++) walk(seed, isSingle, transitions);
  expect([...transitions].sort()).toEqual([
    'attached to detached',
    'attached to outdated',
    'detached to attached',
    'detached to outdated',
    'waiting to attached',
    'waiting to outdated',
  ]);
});

test('a program whose place is taken waits if it has not started, and otherwise starts again', () => {
  const [waiting, running] = [new AttachmentState(true), new AttachmentState(true)];
  running.welcomed(stateAt(1));
  running.ended({ cause: 'lost', reason: '' });
  for (const one of [waiting, running]) one.ended({ cause: 'standby', reason: '' });
  expect([waiting.phase, waiting.isStandby, running.phase]).toEqual(['waiting', true, 'outdated']);
});

test('a second welcome, an earlier revision and a state without a stream are defects', () => {
  const state = new AttachmentState(true);
  expect(() => state.received(stateAt(1))).toThrow('only an attached program');
  state.welcomed(stateAt(2));
  expect(() => state.welcomed(stateAt(3))).toThrow('one welcome');
  expect(() => state.received(stateAt(2))).toThrow('revisions');
});
