import type { Authorizer } from '@tribune/acl';
import { STAGED_KEY, type KvEntry } from '@tribune/model';
import type { Topic } from '@tribune/protocol';
import {
  coversKey,
  inTenant,
  kvList,
  plainPrefixes,
  prefixWatch,
  rowAfter,
  StagedTables,
  type KeyReader,
} from '@tribune/state-store';
import { isQualified, tenantOf } from '@tribune/tenancy';
import { rowChanges, visibleTo, type Projection } from './projection';

/** Values that some clients get first, and the metadata of the node by which they are chosen. */
export const stagedTopics = (node: string): readonly Topic[] => [
  { kind: 'entries', of: STAGED_KEY },
  ...(node === '' ? [] : [{ kind: 'node', node } as const]),
];

/** The topics that have all keys below a prefix. */
export const keyTopics = (prefix: string): readonly Topic[] =>
  isQualified(prefix) ? plainPrefixes(prefix).map(topicOf) : [topicOf(prefix)];

const topicOf = (prefix: string): Topic => ({ kind: 'kvPrefix', prefix });

/** The entries below a prefix of keys. */
export const keyProjection = (prefix: string, rules: Authorizer, reader?: KeyReader): Projection<KvEntry, string> => ({
  topics: [...keyTopics(prefix), ...stagedTopics(reader?.node ?? '')],
  watch: prefixWatch(prefix),
  past: { kinds: ['kv'], subject: { of: 'keyPrefix', name: prefix } },
  bytesOf: ({ key, value }) => 128 + key.length + value.length,
  items(all) {
    const tables = inTenant(all, tenantOf(prefix));
    return kvList(visibleTo(rules, reader ? new StagedTables(tables, reader) : tables), prefix).value;
  },
  changes: (_tables, revisions) =>
    rowChanges<KvEntry>(revisions, (delta, changed) => {
      if (delta.table !== 'kv') return;
      const { key } = delta.row;
      if (coversKey(prefix, key) && rules.allows('key', 'read', key)) changed.set(key, rowAfter(delta));
    }),
});
