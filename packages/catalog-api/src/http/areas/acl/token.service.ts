import { Inject, Injectable } from '@nestjs/common';
import {
  ACL_KINDS,
  ANONYMOUS_ACCESSOR,
  cannotFindToken,
  changedToken,
  checkAccessor,
  ifOwnedBy,
  isExpired,
  newToken,
  tokenEntry,
  tokenJson,
  tokenOf,
  tokenWithAccessor,
  type GivenToken,
  type Token,
} from '@tribune/acl';
import { PrimaryDatacenter } from '@tribune/federation';
import type { Caller } from '@tribune/pipeline';
import type { Clock, Random } from '@tribune/platform';
import { HttpError, notFound, serverError } from '@tribune/platform/http-error';
import { Fence } from '@tribune/replica';
import { malformedUuid, type EntryRow, type ReadTables } from '@tribune/state-store';
import type { Tenant } from '@tribune/tenancy';
import type { Call } from '../../call';
import { givenIndex } from '../../given-index';
import { requireIndex } from '../../../core/calls/refusals';
import { CLOCK, RANDOM } from '../../../wiring/tokens';
import { AclWrites, type PlannedEntry } from './acl-writes';
import { missing } from './owner';

const KIND = ACL_KINDS.token;
const TOPICS = [{ kind: 'entries', of: KIND }] as const;
/** What a token can be linked to. */
const LINKED: readonly string[] = [ACL_KINDS.policy, ACL_KINDS.role];

/** Who writes a token, and how it is printed for them. */
export type Writer = Pick<Call, 'caller' | 'hasTenants'>;

/** Creates, changes and deletes tokens. */
@Injectable()
export class TokenService {
  constructor(
    private readonly writes: AclWrites,
    @Inject(RANDOM) private readonly random: Random,
    @Inject(CLOCK) private readonly clock: Clock,
    private readonly fence: Fence,
    private readonly primary: PrimaryDatacenter,
  ) {}

  /** Whether the primary datacenter must change or delete this token. */
  async isElsewhere(accessor: string): Promise<boolean> {
    if (this.primary.isHere) return false;
    if (!this.primary.hasTokensHere) return true;
    const { value } = await this.fence.read(TOPICS, false, (tables) => tokenWithAccessor(tables, accessor));
    return !value || !tokenOf(value).Local;
  }

  create(call: Writer, tenant: Tenant, given: GivenToken): Promise<unknown> {
    // Only ids that a client chooses can be taken.
    const related = given.AccessorID || given.SecretID ? [KIND, ...LINKED] : LINKED;
    const create = this.creation(tenant);
    return this.store(call, tenant, (tables) => create(tables, given), related);
  }

  /** For somebody whom an auth method has identified; the caller is a server. */
  login(server: Writer, tenant: Tenant, given: GivenToken): Promise<unknown> {
    const create = this.creation(tenant, true);
    return this.store(server, tenant, (tables) => create(tables, given));
  }

  update(call: Call, tenant: Tenant, accessor: string, given: GivenToken): Promise<unknown> {
    const cas = givenIndex(call);
    return this.store(call, tenant, (tables) => {
      checkAccessor(accessor);
      const row = ifOwnedBy(tenant, tokenWithAccessor(tables, accessor));
      if (!row || this.isExpired(row)) throw cannotFindToken(accessor);
      requireIndex(cas, row.modifyIndex, 'token');
      return { ...tokenEntry(changedToken(tables, given, tokenOf(row))), cas: row.modifyIndex };
    });
  }

  /** A new token with the privileges of another one. */
  clone(call: Call, tenant: Tenant, accessor: string, description: string): Promise<unknown> {
    const cas = givenIndex(call);
    const create = this.creation(tenant);
    return this.store(call, tenant, (tables) => {
      const row = this.find(tables, { hasTenants: call.hasTenants, tenant }, accessor);
      requireIndex(cas, row.modifyIndex, 'token');
      const token = tokenOf(row);
      if (token.AuthMethod) throw serverError('Cannot clone a token created from an auth method');
      return create(tables, { ...copied(token), Description: description || token.Description });
    });
  }

  async delete(caller: Caller, tenant: Tenant, accessor: string, cas?: number): Promise<void> {
    await this.writes.delete(caller, { kind: KIND, tenant, cas }, (tables) => {
      if (malformedUuid(accessor) !== undefined) throw serverError('Accessor ID is missing or an invalid UUID');
      if (accessor === ANONYMOUS_ACCESSOR) throw serverError('Delete operation not permitted on the anonymous token');
      const row = ifOwnedBy(tenant, tokenWithAccessor(tables, accessor));
      if (!row) throw notFound('Cannot find token to delete');
      if (tokenOf(row).SecretID === caller.token)
        throw serverError("Deletion of the request's authorization token is not permitted");
      return row;
    });
  }

  /** Throws unless there is such a token in the tenant, and it has not expired. */
  find(tables: ReadTables, where: Pick<Call, 'hasTenants' | 'tenant'>, accessor: string): EntryRow {
    const malformed = malformedUuid(accessor);
    if (malformed !== undefined) throw serverError(`failed acl token lookup: ${malformed}`);
    const row = ifOwnedBy(where.tenant, tokenWithAccessor(tables, accessor));
    if (!row) throw new HttpError(403, missing(where, 'token'), { errorCode: 'not-found' });
    if (this.isExpired(row)) throw new HttpError(403, 'token has expired: ACL not found', { errorCode: 'not-found' });
    return row;
  }

  isExpired(row: EntryRow): boolean {
    return isExpired(tokenOf(row), this.clock.wallMs());
  }

  private store(
    { caller, hasTenants }: Writer,
    tenant: Tenant,
    plan: (tables: ReadTables) => PlannedEntry,
    related = LINKED,
  ): Promise<unknown> {
    const toJson = (tables: ReadTables, row: EntryRow) => tokenJson(tables, row, true, hasTenants);
    return this.writes.store(caller, { kind: KIND, tenant, plan, related, toJson });
  }

  private creation(tenant: Tenant, isLogin = false): (tables: ReadTables, given: GivenToken) => PlannedEntry {
    const context = {
      accessor: this.random.uuid(),
      secret: this.random.uuid(),
      nowMs: this.clock.wallMs(),
      isLogin,
      tenant,
    };
    return (tables, given) => ({ ...tokenEntry(newToken(tables, given, context)), cas: 0 });
  }
}

const copied = ({ AccessorID: _accessor, SecretID: _secret, ...token }: Token): GivenToken => token;
