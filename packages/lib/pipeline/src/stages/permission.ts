import { enforce, type Grant } from '@tribune/acl';
import { hasStaged, type ReadTables } from '@tribune/state-store';
import { chain } from '../chain';
import { TO_SERVER } from '../outcome';
import type { GrantedRead, Read } from '../read';
import { isLeftToServers } from '../replica-read';
import type { Stage } from '../stage';

/** Checks the token. The fence has brought every change of it, and of the rate limits, that was committed before the request began. */
export const permission: Stage<Read, GrantedRead> =
  ({ view }, next) =>
  (read) => {
    const { permit, operation, query } = read;
    if (permit) {
      if (!permit.isCurrent || isLeftToServers(read, permit, view)) return TO_SERVER;
      return next(granted(read, permit, view.tables));
    }
    const { caller } = operation;
    return chain(query.acceptsAnyToken ? caller.grantOrAnonymous() : caller.grant(), (grant) =>
      next(granted(read, grant, view.tables)),
    );
  };

/** Throws unless the grant allows the read. */
export function granted(read: Read, grant: Grant, tables: ReadTables): GrantedRead {
  const { operation, query, options, reader, permit, freshness } = read;
  const { requires, guard } = query.access;
  if (permit) operation.caller.assume(permit);
  if (requires) enforce(grant, requires);
  guard?.(grant, tables);
  const hasCanary = query.keys !== undefined && hasStaged(tables, query.keys);
  // The fields are named one by one, because V8 is slow to spread an object and add to it.
  return { operation, query, options, reader, permit, freshness, grant, hasCanary };
}
