import type { Grant, Requirement } from '@tribune/acl';
import type { ReadAccess } from '@tribune/pipeline';
import type { Query } from '@tribune/platform/http';
import type { ReadTables } from '@tribune/state-store';
import type { Evaluated } from './content';
import type { FindMissing } from '../../core/calls/read-access';

export type { ReadAccess };

export const FILTERED: ReadAccess = { isFiltered: true };

export const needs = (requires: Requirement): ReadAccess => ({ requires, isFiltered: false });

/** The header of answers without the rows that the token may not read. */
export const HIDDEN_ROWS: readonly string[] = ['X-Consul-Results-Filtered-By-Acls', 'true'];

export type Evaluate = (tables: ReadTables, grant: Grant) => Evaluated;

/** Every caller may ask for this header, because it depends only on the caller's own rules. Other responses stay Consul's. */
export function namingMissing(query: Query, findMissing: FindMissing, evaluate: Evaluate): Evaluate {
  if (!query.has('missing-permission')) return evaluate;
  return (tables, grant) => {
    const [found, missing] = [evaluate(tables, grant), findMissing(grant)];
    if (!missing) return found;
    return { ...found, headers: [...(found.headers ?? []), 'X-Tribune-Missing-Permission', missing] };
  };
}
