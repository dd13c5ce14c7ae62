import { quoteGo } from '@tribune/http-api';
import { HttpError } from '@tribune/platform/http-error';
import { COMMAND_BYTES_MAX, KV_VALUE_BYTES_MAX, LARGE_COMMAND_BYTES_MAX } from '@tribune/protocol';
import { encodeCommand, type Command } from '@tribune/state-store';
import type { RestorePlan } from './restore-plan';

/** The servers apply a command in one turn of the event loop. */
const CHANGES_MAX = 16_384;
/** The leader adds the time, the author and the message. */
const STAMP_BYTES = 16_384;
const BYTES_MAX = COMMAND_BYTES_MAX - STAMP_BYTES;
const LARGE_BYTES_MAX = LARGE_COMMAND_BYTES_MAX - STAMP_BYTES;

/** One transaction. It has more operations than `/v1/txn` accepts, so that a whole prefix changes at once. */
export function restoreCommand(name: string, plan: RestorePlan): Command {
  const { changes } = plan;
  if (changes.length > CHANGES_MAX) throw tooLarge(name, plan, `${CHANGES_MAX} keys`);
  const sizes = changes.map(({ then }) => then?.value.length ?? 0);
  // Values that needed a raised limit come on top, so that any single key can be restored.
  const bytesMax = Math.min(BYTES_MAX + sum(sizes.filter((size) => size > KV_VALUE_BYTES_MAX)), LARGE_BYTES_MAX);
  const command = { type: 'txn', operations: plan.operations() } as const;
  if (sum(sizes) > bytesMax || encodeCommand(command).length > bytesMax)
    throw tooLarge(name, plan, `${Math.floor(bytesMax / 1_024)} KiB`);
  return command;
}

const sum = (sizes: readonly number[]): number => sizes.reduce((total, size) => total + size, 0);

const tooLarge = (name: string, { changes }: RestorePlan, most: string): HttpError =>
  new HttpError(
    413,
    `${changes.length} keys below ${quoteGo(name)} are different: more than one transaction can write (${most}). Restore parts of them, with longer prefixes.`,
  );
