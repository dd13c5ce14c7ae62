import { block } from '../blocking';
import { chain } from '../chain';
import { keyOf } from '../key';
import { TO_SERVER } from '../outcome';
import type { DirectQuery } from '../query';
import { rowsFor, type GrantedRead } from '../read';
import type { Parts, Stage, Step } from '../stage';

/** Responds with the result that all callers with the same key share. A caller who has that result waits for the next one. */
export const responseCache: Stage<GrantedRead> = (parts, next) => (read) => {
  const { query, options, permit } = read;
  if ('evaluate' in query) return next(read);
  const key = keyOf(read.operation, read, query.variant);
  return chain(query.obtain(key, read), (result) => {
    // The replica may have dropped the rows during a long query.
    if (permit && !permit.isCurrent) return TO_SERVER;
    if (options.index === 0 || result.index > options.index) return query.respond(result, read);
    query.requireRoom(read.grant);
    return block({ read, query, key, result }, parts);
  });
};

/** Evaluates a query for this caller alone. */
export const evaluation =
  ({ view }: Parts): Step<GrantedRead> =>
  (read) =>
    (read.query as DirectQuery<unknown>).evaluate(rowsFor(read)(view.tables), read);
