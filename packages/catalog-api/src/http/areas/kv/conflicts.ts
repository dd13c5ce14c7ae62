import type { Query } from '@tribune/platform/http';
import { badRequest } from '@tribune/platform/http-error';

/** At most one of `names` may be given. The error text lists the given ones sorted, as Go encodes a query. */
export function checkConflicts(query: Query, names: readonly string[]): void {
  if (query.size < 2) return;
  const given = names.filter((name) => query.has(name));
  if (given.length < 2) return;
  const listed = given.sort().map((name) => `${name}=${query.get(name)}`);
  throw badRequest(`Conflicting flags: ${listed.join('&')}\n`);
}
