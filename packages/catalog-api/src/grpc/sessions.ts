import { formatGoDuration, parseGoDuration } from '@tribune/http-api';
import { LEASED_NODE, type Session } from '@tribune/model';
import type { Forward } from '@tribune/pipeline';
import {
  ApiError,
  httpErrorOfRpc,
  invalidArgument,
  type HeldKey,
  type LockRequest,
  type NewSession,
  type PublicSession,
  type Revisioned,
  type SessionApi,
  type UnlockRequest,
} from '@tribune/protocol';
import { LOCK_DELAY_NS_MAX, session } from '@tribune/state-store';
import { DEFAULT_TENANT, inDefaultTenant, localName, partitionScope, type StoredName } from '@tribune/tenancy';
import type { SessionCall } from '../core/session/session-tenant';
import type { SessionService } from '../core/session/session.service';
import { withApiErrors } from './api-errors';
import { storedName } from './call-tenant';
import type { GrpcCall } from './grpc-call';
import { KeyLock, sessionEnded, type LockParts } from './key-lock';
import type { Forwarding } from './methods';

const NS_PER_MS = 1e6;
const TTL_MS = 15_000;
const LOCK_DELAY_MS = 15_000;
const LOCK_DELAY_MS_MAX = LOCK_DELAY_NS_MAX / NS_PER_MS;
const BEHAVIORS = { RELEASE: 'release', DELETE: 'delete' } as const;

/** Translates one call of `session.v1` for the {@link SessionService}, which also serves HTTP. */
export class PublicSessions implements Forwarding<SessionApi> {
  private readonly call: SessionCall;

  constructor(
    private readonly sessions: SessionService,
    private readonly parts: LockParts,
    private readonly grpc: GrpcCall,
  ) {
    const { caller, hasTenants } = grpc;
    const tenant = grpc.tenantOfCall?.() ?? DEFAULT_TENANT;
    this.call = {
      caller,
      hasTenants,
      tenant,
      agentNode: '',
      tenantWith: () => tenant,
      qualify: (name) => this.stored('checks', name),
      qualifyNode: (name) => this.stored('node', name, partitionScope(tenant)),
    };
  }

  async create(given: NewSession): Promise<PublicSession> {
    const wanted = this.withDefaults(given);
    const request = {
      name: wanted.name,
      node: wanted.node,
      ttl: formatGoDuration(wanted.ttlMs * NS_PER_MS),
      lockDelayNs: wanted.lockDelayMs * NS_PER_MS,
      behavior: BEHAVIORS[wanted.behavior],
      nodeChecks: wanted.checks,
      olderChecks: wanted.checks,
      serviceChecks: null,
    };
    return { ...wanted, id: await withApiErrors(() => this.sessions.create(request, this.call)) };
  }

  async renew(id: string): Promise<PublicSession> {
    const [row] = await withApiErrors(() => this.sessions.renewed(required('id', id), this.call)).catch(failedRenewal);
    if (!row) throw sessionEnded(id);
    return publicSession(row);
  }

  async destroy(id: string): Promise<void> {
    await withApiErrors(() => this.sessions.destroy(required('id', id), this.call));
  }

  get(id: string): Promise<Revisioned<PublicSession | undefined> | Forward> {
    required('id', id);
    return this.parts.state.read([{ kind: 'sessions' }], { tenant: this.call.tenant }, (tables) => {
      const { value } = session(tables, id);
      return value && publicSession(value);
    });
  }

  lock(request: LockRequest): Promise<number | undefined | Forward> {
    const lock = this.lockOf(request);
    return this.grpc.atAgent ? lock.acquireAtAgent(request) : lock.acquire(request);
  }

  unlock(request: UnlockRequest): Promise<boolean | Forward> {
    return this.lockOf(request).release(request.fencingToken);
  }

  private lockOf({ key, session: id }: HeldKey): KeyLock {
    const holder = { id: required('session', id), tenant: this.call.tenant };
    return new KeyLock(this.stored('key', required('key', key)), holder, this.parts);
  }

  private stored(field: string, name: string, tenant = this.call.tenant): StoredName {
    return this.grpc.hasTenants ? storedName(tenant, field, name) : inDefaultTenant(name);
  }

  private withDefaults(given: NewSession): Omit<PublicSession, 'id'> {
    const { name, behavior, checks, lockDelayMs = LOCK_DELAY_MS } = given;
    const [minNs, maxNs] = this.sessions.ttlRangeNs;
    const ttlMs = given.ttlMs || Math.max(TTL_MS, Math.ceil(minNs / NS_PER_MS));
    if (ttlMs * NS_PER_MS < minNs || ttlMs * NS_PER_MS > maxNs)
      throw invalidArgument('ttl_ms', `must be between ${formatGoDuration(minNs)} and ${formatGoDuration(maxNs)}`);
    if (lockDelayMs > LOCK_DELAY_MS_MAX) throw invalidArgument('lock_delay_ms', `must be at most ${LOCK_DELAY_MS_MAX}`);
    if (!(behavior in BEHAVIORS)) throw invalidArgument('behavior', `${behavior} is not known`);
    return { name, behavior, checks, lockDelayMs, ttlMs, node: given.node || LEASED_NODE };
  }
}

function required(field: string, text: string): string {
  if (text === '') throw invalidArgument(field, 'is empty');
  return text;
}

/** A renewal can always be retried, so any failure to reach the leader is UNAVAILABLE. */
function failedRenewal(thrown: unknown): readonly Session[] {
  const error = httpErrorOfRpc(thrown);
  if (!error) throw thrown;
  if (error.status === 404) return [];
  throw new ApiError({ code: error.status === 403 ? 'PERMISSION_DENIED' : 'UNAVAILABLE' }, error.message, {
    cause: thrown,
  });
}

const publicSession = (row: Session): PublicSession => ({
  id: row.id,
  name: row.name,
  node: localName(row.node),
  ttlMs: Math.floor((parseGoDuration(row.ttl) ?? 0) / NS_PER_MS),
  lockDelayMs: Math.min(Math.max(Math.floor(row.lockDelayNs / NS_PER_MS), 0), LOCK_DELAY_MS_MAX),
  behavior: row.behavior === 'delete' ? 'DELETE' : 'RELEASE',
  checks: [...(row.nodeChecks ?? []), ...(row.serviceChecks ?? []).map(({ id }) => id)].map((id) => localName(id)),
});
