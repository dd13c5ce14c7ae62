import { STAGED_KEY, type HealthCheck, type ServiceInstance } from '@tribune/model';
import type { Topic } from '@tribune/protocol';
import { isUnder, type StoredName } from '@tribune/tenancy';
import {
  connectIndexName,
  entryIndexName,
  EXTINCTION_INDEX,
  REAPED_INDEX,
  RESTORED_INDEX,
  serviceIndexName,
} from '../tables/indexes';
import { SERVICE_DEFAULTS, TERMINATING_GATEWAY } from '../queries/linked-gateways';
import { connectTarget } from '../tables/services';
import type { ReadTables } from '../tables/tables';
import type { Delta, TableName, TombstoneRow } from './delta';

/** Equal topics have equal keys. */
export function topicKey(topic: Topic): string {
  switch (topic.kind) {
    case 'all':
    case 'catalog':
    case 'sessions':
    case 'settings':
      return topic.kind;
    case 'node':
      return `node/${topic.node.toLowerCase()}`;
    case 'service':
      return `service/${topic.service.toLowerCase()}`;
    case 'kvPrefix':
      return `kvPrefix/${topic.prefix}`;
    case 'entries':
      return `entries/${topic.of}`;
  }
}

const CATALOG_TABLES: ReadonlySet<TableName> = new Set(['nodes', 'services', 'checks', 'coordinates']);

/**
 * Whether a row belongs to a topic, for the topics where the row alone decides: all but `service`. Index rows are
 * handled separately.
 */
export function isRowOf(topic: Exclude<Topic, { kind: 'service' }>, delta: Delta): boolean {
  switch (topic.kind) {
    case 'all':
      return true;
    case 'catalog':
      return CATALOG_TABLES.has(delta.table);
    case 'sessions':
    case 'settings':
      return delta.table === topic.kind;
    case 'node':
      return isOnNode(delta, topic.node.toLowerCase());
    case 'kvPrefix':
      if (delta.table === 'kv') return delta.row.key.startsWith(topic.prefix);
      return delta.table === 'tombstones' && concerns(delta.row, topic.prefix);
    case 'entries':
      return delta.table === 'entries' && delta.row.kind === topic.of;
  }
}

function isOnNode(delta: Delta, node: string): boolean {
  const onNode = delta.table === 'nodes' || delta.table === 'services' || delta.table === 'checks';
  return onNode && delta.row.node.toLowerCase() === node;
}

/** Deletions below the prefix, and of trees that contain it. */
function concerns(row: TombstoneRow, prefix: StoredName): boolean {
  return row.key.startsWith(prefix) || (row.tree && isUnder(row.key, prefix));
}

/** Whether subscribers of this topic need this index row. Queries on the topic read no other, except those of the gateways to a service. */
export function isIndexOf(topic: Topic, name: string): boolean {
  if (topic.kind === 'all') return true;
  if (topic.kind !== 'catalog') return indexNamesOf(topic).includes(name);
  return CATALOG_INDEXES.has(name) || name.startsWith('service.') || name.startsWith('connect.');
}

/** Names of the index rows of topics with a fixed number of them, independent of the number of services. */
export function indexNamesOf(topic: Exclude<Topic, { kind: 'all' | 'catalog' }>): readonly string[] {
  switch (topic.kind) {
    case 'sessions':
    case 'settings':
      return [topic.kind, RESTORED_INDEX];
    case 'node':
      return NODE_INDEXES;
    case 'service':
      return [...SERVICE_INDEXES, serviceIndexName(topic.service), connectIndexName(topic.service)];
    case 'kvPrefix':
      return ['kv', 'tombstones', entryIndexName(STAGED_KEY), RESTORED_INDEX, REAPED_INDEX];
    case 'entries':
      return [entryIndexName(topic.of), RESTORED_INDEX];
  }
}

const CATALOG_INDEXES: ReadonlySet<string> = new Set([
  'nodes',
  'services',
  'checks',
  'coordinates',
  EXTINCTION_INDEX,
  RESTORED_INDEX,
]);
const NODE_INDEXES: readonly string[] = ['nodes', 'services', 'checks', RESTORED_INDEX];
const SERVICE_INDEXES: readonly string[] = [
  ...NODE_INDEXES,
  EXTINCTION_INDEX,
  ...[TERMINATING_GATEWAY, SERVICE_DEFAULTS].map(entryIndexName),
];

/** These indexes also rise with rows outside a topic. Agents know them by position, so names are only ever appended. */
export const SHARED_INDEXES: readonly string[] = [
  ...['nodes', 'services', 'checks', 'kv', 'tombstones', EXTINCTION_INDEX],
  ...[STAGED_KEY, TERMINATING_GATEWAY, SERVICE_DEFAULTS].map(entryIndexName),
  REAPED_INDEX,
];

export const sharedIndexes = ({ indexes }: ReadTables): readonly number[] =>
  SHARED_INDEXES.map((name) => indexes.get(name));

/** Instances of the service, and those that accept Connect traffic for it. `service` is in lower case. */
export function isInstanceOf(service: string, instance: ServiceInstance): boolean {
  return instance.service.toLowerCase() === service || connectTarget(instance)?.toLowerCase() === service;
}

export function isCheckNamed(service: string, check: HealthCheck): boolean {
  return check.serviceName !== '' && check.serviceName.toLowerCase() === service;
}
