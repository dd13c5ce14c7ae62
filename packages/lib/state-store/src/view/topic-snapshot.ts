import type { ServiceInstance } from '@tribune/model';
import type { Topic } from '@tribune/protocol';
import { DEFAULT_TENANT, lowerCased, NO_NAME, type StoredName } from '@tribune/tenancy';
import { possibleGateways, SERVICE_DEFAULTS } from '../queries/linked-gateways';
import { allRows } from '../snapshot/chunks';
import { serviceIndexName } from '../tables/indexes';
import type { ReadTables, Tables } from '../tables/tables';
import { isKeyUnder } from '../tenancy/stored-names';
import { inTenant } from '../tenancy/tenant-tables';
import type { Delta, Rows, TableName } from './delta';
import { indexNamesOf, isCheckNamed, isIndexOf } from './topics';

/** All rows of a topic, as puts. Lazy: needs a clone of tables that change meanwhile. */
export function topicSnapshot(tables: ReadTables, topic: Topic): Iterable<Delta> {
  return topic.kind === 'all' ? allRows(tables as Tables) : partialSnapshot(tables, topic);
}

function* partialSnapshot(tables: ReadTables, topic: Exclude<Topic, { kind: 'all' }>): Generator<Delta> {
  yield* indexRows(tables, topic);
  switch (topic.kind) {
    case 'catalog':
      yield* puts('nodes', tables.nodes.rows());
      yield* puts('services', tables.services.rows());
      yield* puts('checks', tables.checks.rows());
      yield* puts('coordinates', tables.coordinates.rows());
      return;
    case 'sessions':
      yield* puts('sessions', tables.sessions.rows());
      return;
    case 'settings':
      yield* puts('settings', tables.settings.rows());
      return;
    case 'node':
      yield* nodeRows(tables, topic.node);
      return;
    case 'service':
      yield* serviceRows(tables, topic.service);
      return;
    case 'kvPrefix':
      yield* keyRows(tables, topic.prefix);
      return;
    case 'entries':
      yield* puts('entries', tables.entries.ofKind(topic.of));
  }
}

function* indexRows(tables: ReadTables, topic: Exclude<Topic, { kind: 'all' }>): Generator<Delta> {
  if (topic.kind === 'catalog') {
    for (const row of tables.indexes.rows()) if (isIndexOf(topic, row.name)) yield put('indexes', row);
    return;
  }
  for (const name of indexNamesOf(topic)) {
    const index = tables.indexes.get(name);
    if (index > 0) yield put('indexes', { name, index });
  }
}

/** The empty prefix covers only the default tenant. */
function* keyRows(tables: ReadTables, prefix: StoredName): Generator<Delta> {
  const tombstones = tables.tombstones.withPrefix(prefix).filter(({ key }) => isKeyUnder(tables, prefix, key));
  yield* puts('tombstones', [...tables.tombstones.treesAbove(prefix), ...tombstones]);
  yield* puts('kv', (prefix === '' ? inTenant(tables, DEFAULT_TENANT) : tables).kv.withPrefix(prefix));
}

function* nodeRows(tables: ReadTables, name: StoredName): Generator<Delta> {
  const node = tables.nodes.get(name);
  if (node) yield put('nodes', node);
  yield* puts('services', tables.services.onNode(name));
  yield* puts('checks', tables.checks.onNode(name));
}

/** The configuration entries in the topic of a service. Its other rows are about nodes and services. */
export const serviceEntries = (tables: ReadTables, service: StoredName): Iterable<Delta> =>
  puts('entries', [...possibleGateways(tables, service), ...tables.entries.spellings(SERVICE_DEFAULTS, service)]);

const gatewayNames = (tables: ReadTables, service: StoredName): readonly StoredName[] =>
  possibleGateways(tables, service).map(({ name }) => name);

/** The instances in the topic of a service. A native one is included twice, and a replica stores it once. */
export const topicInstances = (
  tables: ReadTables,
  service: StoredName,
  gateways = gatewayNames(tables, service),
): readonly ServiceInstance[] => [...tables.services.named(service), ...tables.services.connectFor(service, gateways)];

function* serviceRows(tables: ReadTables, service: StoredName): Generator<Delta> {
  const names = gatewayNames(tables, service);
  yield* serviceEntries(tables, service);
  yield* puts(
    'indexes',
    names.flatMap((name) => tables.indexes.find({ name: serviceIndexName(name), index: 0 }) ?? []),
  );
  const instances = topicInstances(tables, service, names);
  for (const name of new Set(instances.map((instance) => lowerCased(instance.node)))) {
    yield* hostRows(tables, name);
  }
  for (const instance of instances) {
    yield put('services', instance);
    for (const check of tables.checks.ofInstance(instance.node, instance.id))
      if (!isCheckNamed(service.toLowerCase(), check)) yield put('checks', check);
  }
  yield* puts('checks', tables.checks.ofService(service));
}

/** The rows of a node that are part of the health of each instance on it. */
export function* hostRows(tables: ReadTables, name: StoredName): Generator<Delta> {
  const node = tables.nodes.get(name);
  if (node) yield put('nodes', node);
  yield* puts('checks', tables.checks.ofInstance(name, NO_NAME));
}

export function* puts<T extends TableName>(table: T, rows: Iterable<Rows[T]>): Generator<Delta> {
  for (const row of rows) yield put(table, row);
}

function put<T extends TableName>(table: T, row: Rows[T]): Delta {
  return { table, op: 'put', row } as Delta;
}
