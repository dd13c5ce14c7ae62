import type { ProposeResult } from '@tribune/protocol';
import type { Outcome } from '../commands/outcome';
import { decodeOutcome, encodeOutcome } from './outcome-codec';

type Applied = Extract<ProposeResult, { readonly kind: 'applied' }>;

/** The most frequent outcomes, encoded once. */
const DONE = { true: encodeOutcome({ kind: 'done', ok: true }), false: encodeOutcome({ kind: 'done', ok: false }) };

/** The rows of a transaction are encoded only for another process. */
class AppliedTxn implements Applied {
  readonly kind = 'applied';

  constructor(
    readonly revision: number,
    readonly decoded: Outcome,
  ) {}

  get outcome(): Uint8Array {
    return encodeOutcome(this.decoded);
  }
}

/** What a server answers to a command that it has applied. */
export function appliedResult(revision: number, outcome: Outcome): Applied {
  if (outcome.kind === 'txn') return new AppliedTxn(revision, outcome);
  return {
    kind: 'applied',
    revision,
    outcome: outcome.kind === 'done' ? DONE[`${outcome.ok}`] : encodeOutcome(outcome),
  };
}

export const outcomeOf = (result: Applied): Outcome =>
  result instanceof AppliedTxn ? result.decoded : decodeOutcome(result.outcome);
