import { SLICE_MS, systemClock } from '@tribune/platform';
import { StateMachine } from '@tribune/state-store';
import { comparing, type Difference } from '../compare/compare-states';
import { convertedRecords } from '../compare/compared-records';
import type { PlacedSnapshot } from './converted-snapshot';
import { ConvertedState } from './converted-state';
import type { FollowerStore } from './follower-store';

export interface Reference {
  /** The state that results from Consul's snapshot, at the revision of the replayed one. */
  readonly state: ConvertedState;
  /** The replayed state is the first of the two. */
  readonly differences: readonly Difference[];
}

/**
 * Compares a replayed state with a snapshot of Consul, in slices. The entries that the replay is ahead are applied to a copy of the
 * snapshot first.
 */
export async function compareWithSnapshot(
  replayed: ReturnType<StateMachine['snapshot']>,
  { base, chunks }: PlacedSnapshot,
  store: FollowerStore,
  signal?: AbortSignal,
): Promise<Reference> {
  const machine = new StateMachine();
  const state = new ConvertedState(machine, store);
  await state.load(base, until(signal, chunks));
  await state.advance(replayed.revision);
  const [first, second] = [replayed.tables, machine.view.tables];
  const steps = comparing(convertedRecords(first, second), convertedRecords(second, first), true);
  for (let untilMs = 0; ;) {
    const step = steps.next();
    if (step.done) return { state, differences: step.value.differences };
    if (systemClock.monotonicMs() < untilMs) continue;
    await new Promise(setImmediate);
    signal?.throwIfAborted();
    untilMs = systemClock.monotonicMs() + SLICE_MS;
  }
}

function* until<Item>(signal: AbortSignal | undefined, items: Iterable<Item>): Generator<Item> {
  for (const item of items) {
    signal?.throwIfAborted();
    yield item;
  }
}
