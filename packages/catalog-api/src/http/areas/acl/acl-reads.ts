import { Injectable } from '@nestjs/common';
import {
  denied,
  isOwnedBy,
  lacksAmong,
  may,
  tenantOfEntry,
  toRead,
  type AccessControl,
  type Grant,
  type Lack,
} from '@tribune/acl';
import { HttpError } from '@tribune/platform/http-error';
import { latestEntryIndex, type EntryRow, type ReadTables } from '@tribune/state-store';
import { ANY_NAMESPACE } from '@tribune/tenancy';
import { RequestTokens } from '../../request-tokens';
import { FILTERED, needs, type Evaluate, type ReadAccess } from '../../answers/read-access';
import { Reads } from '../../answers/reads';
import type { Call } from '../../call';
import type { Answering } from '../../reply';
import { ACL_TOPICS } from './topics';

/** For answers that also depend on who asks: whether secrets are shown. */
const readsAcl = ({ tenant }: Call): ReadAccess =>
  tenant.namespace === ANY_NAMESPACE ? FILTERED : { ...needs(toRead.acl(tenant)), isFiltered: true };

export interface Listed {
  readonly index: number;
  readonly rows: readonly EntryRow[];
  /** Whether objects of namespaces that the token may not read were left out. */
  readonly isFiltered: () => boolean;
  readonly lacks?: () => readonly Lack[];
}

/**
 * Returns the objects of a kind in the request's namespace, or with `?ns=*` in all namespaces that the token may read.
 *
 * @param candidates include all objects that the caller will show. With `?ns=*` they are not used, as any other object can be hidden.
 */
export function listed(
  { tenant }: Call,
  kind: string,
  tables: ReadTables,
  grant: Grant,
  candidates?: () => readonly EntryRow[],
): Listed {
  const index = latestEntryIndex(tables, [kind]);
  const all = candidates && tenant.namespace !== ANY_NAMESPACE ? candidates() : tables.entries.ofKind(kind);
  const own = all.filter((row) => isOwnedBy(tenant, row));
  if (tenant.namespace !== ANY_NAMESPACE) return { index, rows: own, isFiltered: () => false };
  const { authorizer } = grant;
  if (!authorizer.allowsAny('acl', 'read', tenant)) throw denied(grant, toRead.acl(tenant));
  const neededFor = (row: EntryRow) => toRead.acl(tenantOfEntry(row));
  const rows = own.filter((row) => may(authorizer, neededFor(row)));
  const lacks = () => lacksAmong(authorizer, own.values().map(neededFor));
  return { index, rows, isFiltered: () => rows.length < own.length, lacks };
}

export interface AclRead {
  readonly evaluate: Evaluate;
  /** @default acl:read in the tenant of the request */
  readonly access?: ReadAccess;
  readonly variant?: string;
}

/** Reads of the objects of access control. */
@Injectable()
export class AclReads {
  constructor(
    private readonly reads: Reads,
    private readonly tokens: RequestTokens,
  ) {}

  get access(): AccessControl {
    return this.tokens.access;
  }

  requireEnabled(): void {
    this.tokens.requireEnabled();
  }

  async serve(call: Call, { evaluate, access: given, variant }: AclRead): Promise<Answering> {
    this.requireEnabled();
    const access = given ?? readsAcl(call);
    try {
      return await this.reads.serve(call, { topics: ACL_TOPICS, access, family: 'session', evaluate, variant });
    } catch (error) {
      // As in Consul, an answer about something that does not exist has no index.
      throw error instanceof HttpError && error.status === 404 ? new HttpError(404, error.message) : error;
    }
  }
}
