import { may, toRead, type Authorizer } from '@tribune/acl';
import { inPartitionOf, STAGED_KEY, type KvEntry } from '@tribune/model';
import type { Topic } from '@tribune/protocol';
import {
  coversKey,
  inTenant,
  kvGet,
  kvList,
  plainPrefixes,
  prefixWatch,
  rowAfter,
  StagedTables,
  type KeyReader,
  type ReadTables,
} from '@tribune/state-store';
import { isQualified, localName, tenantOf, type StoredName } from '@tribune/tenancy';
import { rowChanges, visibleTo, type Projection } from './projection';

/** Values that some clients get first, and the metadata of the node by which they are chosen, which is in the partition of the keys. */
export const stagedTopics = (node: string, keys: StoredName): readonly Topic[] => [
  { kind: 'entries', of: STAGED_KEY },
  ...(node === '' ? [] : [{ kind: 'node', node: inPartitionOf(keys, localName(node)) } as const]),
];

/** The topics that have all keys below a prefix. */
export const keyTopics = (prefix: StoredName): readonly Topic[] =>
  isQualified(prefix) ? plainPrefixes(prefix).map(topicOf) : [topicOf(prefix)];

const topicOf = (prefix: StoredName): Topic => ({ kind: 'kvPrefix', prefix });

/** The entries below a prefix of keys. */
export const keyProjection = (
  prefix: StoredName,
  rules: Authorizer,
  reader?: KeyReader,
): Projection<KvEntry, StoredName> => ({
  topics: [...keyTopics(prefix), ...stagedTopics(reader?.node ?? '', prefix)],
  watch: prefixWatch(prefix),
  past: { kinds: ['kv'], subject: { of: 'keyPrefix', name: prefix } },
  bytesOf: ({ key, value }) => 128 + key.length + value.length,
  items: (all) => kvList(seenBy(rules, reader, inTenant(all, tenantOf(prefix))), prefix).value,
  changes: changesOf(rules, (key) => coversKey(prefix, key)),
});

/** The entry of one key, without the others that begin like it. */
export const oneKeyProjection: typeof keyProjection = (key, rules, reader) => ({
  ...keyProjection(key, rules, reader),
  items(all) {
    const entry = kvGet(seenBy(rules, reader, inTenant(all, tenantOf(key))), key).value;
    return entry ? [entry] : [];
  },
  changes: changesOf(rules, (other) => other === key),
});

const seenBy = (rules: Authorizer, reader: KeyReader | undefined, tables: ReadTables): ReadTables =>
  visibleTo(rules, reader ? new StagedTables(tables, reader) : tables);

const changesOf =
  (rules: Authorizer, isWatched: (key: StoredName) => boolean): Projection<KvEntry, StoredName>['changes'] =>
  (_tables, revisions) =>
    rowChanges<KvEntry>(revisions, (delta, changed) => {
      if (delta.table !== 'kv') return;
      const { key } = delta.row;
      if (isWatched(key) && may(rules, toRead.key(key))) changed.set(key, rowAfter(delta));
    });
