import { ANONYMOUS_ACCESSOR, type Grant, type Requirement } from '@tribune/acl';
import type { ReadAccess } from '@tribune/pipeline';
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
