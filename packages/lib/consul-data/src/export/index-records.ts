import { BOOTSTRAP_SETTING } from '@tribune/acl';
import type { ReadTables } from '@tribune/state-store';
import { integer, structure, text } from '../forms/form';
import { BOOTSTRAP_INDEX } from '../state/consul-acl';
import { SNAPSHOT_ONLY } from '../state/consul-rows';
import { recordOf, type Exported } from './snapshot-record';

const indexEntry = structure({ Key: text, Value: integer });

const CATALOG_TABLES = ['nodes', 'services', 'checks'];
const OTHER_TABLES = [
  'kvs',
  'tombstones',
  'sessions',
  'coordinates',
  'prepared-queries',
  'config-entries',
  'acl-tokens',
  'acl-policies',
  'acl-roles',
  'acl-binding-rules',
  'acl-auth-methods',
  'connect-ca-roots',
  'connect-ca-builtin',
  'gateway-services',
  'mesh-topology',
  'service-virtual-ips',
  'federation-states',
  'peering',
  'peering-trust-bundles',
];
const SERVICE_KINDS = [
  'typical',
  'connect-proxy',
  'mesh-gateway',
  'terminating-gateway',
  'ingress-gateway',
  'api-gateway',
];

/** Consul marks the indexes of its own catalog, as opposed to that of a peer, with this prefix. */
const local = (name: string): string => `peer.~:${name}`;

function indexNames({ nodes, services }: ReadTables): ReadonlySet<string> {
  const catalog = [...CATALOG_TABLES, ...SERVICE_KINDS.map((kind) => `service_kind.${kind}`)];
  const names = new Set([...OTHER_TABLES, ...catalog, ...catalog.map(local)]);
  names.add(local('service_last_extinction')).add(local('node_last_extinction'));
  for (const { node } of nodes.rows()) names.add(local(`node.${node}`));
  for (const { service } of services.rows()) names.add(local(`service.${service}`));
  return names;
}

/**
 * Consul derives the index of a response from its newest row, which is too low after a deletion. So every table, node and service gets
 * the index of the export: a blocking query returns once, and no index goes back.
 */
export function* indexRecords(tables: ReadTables, index: number): Generator<Exported> {
  for (const Key of indexNames(tables)) yield recordOf(SNAPSHOT_ONLY.index, indexEntry, { Key, Value: index });
  const bootstrap = tables.settings.get(BOOTSTRAP_SETTING);
  if (bootstrap)
    yield recordOf(SNAPSHOT_ONLY.index, indexEntry, { Key: BOOTSTRAP_INDEX, Value: bootstrap.modifyIndex });
}
