import { denierOf, isMet, mayKnowOf, ruleFor, type Authorizer, type Denial, type Grant } from '@tribune/acl';
import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { DEFAULT_TENANT, localName } from '@tribune/tenancy';
import { timeJson } from '../journal/entry.json';

export type DenialReport = AnswerOf<HttpApi['GET /v1/acl/denials']>;
export type DenialRow = DenialReport['Denials'][number];

/** With the longest names, this many rows still fit into what one server reads of another. */
const ROWS_MAX = 250;

/** Returns a denial of the token `subject` as `reader` may see it, or undefined if the token has the permission by now. */
export function denialJson({ lack, atMs }: Denial, subject: Grant, reader: Authorizer): DenialRow | undefined {
  const { accessor, description = '', authorizer, tenant = DEFAULT_TENANT } = subject;
  if (isMet(authorizer, lack)) return undefined;
  const { resource, permission, name, isFiltered } = lack;
  const row = {
    AccessorID: accessor,
    Description: description,
    Time: timeJson(atMs),
    Effect: isFiltered ? 'filtered' : 'denied',
    Resource: resource,
    Permission: permission,
  } as const;
  if (!mayKnowOf(reader, lack, tenant)) return row;
  const DeniedBy = denierOf(authorizer, lack);
  return { ...row, Name: localName(name), Rule: ruleFor(lack, tenant, authorizer), ...(DeniedBy && { DeniedBy }) };
}

/** Keeps the newest of equal rows. Those without names are equal, too, so that their number tells nothing. */
export function newestDenials(rows: readonly DenialRow[]): Pick<DenialReport, 'Denials' | 'Truncated'> {
  const equal = Map.groupBy(
    rows.toSorted((a, b) => Date.parse(b.Time) - Date.parse(a.Time)),
    (row) => JSON.stringify([row.AccessorID, row.Effect, row.Resource, row.Permission, row.Rule]),
  );
  const newest = [...equal.values()].map(([row]) => row!);
  return { Denials: newest.slice(0, ROWS_MAX), Truncated: newest.length > ROWS_MAX };
}
