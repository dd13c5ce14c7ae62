import { decodeRecord, NO_RECORD, type DirectoryRecord, type KvEntry } from '@tribune/model';
import { isConfirmed, sealedAt } from '@tribune/state-store';
import type { ObjectId, StoredObjects } from './objects';

/**
 * Returns what a plan may rely on in a stored record, or undefined if a confirmed one is damaged. A record that was written as an
 * ordinary key says nothing, unless the last apply has sealed the very same bytes. Such a copy holds for the objects that were
 * restored, too. Older objects stay out of it, because deleting the record has released them.
 */
export function trustedRecord(stored: StoredObjects, row: KvEntry): DirectoryRecord | undefined {
  if (isConfirmed(stored.tables, row)) return decodeRecord(row.value);
  const revision = sealedAt(stored.tables, row);
  const copy = revision > 0 ? decodeRecord(row.value) : undefined;
  if (!copy) return NO_RECORD;
  const isRestored = (id: ObjectId): boolean => (stored.find(id)?.createIndex ?? 0) > revision;
  return { ...copy, managed: copy.managed.filter(isRestored), borrowed: copy.borrowed.filter(isRestored), undone: 0 };
}
