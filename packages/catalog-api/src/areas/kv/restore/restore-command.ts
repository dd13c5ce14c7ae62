import { quoteGo } from '@tribune/http-api';
import { HttpError } from '@tribune/platform/http-error';
import { COMMAND_BYTES_MAX } from '@tribune/protocol';
import { encodeCommand, type Command } from '@tribune/state-store';
import type { RestorePlan } from './restore-plan';

/** The servers apply a command in one turn of the event loop. */
const CHANGES_MAX = 16_384;
/** The leader adds the time, the author and the message. */
const BYTES_MAX = COMMAND_BYTES_MAX - 16_384;

/** One transaction. It has more operations than `/v1/txn` accepts, so that a whole prefix changes at once. */
export function restoreCommand(name: string, plan: RestorePlan): Command {
  const { changes } = plan;
  if (changes.length > CHANGES_MAX) throw tooLarge(name, plan, `${CHANGES_MAX} keys`);
  const valueBytes = changes.reduce((sum, { then }) => sum + (then?.value.length ?? 0), 0);
  const command = { type: 'txn', operations: plan.operations() } as const;
  if (valueBytes > BYTES_MAX || encodeCommand(command).length > BYTES_MAX)
    throw tooLarge(name, plan, `${Math.floor(BYTES_MAX / 1_024)} KiB`);
  return command;
}

const tooLarge = (name: string, { changes }: RestorePlan, most: string): HttpError =>
  new HttpError(
    413,
    `${changes.length} keys below ${quoteGo(name)} are different: more than one transaction can write (${most}). Restore parts of them, with longer prefixes.`,
  );
