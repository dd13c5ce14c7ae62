import { ownChange, type ProposeResult, type StateApi } from '@tribune/protocol';
import { decodeOutcome, encodeCommand } from '@tribune/state-store';
import { inDefaultTenant } from '@tribune/tenancy';
import { writeOf } from '../load/target';

const ORIGIN = ownChange('bench');

/** Sends write number `n` as a Tribune command. */
export function putOnState(state: StateApi, n: number): Promise<ProposeResult> {
  const { key, value } = writeOf(n);
  return state.propose(
    encodeCommand({ type: 'kv', operation: { verb: 'set', key: inDefaultTenant(key), value, flags: 0n } }),
    '',
    ORIGIN,
  );
}

/** In one process all answers are equal, so only the first is checked. */
let sound: Uint8Array | undefined;

export function checkPut(answer: unknown): void {
  const result = answer as ProposeResult;
  if (result.kind !== 'applied') throw new Error(`the write is ${result.kind}`);
  if (result.outcome === sound) return;
  const outcome = decodeOutcome(result.outcome);
  if (outcome.kind !== 'done' || !outcome.ok) throw new Error(`the write came to ${outcome.kind}`);
  sound = result.outcome;
}
