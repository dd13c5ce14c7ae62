import { may, toRead, type Authorizer } from '@tribune/acl';
import type { Node } from '@tribune/model';
import { inTenant, listNodes, rowAfter } from '@tribune/state-store';
import { DEFAULT_TENANT, tenantOf, type StoredName } from '@tribune/tenancy';
import { ROW_BYTES, rowChanges, visibleTo, type Projection } from './projection';

/** All nodes of a partition, or the one with this name. */
export function nodeProjection(
  rules: Authorizer,
  only?: StoredName,
  tenant = DEFAULT_TENANT,
): Projection<Node, StoredName> {
  const wanted = only?.toLowerCase();
  const isWanted = (name: StoredName): boolean =>
    (wanted === undefined ? tenantOf(name).partition === tenant.partition : name.toLowerCase() === wanted) &&
    may(rules, toRead.node(name));
  return {
    topics: only === undefined ? [{ kind: 'catalog' }] : [{ kind: 'node', node: only }],
    watch: [wanted === undefined ? 'nodes' : `node/${wanted}`],
    bytesOf: () => ROW_BYTES,
    items: (tables) =>
      listNodes(visibleTo(rules, inTenant(tables, only === undefined ? tenant : tenantOf(only)))).value.filter(
        ({ node }) => isWanted(node),
      ),
    changes: (_tables, revisions) =>
      rowChanges<Node>(revisions, (delta, changed) => {
        if (delta.table !== 'nodes') return;
        // Lookups are case-insensitive, but for watchers a name in another letter case is a different node.
        const before = delta.op === 'put' ? delta.before : undefined;
        if (before && before.node !== delta.row.node && isWanted(before.node)) changed.set(before.node, undefined);
        const { node } = delta.row;
        if (isWanted(node)) changed.set(node, rowAfter(delta));
      }),
  };
}
