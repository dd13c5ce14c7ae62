import { quoteGo } from '@tribune/http-api';
import { isRecordKey } from '@tribune/model';
import { HttpError } from '@tribune/platform/http-error';
import type { Command, ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { FoundTarget } from '../../history/restore-target';
import { BULK_KEYS_MAX, exceededBulkLimit } from '../bulk-limits';
import { hasSameContent, type RestorePlan } from './restore-plan';

/** One transaction. It has more operations than `/v1/txn` accepts, so that a whole prefix changes at once. */
export function restoreCommand(name: string, plan: RestorePlan): Command {
  const operations = plan.operations();
  const limit = exceededBulkLimit(operations);
  if (limit) throw tooLarge(name, String(operations.length), limit);
  return { type: 'txn', operations };
}

/** Counts the keys that a restore will certainly write, so that the journal is read no further than to the first one too many. */
export function refusingEarly(name: string): FoundTarget<'kv'> {
  let count = 0;
  return (key, { entry, isKnown }, tables, undone = Infinity) => {
    const now = tables.kv.get(key);
    if (!isKnown || now?.session || isRecordKey(key) || hasSameContent(now, entry)) return;
    if (lastWriteOf(tables, key) > undone) return;
    if (++count > BULK_KEYS_MAX) throw tooLarge(name, `At least ${count}`, `${BULK_KEYS_MAX} keys`);
  };
}

/** The revision at which a key was last written or deleted. */
export const lastWriteOf = ({ kv, tombstones }: ReadTables, key: StoredName): number =>
  kv.get(key)?.modifyIndex ??
  Math.max(tombstones.get(key)?.index ?? 0, ...tombstones.treesAbove(key).map(({ index }) => index));

const tooLarge = (name: string, count: string, most: string): HttpError =>
  new HttpError(
    413,
    `${count} keys below ${quoteGo(name)} are different: more than one transaction can write (${most}). Restore parts of them, with longer prefixes.`,
  );
