import { quoteGo } from '@tribune/http-api';
import { isRecordKey } from '@tribune/model';
import { HttpError } from '@tribune/platform/http-error';
import { COMMAND_BYTES_MAX, KV_VALUE_BYTES_MAX, LARGE_COMMAND_BYTES_MAX } from '@tribune/protocol';
import { encodeCommand, type Command, type ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { FoundTarget } from '../../history/restore-target';
import { hasSameContent, type RestorePlan } from './restore-plan';

/** The servers apply a command in one turn of the event loop. */
export const CHANGES_MAX = 16_384;
/** The leader adds the time, the author and the message. */
const STAMP_BYTES = 16_384;
export const BYTES_MAX = COMMAND_BYTES_MAX - STAMP_BYTES;
const LARGE_BYTES_MAX = LARGE_COMMAND_BYTES_MAX - STAMP_BYTES;

/** One transaction. It has more operations than `/v1/txn` accepts, so that a whole prefix changes at once. */
export function restoreCommand(name: string, plan: RestorePlan): Command {
  const { changes } = plan;
  if (changes.length > CHANGES_MAX) throw tooLarge(name, String(changes.length), `${CHANGES_MAX} keys`);
  const sizes = changes.map(({ then }) => then?.value.length ?? 0);
  // Values that needed a raised limit come on top, so that any single key can be restored.
  const bytesMax = Math.min(BYTES_MAX + sum(sizes.filter((size) => size > KV_VALUE_BYTES_MAX)), LARGE_BYTES_MAX);
  const command = { type: 'txn', operations: plan.operations() } as const;
  if (sum(sizes) > bytesMax || encodeCommand(command).length > bytesMax)
    throw tooLarge(name, String(changes.length), `${Math.floor(bytesMax / 1_024)} KiB`);
  return command;
}

/** Counts the keys that a restore will certainly write, so that the journal is read no further than to the first one too many. */
export function refusingEarly(name: string): FoundTarget<'kv'> {
  let count = 0;
  return (key, { entry, isKnown }, tables, undone = Infinity) => {
    const now = tables.kv.get(key);
    if (!isKnown || now?.session || isRecordKey(key) || hasSameContent(now, entry)) return;
    if (lastWriteOf(tables, key) > undone) return;
    if (++count > CHANGES_MAX) throw tooLarge(name, `At least ${count}`, `${CHANGES_MAX} keys`);
  };
}

/** The revision at which a key was last written or deleted. */
export const lastWriteOf = ({ kv, tombstones }: ReadTables, key: StoredName): number =>
  kv.get(key)?.modifyIndex ??
  Math.max(tombstones.get(key)?.index ?? 0, ...tombstones.treesAbove(key).map(({ index }) => index));

const sum = (sizes: readonly number[]): number => sizes.reduce((total, size) => total + size, 0);

const tooLarge = (name: string, count: string, most: string): HttpError =>
  new HttpError(
    413,
    `${count} keys below ${quoteGo(name)} are different: more than one transaction can write (${most}). Restore parts of them, with longer prefixes.`,
  );
