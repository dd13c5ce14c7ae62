import { as, encodeJson, keyFields, record, writeIndented, type PrintedOf } from '@tribune/http-api';
import type { KvEntry } from '@tribune/model';
import { goBytes } from '../../go-bytes';

const entryRecord = record('DirEntry', { ...keyFields, Value: as('value', goBytes) });

export const kvEntryJson = (entry: KvEntry, hasTenants: boolean): PrintedOf<typeof entryRecord> =>
  entryRecord.print(entry, hasTenants);

/** Not cached, unlike catalog rows: a value can have half a megabyte. */
export function encodeKvEntry(entry: KvEntry, isIndented: boolean, hasTenants: boolean): string {
  return isIndented
    ? writeIndented(kvEntryJson(entry, hasTenants), '\n    ')
    : encodeJson(kvEntryJson(entry, hasTenants));
}
