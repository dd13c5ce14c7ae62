import type { KvEntry } from '@tribune/model';
import { declareSize } from '@tribune/platform';
import { isQualified, localName, truncated, type StoredName } from '@tribune/tenancy';
import { STAGED_INDEX } from '../staging/staged-tables';
import { REAPED_INDEX } from '../tables/indexes';
import { indexed } from './indexed';
import { plainPrefixes, spansNamespaces } from '../tables/key-prefix';
import type { ReadTables } from '../tables/tables';
import type { Indexed } from '../view/view';

/** An entry's own revision, so that other keys do not wake its readers. For a missing key, the index of the store. */
export function kvGet(tables: ReadTables, key: StoredName): Indexed<KvEntry | undefined> {
  const entry = tables.kv.get(key);
  return indexed(entry ? Math.max(entry.modifyIndex, seenIndex(tables)) : storeIndex(tables), entry, [`kv/${key}`]);
}

export function kvList(tables: ReadTables, prefix: StoredName): Indexed<readonly KvEntry[]> {
  const entries = tables.kv.withPrefix(prefix);
  let newest = 0;
  for (const entry of entries) if (entry.modifyIndex > newest) newest = entry.modifyIndex;
  return indexed(prefixIndex(tables, prefix, newest), entries, prefixWatch(prefix));
}

/** The rest of a folder is skipped after this many keys. Reading fewer takes less time than a new search in the tree. */
const FOLDER_KEYS_READ = declareSize({ name: 'state-store.folderKeysRead', default: 16, min: 2 });

/**
 * Keys with a prefix. With a separator, each is cut after the first separator that follows the prefix, without
 * duplicates.
 */
export function kvKeys(tables: ReadTables, prefix: StoredName, separator = ''): Indexed<readonly StoredName[]> {
  const keys: StoredName[] = [];
  let newest = 0;
  let inFolder = 0;
  const isWide = spansNamespaces(prefix);
  // The index of any other prefix is that of its newest key, which only reading all of them finds.
  const maySkip = hasStoreIndex(prefix);
  tables.kv.eachWithPrefix(prefix, (entry) => {
    if (entry.modifyIndex > newest) newest = entry.modifyIndex;
    const key = cutAfter(entry.key, isWide ? prefixEnd(prefix, entry.key) : prefix.length, separator);
    // Keys that become equal are adjacent, since they share a prefix.
    if (keys[keys.length - 1] !== key) {
      keys.push(key);
      inFolder = 0;
    }
    if (!maySkip || !FOLDER_KEYS_READ.isReachedBy(++inFolder)) return undefined;
    inFolder = 0;
    return key;
  });
  return indexed(prefixIndex(tables, prefix, newest), keys, prefixWatch(prefix));
}

/** The qualifiers of namespaces have different lengths. */
const prefixEnd = (prefix: string, key: string): number =>
  key.length - localName(key).length + localName(prefix).length;

function cutAfter(key: StoredName, from: number, separator: string): StoredName {
  if (separator === '') return key;
  const at = key.indexOf(separator, from);
  return at < 0 ? key : truncated(key, at + separator.length);
}

const hasStoreIndex = (prefix: StoredName): boolean => prefix === '' || spansNamespaces(prefix);

/** The newest write or deletion below the prefix; the index of the store if there is none. A reaped one may have been there. */
function prefixIndex(tables: ReadTables, prefix: StoredName, newest: number): number {
  if (hasStoreIndex(prefix)) return storeIndex(tables);
  // Deleting a tree above an empty prefix changes none of its keys. A cached response notices that by the indexes that it has read.
  if (newest === 0) tables.indexes.get('tombstones');
  const known = Math.max(newest, tables.tombstones.maxIndexWithPrefix(prefix), seenIndex(tables));
  return known > 0 ? Math.max(known, tables.indexes.get(REAPED_INDEX)) : storeIndex(tables);
}

/** At least that of the last restore. */
const seenIndex = (tables: ReadTables): number => tables.indexes.get(STAGED_INDEX);

function storeIndex(tables: ReadTables): number {
  return Math.max(tables.indexes.get('kv'), tables.indexes.get('tombstones'), seenIndex(tables));
}

export function prefixWatch(prefix: StoredName): readonly string[] {
  return isQualified(prefix) ? plainPrefixes(prefix).map(watchOf) : [watchOf(prefix)];
}

const watchOf = (prefix: string): string => (prefix === '' ? 'kv' : `kv-prefix/${prefix}`);
