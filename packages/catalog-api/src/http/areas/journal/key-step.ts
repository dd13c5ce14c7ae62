import { KEY_PROPOSAL, keyChangeIn, type KeyChange } from '@tribune/model';
import { MESSAGE_BYTES_MAX } from '@tribune/protocol';
import type { DeltaOf } from '@tribune/state-store';

/** How a person ends a proposal or a canary value. */
export type Outcome = 'approved' | 'released' | 'withdrawn';

const OUTCOME = /^(approved|released|withdrawn)(?:$|: )/;

/** Every outcome deletes the entry, so the message of the deletion names it. */
export const closingMessage = (outcome: Outcome, reason: string): string =>
  Buffer.from(reason === '' ? outcome : `${outcome}: ${reason}`)
    .subarray(0, MESSAGE_BYTES_MAX)
    .toString()
    .replace(/\ufffd+$/, '');

/** The members of an event that is about a proposal or a canary value. */
export function keyStepJson({ op, row }: DeltaOf<'entries'>, message: string): Record<string, unknown> {
  const change = keyChangeIn(row.value);
  const Step = row.kind === KEY_PROPOSAL ? 'proposal' : 'canary';
  const common = { Step, ProposedBy: change?.Author };
  if (op === 'put') return { ...common, Action: Step === 'proposal' ? proposalAction(change) : canaryAction(change) };
  const [prefix = '', outcome = 'ended'] = OUTCOME.exec(message) ?? [];
  return { ...common, Action: `${Step} ${outcome}`, Message: message.slice(prefix.length) };
}

const proposalAction = (change: KeyChange | undefined): string =>
  change && change.Value === undefined ? 'deletion proposed' : `proposed${selectorsOf(change)}`;

const canaryAction = (change: KeyChange | undefined): string =>
  change?.Ended === undefined ? `canary started${selectorsOf(change)}` : 'canary rolled back';

const selectorsOf = (change: KeyChange | undefined): string => (change?.First ? ` for ${change.First.join(', ')}` : '');
