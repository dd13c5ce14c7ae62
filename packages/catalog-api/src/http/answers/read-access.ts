import { ANONYMOUS_ACCESSOR, type Grant, type MissingPermission, type Requirement } from '@tribune/acl';
import type { ReadAccess } from '@tribune/pipeline';
import type { Query } from '@tribune/platform/http';
import type { ReadTables } from '@tribune/state-store';
import type { Evaluated } from './content';

export type { ReadAccess };

/** For everybody, and the same for everybody. */
export const PUBLIC: ReadAccess = { isFiltered: false };
export const FILTERED: ReadAccess = { isFiltered: true };

export const needs = (requires: Requirement): ReadAccess => ({ requires, isFiltered: false });

/** The header of answers without the rows that the token may not read. */
export const HIDDEN_ROWS: readonly string[] = ['X-Consul-Results-Filtered-By-Acls', 'true'];

/** As in Consul, the anonymous token does not get that header. */
export const isToldOfHidden = ({ accessor }: Grant): boolean => accessor !== ANONYMOUS_ACCESSOR;

export type Evaluate = (tables: ReadTables, grant: Grant) => Evaluated;

/** Returns the permission that a token lacks for the whole of a list. */
export type FindMissing = (grant: Grant) => MissingPermission;

/** Every caller may ask for this header, because it depends only on the caller's own rules. Other responses stay Consul's. */
export function namingMissing(query: Query, findMissing: FindMissing, evaluate: Evaluate): Evaluate {
  if (!query.has('missing-permission')) return evaluate;
  return (tables, grant) => {
    const [found, missing] = [evaluate(tables, grant), findMissing(grant)];
    if (!missing) return found;
    return { ...found, headers: [...(found.headers ?? []), 'X-Tribune-Missing-Permission', missing] };
  };
}
