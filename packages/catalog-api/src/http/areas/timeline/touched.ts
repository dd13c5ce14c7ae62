import type { Delta, ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';

/** Gets the names of services and nodes whose health can be different after a change. */
export interface Touch {
  service(name: StoredName): void;
  node(name: StoredName): void;
}

type Row<T extends Delta['table']> = Extract<Delta, { readonly table: T }>['row'];

/** @param tables as they are after the change */
export function touchedBy(tables: ReadTables, delta: Delta, touch: Touch): void {
  const before = delta.op === 'put' ? delta.before : undefined;
  switch (delta.table) {
    case 'nodes':
      return before ? undefined : touch.node(delta.row.node);
    case 'services':
      return touchService(delta.row, before as Row<'services'> | undefined, touch);
    case 'checks':
      return touchCheck(tables, delta.row, before as Row<'checks'> | undefined, touch);
    default:
  }
}

function touchService(row: Row<'services'>, before: Row<'services'> | undefined, touch: Touch): void {
  if (before?.service === row.service) return;
  if (before) touch.service(before.service);
  touch.service(row.service);
  touch.node(row.node);
}

function touchCheck(tables: ReadTables, row: Row<'checks'>, before: Row<'checks'> | undefined, touch: Touch): void {
  // Most changes are new output.
  if (before?.status === row.status && before.serviceId === row.serviceId) return;
  touch.node(row.node);
  if (row.serviceId !== '') return touch.service(row.serviceName);
  for (const { service } of tables.services.onNode(row.node)) touch.service(service);
}
