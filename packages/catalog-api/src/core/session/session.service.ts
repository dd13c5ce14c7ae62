import { Inject, Injectable } from '@nestjs/common';
import { toWrite } from '@tribune/acl';
import { formatGoDuration, goDurationProblem, parseGoDuration, type SessionRequest } from '@tribune/http-api';
import type { Random } from '@tribune/platform';
import { notFound, serverError } from '@tribune/platform/http-error';
import {
  LEASED_NODE,
  leasedNode,
  leasedNodeOf,
  PARTITION,
  SERF_HEALTH_CHECK_ID,
  type Session,
  type Unindexed,
} from '@tribune/model';
import { permissionDeniedReason, renewAndRead, type SessionRenewal, type StateApi } from '@tribune/protocol';
import { Fence, Writes } from '@tribune/replica';
import { decodeDeltas, partitionNames, type View } from '@tribune/state-store';
import { DEFAULT_TENANT, isSameTenant, type StoredName } from '@tribune/tenancy';
import { noClusterLeader } from '../calls/refusals';
import type { CatalogApiOptions } from '../../wiring/options';
import { OPTIONS, RANDOM, STATE, VIEW } from '../../wiring/tokens';
import { sessionIn, type SessionCall } from './session-tenant';

const TOPICS = [{ kind: 'sessions' }] as const;
const TTL_MAX_NS = 24 * 3600e9;

type GivenSession = Omit<SessionRequest, 'id' | 'createIndex' | 'modifyIndex'>;

/** Creates, renews and destroys sessions. The leader invalidates them when their TTL expires or a check fails. */
@Injectable()
export class SessionService {
  constructor(
    @Inject(STATE) private readonly state: StateApi,
    private readonly writes: Writes,
    private readonly fence: Fence,
    @Inject(RANDOM) private readonly random: Random,
    @Inject(VIEW) private readonly view: View,
    @Inject(OPTIONS) private readonly options: Pick<CatalogApiOptions, 'datacenter' | 'sessionTtlMinNs'>,
  ) {}

  /** Creates a session. Returns its id. */
  async create(request: GivenSession, call: SessionCall): Promise<string> {
    if (request.node === '') throw serverError('Must provide Node');
    const behavior = request.behavior || 'release';
    if (behavior !== 'release' && behavior !== 'delete') throw serverError(`Invalid Behavior setting '${behavior}'`);
    this.checkTtl(request.ttl);
    const given = {
      id: this.random.uuid(),
      name: request.name,
      node: request.node,
      lockDelayNs: request.lockDelayNs,
      behavior,
      ttl: request.ttl,
      nodeChecks: nodeChecksOf(request),
      serviceChecks: request.serviceChecks,
    } as const;
    const created = await sessionIn(call, call.tenantWith(request), given);
    const placed = request.node === call.agentNode ? await this.placed(created, call) : created;
    if (request.node === LEASED_NODE) await this.requireLeasedNode(placed, call);
    const outcome = await this.writes.propose({ type: 'session-create', session: placed }, call.caller);
    return outcome.kind === 'session' ? outcome.id : '';
  }

  /**
   * A session needs a node of its partition, but the caller's agent can be in another one. If its TTL ends the session anyway,
   * the partition's node without an agent takes the place of the agent's.
   */
  private async placed(session: Unindexed<Session>, call: SessionCall): Promise<Unindexed<Session>> {
    if (!needsOnlyTtl(session) || (await this.hasNode(session.node)) || !(await this.hasPartitions())) return session;
    const moved = { ...session, node: leasedNodeOf(session.node), nodeChecks: [] };
    await this.requireLeasedNode(moved, call);
    return moved;
  }

  /** The first session or instance on the node without an agent creates it. */
  private async requireLeasedNode(session: Unindexed<Session>, { caller }: SessionCall): Promise<void> {
    if (await this.hasNode(session.node)) return;
    await caller.require(toWrite.session(session));
    const node = leasedNode(this.options.datacenter, session.node);
    await this.writes.propose({ type: 'register', node, skipNodeUpdate: true, checks: [] }, caller);
  }

  private async hasPartitions(): Promise<boolean> {
    return (await this.fence.read([{ kind: 'entries', of: PARTITION }], false, partitionNames)).value.length > 1;
  }

