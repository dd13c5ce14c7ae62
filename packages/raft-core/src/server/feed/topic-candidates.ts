import {
  connectTarget,
  SERVICE_DEFAULTS,
  servicesBehind,
  TERMINATING_GATEWAY,
  type Delta,
  type EntryRow,
  type ReadTables,
} from '@tribune/state-store';
import type { HealthCheck, ServiceInstance } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';

/** Among the candidates, it stands for the topics of all services: a gateway with `*` has changed. */
export const EVERY_SERVICE = 'service/*';

/**
 * The keys of topics that a command may concern: a superset, computed from the rows alone, so that a change of one
 * service costs nothing for ten thousand others with subscribers. `tables` already contain the deltas. The caller
 * handles topics of KV prefixes, as it knows which ones exist.
 */
export function candidateTopics(tables: ReadTables, deltas: readonly Delta[]): Set<string> {
  const keys = new Set<string>();
  for (const delta of deltas) addCandidates(tables, delta, keys);
  if (!keys.has('catalog')) return keys;
  // The instances of a terminating gateway belong to the services behind it, too.
  for (const gateway of tables.entries.ofKind(TERMINATING_GATEWAY))
    if (keys.has(`service/${gateway.name.toLowerCase()}`)) addEntry(gateway, keys);
  return keys;
}

function addCandidates(tables: ReadTables, delta: Delta, keys: Set<string>): void {
  switch (delta.table) {
    case 'nodes':
      keys.add('catalog');
      return addNode(tables, delta.row.node, keys);
    case 'services':
      keys.add('catalog').add(`node/${delta.row.node.toLowerCase()}`);
      addService(delta.row, keys);
      if (delta.op === 'put' && delta.before) addService(delta.before, keys);
      return;
    case 'checks':
      keys.add('catalog');
      addCheck(tables, delta.row, keys);
      if (delta.op === 'put' && delta.before) addCheck(tables, delta.before, keys);
      return;
    case 'coordinates':
      keys.add('catalog');
      return;
    case 'sessions':
    case 'settings':
      keys.add(delta.table);
      return;
    case 'entries':
      keys.add(`entries/${delta.row.kind}`);
      addEntry(delta.row, keys);
      if (delta.op === 'put' && delta.before) addEntry(delta.before, keys);
      return;
    default:
      return;
  }
}

function addEntry(row: EntryRow, keys: Set<string>): void {
  if (row.kind === SERVICE_DEFAULTS) keys.add(`service/${row.name.toLowerCase()}`);
  if (row.kind === TERMINATING_GATEWAY) for (const name of servicesBehind(row)) keys.add(`service/${name}`);
}

/** A node's row and checks belong to each service that has an instance on it. */
function addNode(tables: ReadTables, node: StoredName, keys: Set<string>): void {
  keys.add(`node/${node.toLowerCase()}`);
  for (const instance of tables.services.onNode(node)) addService(instance, keys);
}

function addService(instance: ServiceInstance, keys: Set<string>): void {
  keys.add(`service/${instance.service.toLowerCase()}`);
  const target = connectTarget(instance);
  if (target !== undefined) keys.add(`service/${target.toLowerCase()}`);
}

function addCheck(tables: ReadTables, check: HealthCheck, keys: Set<string>): void {
  if (check.serviceId === '') return addNode(tables, check.node, keys);
  keys.add(`node/${check.node.toLowerCase()}`).add(`service/${check.serviceName.toLowerCase()}`);
  const instance = tables.services.get(check.node, check.serviceId);
  if (instance) addService(instance, keys);
}
