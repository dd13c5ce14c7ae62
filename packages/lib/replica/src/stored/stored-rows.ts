import { TENANCY } from '@tribune/model';
import type { Topic } from '@tribune/protocol';
import {
  decodeDeltas,
  encodeDeltas,
  isInstanceOf,
  Tables,
  topicSnapshot,
  type Delta,
  type ReadTables,
} from '@tribune/state-store';
import { decodedName } from '@tribune/tenancy';
import type { RowChange } from './row-changes';
import type { ShownRow } from './values';

/** A larger topic is not stored, because each of its changes would cost too much time. */
const ROWS_MAX = 10_000;

/** Queries read the switch for tenants, whatever their topic. */
const SWITCH: Topic = { kind: 'entries', of: TENANCY.kind };

/** Only these topics are stored. Keys, sessions and all else never are. */
export const isDiscoveryTopic = ({ kind }: Topic): boolean =>
  kind === 'service' || kind === 'node' || kind === 'catalog';

/** Returns whether a topic has nothing but indexes, as that of a name that does not exist. */
export function isVacant(tables: ReadTables, topic: Topic): boolean {
  for (const { table } of topicSnapshot(tables, topic)) if (table === 'nodes' || table === 'services') return false;
  return true;
}

/** Returns undefined if the topic is too large. */
export function encodeTopic(tables: ReadTables, topic: Topic): string | undefined {
  const rows: Delta[] = [...topicSnapshot(tables, SWITCH)];
  for (const row of topicSnapshot(tables, topic)) if (rows.push(row) > ROWS_MAX) return undefined;
  return Buffer.from(encodeDeltas(rows)).toString('base64');
}

export interface StoredTopic {
  readonly topic: Topic;
  readonly text: string;
}

/** Returns the topic of an entry with rows, and undefined for any other key. */
export function topicOfKey(key: string): Topic | undefined {
  const [, kind, name = ''] = /^(?:catalog$|(node|service)\/(.*))/s.exec(key) ?? [undefined, 'other'];
  if (kind === 'node') return { kind, node: decodedName(name) };
  if (kind === 'service') return { kind, service: decodedName(name) };
  return kind === undefined ? { kind: 'catalog' } : undefined;
}

export const rowsIn = (tables: ReadTables, topics: readonly Topic[]): readonly ShownRow[] =>
  catalogRows(tables, topics).map(({ row }) => row as ShownRow);

/** Decodes topics from the oldest to the newest, so that each replaces what the others say about its subject. Keeps only `wanted`. */
export function decodeTopics(stored: readonly StoredTopic[], wanted: readonly Topic[]): ReadTables {
  const tables = new Tables();
  for (const { topic, text } of stored) {
    const deltas = decodeDeltas(Buffer.from(text, 'base64'));
    const rows = new Set<object>(deltas.map(({ row }) => row));
    for (const { table, row } of deltas) tables.table(table).put(row);
    const gone = catalogRows(tables, [topic]).filter(
      (delta) => !rows.has(delta.row) && isGone(delta, topic, tables, rows),
    );
    for (const { table, row } of gone) tables.table(table).remove(row);
  }
  return stored.length === wanted.length ? tables : copyOf(tables, wanted);
}

function copyOf(tables: ReadTables, topics: readonly Topic[]): Tables {
  const copy = new Tables();
  for (const topic of [SWITCH, ...topics])
    for (const { table, row } of topicSnapshot(tables, topic)) copy.table(table).put(row);
  return copy;
}

/** Returns a copy whose nodes, instances and checks have taken over their changes. */
export function revisedRows(
  tables: ReadTables,
  topics: readonly Topic[],
  changeOf: (row: ShownRow) => RowChange,
): ReadTables {
  const copy = copyOf(tables, topics);
  for (const { table, row } of catalogRows(tables, topics)) {
    const change = changeOf(row as ShownRow);
    if (change.status === '') copy.table(table).remove(row);
    else copy.table(table).put({ ...row, ...change } as typeof row);
  }
  return copy;
}

const catalogRows = (tables: ReadTables, topics: readonly Topic[]): Delta[] =>
  topics.flatMap((topic) => [...topicSnapshot(tables, topic)]).filter(({ table }) => CATALOG_TABLES.has(table));

const CATALOG_TABLES: ReadonlySet<string> = new Set(['nodes', 'services', 'checks']);

/** A row that a topic lacks was deleted. A service only tells that of its own instances, and of the checks of the nodes that it still has. */
function isGone({ table, row }: Delta, topic: Topic, { nodes }: ReadTables, present: ReadonlySet<object>): boolean {
  if (topic.kind !== 'service') return true;
  if (table === 'services') return isInstanceOf(topic.service.toLowerCase(), row);
  return table === 'checks' && (row.serviceId !== '' || present.has(nodes.get(row.node) ?? {}));
}
