import { CLUSTER_ID } from '@tribune/model';
import { declareSize } from '@tribune/platform';
import type { Topic } from '@tribune/protocol';
import {
  encodeChunks,
  sharedIndexes,
  TopicFilter,
  topicSnapshot,
  type ReadTables,
  type StateMachine,
} from '@tribune/state-store';
import type { FeedSource } from './feed-hub';
import { candidateTopics } from './topic-candidates';

/** The feed's access to the state machine. */
export function feedSourceOf(machine: StateMachine): FeedSource {
  return {
    get revision() {
      return machine.revision;
    },
    get lineage() {
      const { entries, indexes } = machine.view.tables;
      const cluster = entries.get(CLUSTER_ID.kind, CLUSTER_ID.name);
      return cluster && `${cluster.value}.${indexes.floor}`;
    },
    sharedIndexes: () => sharedIndexes(machine.view.tables),
    snapshot: (topic) => snapshotOf(machine, topic),
    candidates: (deltas) => candidateTopics(machine.view.tables, deltas),
    selector(topic) {
      const filter = new TopicFilter(topic, machine.view.tables);
      return { select: (deltas) => filter.next(machine.view.tables, deltas) };
    },
  };
}

/** Rows of a node or a small service: listed at once, which is cheaper than a snapshot of all tables. */
const INSTANCES_AT_ONCE = declareSize({ name: 'raft-core.instancesAtOnce', default: 64, min: 1 });
/** The same for a KV prefix, in bytes of its rows: reading a single key subscribes to such a topic. */
const PREFIX_BYTES_AT_ONCE = declareSize({ name: 'raft-core.prefixBytesAtOnce', default: 65_536, min: 256 });
const ROW_BYTES = 256;

function snapshotOf(machine: StateMachine, topic: Topic): Iterable<Uint8Array> {
  const { tables } = machine.view;
  // Rows never change, so the list keeps their revision. Even few of them can be large, and are encoded when they are read.
  if (isSmall(tables, topic)) return encodeChunks([...topicSnapshot(tables, topic)]);
  return encodeChunks(topicSnapshot(machine.snapshot().tables, topic));
}

function isSmall(tables: ReadTables, topic: Topic): boolean {
  switch (topic.kind) {
    case 'node':
      return true;
    case 'service':
      return !INSTANCES_AT_ONCE.isExceededBy(tables.services.named(topic.service).length);
    case 'kvPrefix': {
      let bytes = tables.tombstones.withPrefix(topic.prefix).length * ROW_BYTES;
      tables.kv.eachWithPrefix(
        topic.prefix,
        ({ value }) => !PREFIX_BYTES_AT_ONCE.isExceededBy((bytes += ROW_BYTES + value.length)),
      );
      return !PREFIX_BYTES_AT_ONCE.isExceededBy(bytes);
    }
    default:
      return false;
  }
}
