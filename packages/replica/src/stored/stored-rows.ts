import { TENANCY } from '@tribune/model';
import type { Topic } from '@tribune/protocol';
import { decodeDeltas, encodeDeltas, Tables, topicSnapshot, type Delta, type ReadTables } from '@tribune/state-store';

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

export function decodeTopics(texts: readonly string[]): ReadTables {
  const tables = new Tables();
  for (const text of texts)
    for (const { table, row } of decodeDeltas(Buffer.from(text, 'base64'))) tables.table(table).put(row);
  return tables;
}
