import { rowBefore, type Delta, type ReadTables } from '@tribune/state-store';
import type { RevisionChanges } from './recent-changes';

type CatalogDelta = Extract<Delta, { readonly table: 'nodes' | 'services' | 'checks' }>;

/**
 * The journal has no new outputs of checks, no marks of protected instances, and no changes of nothing but indexes. The last one of each row can be told from the
 * index of the row.
 */
export function unrecordedRows(
  tables: ReadTables,
  { after, through }: { readonly after: number; readonly through: number },
  recorded: readonly RevisionChanges[],
  later: readonly RevisionChanges[],
): readonly RevisionChanges[] {
  const last = new Map<string, { readonly revision: number; readonly row: CatalogDelta['row'] }>();
  for (const { revision, deltas } of recorded)
    for (const delta of deltas) if (isOfCatalog(delta)) last.set(idOf(delta), { revision, row: delta.row });
  const found: RevisionChanges[] = [];
  for (const delta of rowsAt(tables, later)) {
    const { modifyIndex: revision } = delta.row;
    const known = last.get(idOf(delta));
    if (revision <= after || revision > through || known?.revision === revision) continue;
    found.push({ revision, deltas: [{ ...delta, before: known?.row ?? delta.row } as Delta] });
  }
  return found;
}

/** The rows of the catalog before the later changes. */
function* rowsAt(
  tables: ReadTables,
  later: readonly RevisionChanges[],
): Generator<CatalogDelta & { readonly op: 'put' }> {
  const changed = new Set<string>();
  for (const { deltas } of later) {
    for (const delta of deltas) {
      if (!isOfCatalog(delta) || changed.has(idOf(delta))) continue;
      changed.add(idOf(delta));
      const row = rowBefore(delta);
      if (row) yield { table: delta.table, op: 'put', row } as CatalogDelta & { op: 'put' };
    }
  }
  for (const table of ['nodes', 'services', 'checks'] as const) {
    for (const row of tables[table].rows()) {
      const delta = { table, op: 'put', row } as CatalogDelta & { op: 'put' };
      if (!changed.has(idOf(delta))) yield delta;
    }
  }
}

const isOfCatalog = (delta: Delta): delta is CatalogDelta =>
  delta.table === 'nodes' || delta.table === 'services' || delta.table === 'checks';

function idOf({ table, row }: CatalogDelta): string {
  const id = table === 'nodes' ? '' : table === 'services' ? row.id : row.checkId;
  return `${table}\0${row.node}\0${id}`.toLowerCase();
}
