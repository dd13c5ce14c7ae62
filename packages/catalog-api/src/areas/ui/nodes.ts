import { nodeInfoRecord } from '@tribune/http-api';
import type { HealthCheck } from '@tribune/model';
import type { NodeServices, ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { RowMemo } from '../../http/answers/row-memo';
import type { RowFilter } from '../../http/queries/filter/row-filter';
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

const nodeInfo = (tables: ReadTables, node: NodeServices['node']): NodeInfo => ({
  node,
  services: tables.services.onNode(node.node),
  checks: tables.checks.onNode(node.node),
});

export const nodesQuery =
  (filter: RowFilter | undefined, hasTenants: boolean): CatalogQuery =>
  async (tables, run) => {
    const rows: NodeInfo[] = [];
    await run.each([...tables.nodes.rows()], (node) => void rows.push(nodeInfo(tables, node)));
    const kept = filter ? await filter.select(rows, nodeInfoRows.toJson, run) : rows;
    return { kind: 'list', rows: kept, encode: nodeInfoRows.encoder(hasTenants) };
  };

/** Undefined if there is no such node. */
export function nodeInfoNamed(tables: ReadTables, name: StoredName, hasTenants: boolean): object | undefined {
  const node = tables.nodes.get(name);
  return node && nodeInfoRows.toJson(nodeInfo(tables, node), hasTenants);
}