  /** Only a missing node needs a current view. */
  private async hasNode(node: StoredName): Promise<boolean> {
    return this.view.withTopics([{ kind: 'node', node }], async () => {
      if (!this.view.tables.nodes.get(node)) await this.fence.pass();
      return this.view.tables.nodes.get(node) !== undefined;
    });
  }

  async destroy(id: string, call: SessionCall): Promise<boolean> {
    if (call.hasTenants && (await this.isOfOtherTenant(id, call))) return true;
    return this.writes.ask({ type: 'session-destroy', id }, call.caller);
  }

  /** The list is empty if the session has ended right after its renewal. */
  async renewed(id: string, call: SessionCall): Promise<readonly Session[]> {
    const { outcome, rows } = await this.renewAtLeader(id, call);
    if (outcome === 'renewed') {
      const found = rows ? sessionsIn(rows) : await this.current(id);
      if (found.every((row) => isOwn(row, call))) return found;
    }
    await call.caller.grant();
    throw notFound(`Session id '${id}' not found`);
  }

  private async current(id: string): Promise<readonly Session[]> {
    const { value } = await this.fence.read(TOPICS, false, ({ sessions }) => sessions.get(id));
    return value ? [value] : [];
  }

  /** A client agent with ACLs has no sessions. Resolves with undefined if only a server's HTTP API knows the response. */
  async renewInPlaceOfServers(id: string, call: SessionCall): Promise<readonly Session[] | undefined> {
    try {
      const { rows } = await this.renewAtLeader(id, call);
      const found = rows && sessionsIn(rows);
      return found?.every((row) => isOwn(row, call)) ? found : undefined;
    } catch (error) {
      // A server may still find the token in the primary datacenter.
      if (permissionDeniedReason(error) !== undefined) return undefined;
      throw error;
    }
  }

  private async renewAtLeader(id: string, { caller, tenant }: SessionCall): Promise<SessionRenewal> {
    const renewal = await renewAndRead(this.state, id, caller.token, tenant);
    if (renewal.outcome === 'noLeader') throw noClusterLeader();
    return renewal;
  }

  /** A session never changes its tenant, so only an unknown one needs a current view. */
  private async isOfOtherTenant(id: string, call: SessionCall): Promise<boolean> {
    return this.view.withTopics(TOPICS, async () => {
      if (!this.view.tables.sessions.get(id)) await this.fence.pass();
      const row = this.view.tables.sessions.get(id);
      return row !== undefined && !isOwn(row, call);
    });
  }

  /** The shortest and the longest TTL that a session can have. */
  get ttlRangeNs(): readonly [number, number] {
    return [this.options.sessionTtlMinNs, TTL_MAX_NS];
  }

  private checkTtl(ttl: string): void {
    if (ttl === '') return;
    const ns = parseGoDuration(ttl);
    if (ns === undefined) throw serverError(`Session TTL '${ttl}' invalid: ${goDurationProblem(ttl)}`);
    const [ttlMinNs, ttlMaxNs] = this.ttlRangeNs;
    if (ns !== 0 && (ns < ttlMinNs || ns > ttlMaxNs)) {
      throw serverError(`Invalid Session TTL '${ns}', must be between [${formatGoDuration(ttlMinNs)}=24h0m0s]`);
    }
  }
}

/** Whether a session has a TTL, and depends on no check except that its agent is alive. */
const needsOnlyTtl = ({ ttl, nodeChecks, serviceChecks }: Unindexed<Session>): boolean =>
  Boolean(parseGoDuration(ttl)) &&
  !serviceChecks?.length &&
  (nodeChecks ?? []).every((id) => id === SERF_HEALTH_CHECK_ID);

const sessionsIn = (rows: Uint8Array): readonly Session[] =>
  decodeDeltas(rows).flatMap((delta) => (delta.table === 'sessions' ? [delta.row] : []));

const isOwn = ({ tenant = DEFAULT_TENANT }: Session, call: SessionCall): boolean => isSameTenant(tenant, call.tenant);

/** Checks of the legacy `Checks` are added, unless they are its default. An empty list means no checks. */
function nodeChecksOf({ olderChecks: older, nodeChecks: given }: GivenSession): readonly string[] | null {
  if (!older?.length) return [];
  const isDefault = older.length === 1 && older[0] === SERF_HEALTH_CHECK_ID;
  return isDefault || !given?.length ? given : [...new Set([...older, ...given])];
}
