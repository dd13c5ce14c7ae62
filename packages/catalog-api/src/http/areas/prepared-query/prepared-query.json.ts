import { lacksAmong, may, lackOf, toRead, toWrite, type Grant } from '@tribune/acl';
import type { PreparedQuery } from '@tribune/http-api';
import { HttpError, notFound, serverError } from '@tribune/platform/http-error';
import { PREPARED_QUERY } from '@tribune/model';
import { entries, malformedUuid, type ReadTables } from '@tribune/state-store';
import { isTemplate, stored, type StoredQuery } from '@tribune/state-store/prepared-queries';
import { unscoped } from '@tribune/tenancy';
import type { Evaluated } from '../../answers/content';
import { preparedQueryJson } from '../../../core/prepared-query/definition';

export function queryList(tables: ReadTables, grant: Grant, hasTenants: boolean): Evaluated {
  const { index, watch, value } = entries(tables, PREPARED_QUERY);
  const all = value.map(stored);
  const hidden = all.filter(({ query }) => isNamed(query) && !listsQuery(grant, query));
  const needed = hidden.map(({ query }) => toRead.query(query.Name));
  const lacks = () => lacksAmong(grant.authorizer, needed);
  const rows = all.filter(({ query }) => listsQuery(grant, query)).map((one) => visibleJson(one, grant, hasTenants));
  return { index, watch, isFiltered: () => hidden.length > 0, lacks, content: { kind: 'json', value: rows } };
}

export function oneQuery(tables: ReadTables, id: string, grant: Grant, hasTenants: boolean): Evaluated {
  const malformed = malformedUuid(id);
  if (malformed !== undefined) throw serverError(`failed prepared query lookup: ${malformed}`);
  const { index, watch } = entries(tables, PREPARED_QUERY);
  const row = tables.entries.get(PREPARED_QUERY, unscoped(id));
  if (!row) throw notFound('Query not found');
  const found = stored(row);
  enforceRead(grant, found.query);
  return { index, watch, content: { kind: 'json', value: [visibleJson(found, grant, hasTenants)] } };
}

const isNamed = (query: PreparedQuery): boolean => query.Name !== '' || isTemplate(query);

/** Queries without a name are listed only for management tokens. */
function listsQuery({ authorizer }: Grant, query: PreparedQuery): boolean {
  return may(authorizer, toWrite.acl()) || (isNamed(query) && may(authorizer, toRead.query(query.Name)));
}

/** Who knows the id of a query without a name may read it. */
export function enforceRead(grant: Grant, query: PreparedQuery): void {
  if (!isNamed(query) || listsQuery(grant, query)) return;
  grant.noteLacks?.([lackOf(toRead.query(query.Name))]);
  throw new HttpError(403, 'Permission denied');
}

/** Only management tokens see the token of a query. */
export function visibleJson({ query, row }: StoredQuery, { authorizer }: Grant, hasTenants: boolean): object {
  const isHidden = query.Token !== '' && !may(authorizer, toWrite.acl());
  return preparedQueryJson(isHidden ? { ...query, Token: '<hidden>' } : query, row, hasTenants);
}
