import { nodeInfoRecord } from '@tribune/http-api';
import type { HealthCheck, Node } from '@tribune/model';
import type { NodeServices, ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { RowMemo } from '../../answers/row-memo';
import type { RowFilter } from '../../../core/queries/filter/row-filter';
import type { CatalogQuery } from './whole-catalog';

/** A node with everything on it. */
interface NodeInfo extends NodeServices {
  readonly checks: readonly HealthCheck[];
}

const nodeInfoRows = new RowMemo<NodeInfo>(nodeInfoRecord.print, ({ node, services, checks }) => [
  node,
  ...services,
  ...checks,
]);

const VERSION = 'consul-version';

/** As in Consul, a node without an agent shows the version of an agent at the same address. */
function versionLookup({ nodes }: ReadTables): (node: Node) => Node {
  let byAddress: ReadonlyMap<string, string> | undefined;
  return (node) => {
    if (node.meta?.[VERSION] !== undefined) return node;
    byAddress ??= new Map(
      [...nodes.rows()].flatMap(({ address, meta }) => (meta?.[VERSION] ? [[address, meta[VERSION]]] : [])),
    );
    const version = byAddress.get(node.address);
    return version === undefined ? node : { ...node, meta: { ...node.meta, [VERSION]: version } };
  };
}

const nodeInfo = (tables: ReadTables, node: Node): NodeInfo => ({
  node,
  services: tables.services.onNode(node.node),
  checks: tables.checks.onNode(node.node),
});

export const nodesQuery =
  (filter: RowFilter | undefined, hasTenants: boolean): CatalogQuery =>
  async (tables, run) => {
    const rows: NodeInfo[] = [];
    const withVersion = versionLookup(tables);
    await run.each([...tables.nodes.rows()], (node) => void rows.push(nodeInfo(tables, withVersion(node))));
    const kept = filter ? await filter.select(rows, nodeInfoRows.toJson, run) : rows;
    return { kind: 'list', rows: kept, encode: nodeInfoRows.encoder(hasTenants) };
  };

/** Undefined if there is no such node. */
export function nodeInfoNamed(tables: ReadTables, name: StoredName, hasTenants: boolean): object | undefined {
  const node = tables.nodes.get(name);
  return node && nodeInfoRows.toJson(nodeInfo(tables, versionLookup(tables)(node)), hasTenants);
}
