import type { Delta } from '@tribune/state-store';
import { qualifyLike, tenantOf, type StoredName } from '@tribune/tenancy';
import type { Authorizer, Requirement } from '../authorizer';
import { may, toRead } from '../enforcement/requirement';
import { lackOf, NO_LACKS, type Lack } from './lack';

type RowOf<Table> = Extract<Delta, { readonly table: Table }>['row'];

/** A row that a token may not read, or as much of it as its permission depends on. */
export type HiddenRow =
  | { readonly table: 'nodes' | 'coordinates'; readonly row: { readonly node: StoredName } }
  | { readonly table: 'services'; readonly row: RowOf<'services'> }
  | { readonly table: 'checks'; readonly row: RowOf<'checks'> }
  | { readonly table: 'kv'; readonly row: RowOf<'kv'> }
  | { readonly table: 'sessions'; readonly row: RowOf<'sessions'> }
  | { readonly table: 'serviceNames'; readonly row: StoredName };

/** Only the first hidden rows of a list are noted, so that it takes no longer for a token that sees little of it. */
export const HIDDEN_ROWS_MAX = 16;

/** Returns what the rules lack of the permissions for the first hidden objects. */
export function lacksAmong(authorizer: Authorizer, needed: Iterable<Requirement>): readonly Lack[] {
  const lacks: Lack[] = [];
  for (const requirement of needed) {
    if (may(authorizer, requirement)) continue;
    const { resource, permission } = requirement;
    // Instances move among nodes, so a token without any node is not helped by the names of today's.
    const isOfAll = resource === 'node' && !authorizer.allowsAny(resource, permission, tenantOf(requirement.name));
    const name = isOfAll ? qualifyLike(requirement.name, '') : requirement.name;
    if (lacks.some((one) => one.name === name && one.resource === resource)) continue;
    if (lacks.push(lackOf({ resource, permission, name }, { isFiltered: true })) === HIDDEN_ROWS_MAX) break;
  }
  return lacks.length === 0 ? NO_LACKS : lacks;
}

export function requirementsOf({ table, row }: HiddenRow): readonly Requirement[] {
  switch (table) {
    case 'nodes':
    case 'coordinates':
      return [toRead.node(row.node)];
    case 'services':
      return [toRead.instance(row), toRead.node(row.node)];
    case 'checks':
      return [toRead.check(row), toRead.node(row.node)];
    case 'kv':
      return [toRead.key(row.key)];
    case 'sessions':
      return [toRead.session(row)];
    case 'serviceNames':
      return [toRead.service(row)];
  }
}
