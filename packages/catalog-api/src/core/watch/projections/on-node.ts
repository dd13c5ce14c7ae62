import { canReadRow, shownDelta, type Authorizer } from '@tribune/acl';
import type { HealthCheck, Node, ServiceInstance } from '@tribune/model';
import { inTenant, isRowIn, type Delta, type ReadTables } from '@tribune/state-store';
import { DEFAULT_TENANT, type StoredName } from '@tribune/tenancy';
import { ROW_BYTES, rowChanges, visibleTo, type Projection } from './projection';

/** A row that belongs to a node. */
export type RowOnNode =
  | { readonly table: 'nodes'; readonly row: Node }
  | { readonly table: 'services'; readonly row: ServiceInstance }
  | { readonly table: 'checks'; readonly row: HealthCheck };

/** Table and id: `services/web-1`. */
export type RowOnNodeKey = string;

/** A node, the instances of a tenant on it, and their checks, each as a row of its own. */
export function onNodeProjection(
  name: StoredName,
  rules: Authorizer,
  tenant = DEFAULT_TENANT,
): Projection<RowOnNode, RowOnNodeKey> {
  const wanted = name.toLowerCase();
  const isVisible = (one: RowOnNode): boolean => isRowIn(tenant, one) && canReadRow(rules, one.table, one.row);
  return {
    topics: [{ kind: 'node', node: name }],
    watch: [`node/${wanted}`],
    bytesOf: ({ table, row }) => ROW_BYTES + (table === 'checks' ? row.output.length : 0),
    items: (tables) => rowsOn(visibleTo(rules, inTenant(tables, tenant)), name),
    changes: (_tables, revisions) =>
      rowChanges<RowOnNode, RowOnNodeKey>(revisions, (delta, changed) => {
        const one = rowOf(shownDelta(rules, delta));
        if (one?.row.node.toLowerCase() !== wanted) return;
        const before = delta.op === 'put' && delta.before ? rowOf({ ...delta, row: delta.before } as Delta) : undefined;
        // Ids are case-insensitive, but for watchers another letter case is another row.
        if (before && keyOf(before) !== keyOf(one) && isVisible(before)) changed.set(keyOf(before), undefined);
        if (isVisible(one)) changed.set(keyOf(one), delta.op === 'put' ? one : undefined);
        else if (before && isVisible(before)) changed.set(keyOf(before), undefined);
      }),
  };
}

function rowsOn(tables: ReadTables, name: StoredName): readonly RowOnNode[] {
  const node = tables.nodes.get(name);
  if (!node) return [];
  return [
    { table: 'nodes', row: node },
    ...tables.services.onNode(name).map((row) => ({ table: 'services', row }) as const),
    ...tables.checks.onNode(name).map((row) => ({ table: 'checks', row }) as const),
  ];
}

function rowOf({ table, row }: Delta): RowOnNode | undefined {
  return table === 'nodes' || table === 'services' || table === 'checks' ? ({ table, row } as RowOnNode) : undefined;
}

export function keyOf({ table, row }: RowOnNode): RowOnNodeKey {
  return `${table}/${table === 'nodes' ? row.node : table === 'services' ? row.id : row.checkId}`;
}
