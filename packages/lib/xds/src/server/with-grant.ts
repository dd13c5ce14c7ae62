import type { Grant, LocalAccessControl } from '@tribune/acl';
import { LOCAL, readOwnRows, type DirectQuery, type GrantedRead, type Pipeline } from '@tribune/pipeline';
import { hasTenants, type View } from '@tribune/state-store';

export interface GrantCollaborators {
  readonly view: View;
  readonly access: LocalAccessControl;
  readonly pipeline: Pipeline;
}

/** Passes the pipeline, and calls `use` with the token's grant. That filters the rows itself, so that proxies can share results. */
export function withGrant<T>(
  collaborators: GrantCollaborators,
  token: string,
  use: (grant: Grant, read: GrantedRead) => T | Promise<T>,
): T | Promise<T> {
  const query: DirectQuery<T> = {
    topics: [],
    crossesTenants: true,
    access: { isFiltered: false },
    evaluate: (_tables, read) => use(read.grant, read),
  };
  return readOwnRows(collaborators, {
    token,
    query,
    options: LOCAL,
    hasTenants: hasTenants(collaborators.view.tables),
  });
}
