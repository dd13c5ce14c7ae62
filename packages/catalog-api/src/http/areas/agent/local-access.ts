import { Inject, Injectable } from '@nestjs/common';
import { enforceEnvoyCode, lacksAmong, may, toRead, toWrite, type AccessControl, type Requirement } from '@tribune/acl';
import {
  embeddedCheckIds,
  maintainedInstance,
  NODE_MAINTENANCE_CHECK_ID,
  proxyDestination,
  SERF_HEALTH_CHECK_ID,
  sidecarCheckIds,
  sidecarIdOf,
  type CheckDefinition,
  type HealthCheck,
  type ServiceDefinition,
} from '@tribune/model';
import type { Caller, GuardedAccess } from '@tribune/pipeline';
import { isLocalClient } from '@tribune/platform';
import type { AgentApi } from '@tribune/protocol';
import { DEFAULT_NAME, inPartition, localName, unscoped, withSuffix, type StoredName } from '@tribune/tenancy';
import { HIDDEN_ROWS } from '../../answers/read-access';
import { isToldOfHidden } from '../../../core/calls/read-access';
import type { Call } from '../../call';
import type { CatalogApiOptions } from '../../../wiring/options';
import { ACCESS, AGENT, OPTIONS } from '../../../wiring/tokens';
import { IdClaims } from './id-claims';

const OF_THE_NODE = [SERF_HEALTH_CHECK_ID, NODE_MAINTENANCE_CHECK_ID];

type GivenInstance = Pick<ServiceDefinition['service'], 'id' | 'service' | 'kind' | 'proxy'>;

/**
 * What a token may see and change of this agent's own services and checks. They are not in the state, so no server checks it. All
 * methods throw an `AccessError` for what is not allowed.
 */
@Injectable()
export class LocalAccess {
  private readonly node: StoredName;
  private readonly claims = new IdClaims();

  constructor(
    @Inject(AGENT) private readonly agent: AgentApi,
    @Inject(OPTIONS) { nodeName, partition = DEFAULT_NAME }: Pick<CatalogApiOptions, 'nodeName' | 'partition'>,
    @Inject(ACCESS) private readonly control: Pick<AccessControl, 'isEnabled'>,
  ) {
    this.node = inPartition(partition, nodeName);
  }

  /** The agent itself: its configuration, log and process. */
  async require(caller: Caller, permission: 'read' | 'write'): Promise<void> {
    await caller.require((permission === 'read' ? toRead : toWrite).agent(this.node));
  }

  /** What the streams of its log and metrics need. */
  get ofStreams(): GuardedAccess {
    return { requires: toRead.agent(this.node), isFiltered: false };
  }

  async requireNode(caller: Caller): Promise<void> {
    await caller.require(toWrite.node(this.node));
  }

  /**
   * Whether the checks that a request registers must stay away from what only this machine can reach. A client on this machine
   * that connects to one of its addresses comes from that same address. So does a reverse proxy, which says that it speaks for another.
   */
  guardsChecksOf({ caller, request: { socket, headers } }: Call): boolean {
    if (!this.control.isEnabled) return false;
    if (['x-forwarded-for', 'x-real-ip', 'forwarded'].some((name) => name in headers)) return true;
    return !isLocalClient(caller.origin.address) && socket.remoteAddress !== socket.localAddress;
  }

  /** Calls `register` if the token may register the service. `isAlone`: no other registration of its IDs runs meanwhile. */
  async registerService<T>(
    caller: Caller,
    definition: ServiceDefinition,
    register: () => Promise<T>,
    isAlone = false,
  ): Promise<T> {
    const { service, checks, sidecar } = definition;
    const ofSidecar = sidecar ? [sidecarIdOf(service.id), ...sidecarCheckIds(service.id, sidecar.checks)] : [];
    const ids = [service.id, ...embeddedCheckIds(service.id, checks), ...ofSidecar];
    await caller.require(toWrite.service(service.service));
    const claimant = isAlone ? Symbol() : caller.token;
    return this.claims.during(claimant, ids, () => this.registration(caller, definition).then(register));
  }

  /** Calls `register` if the token may register the check. */
  async registerCheck<T>(caller: Caller, definition: CheckDefinition, register: () => Promise<T>): Promise<T> {
    const { checkId, name, serviceId } = definition;
    const ids = [checkId || name, serviceId].filter((id) => id !== '');
    await caller.grant();
    return this.claims.during(caller.token, ids, () => this.checkRegistration(caller, definition).then(register));
  }

  /** Also for the services and checks that it replaces, and for the service that a proxy can be found as. */
  async registration(caller: Caller, { service, checks, sidecar }: ServiceDefinition): Promise<void> {
    await this.instance(caller, service);
    await this.takeCheckIds(caller, embeddedCheckIds(service.id, checks));
    if (!sidecar) return;
    const { service: given, checks: ofSidecar, token } = sidecar;
    // It may have a token of its own.
    const owner = token === '' ? caller : caller.as(token);
    // The agent completes what is missing in the same way.
    await this.instance(owner, {
      id: sidecarIdOf(service.id),
      service: given.service || withSuffix(service.service, '-sidecar-proxy'),
      kind: given.kind || 'connect-proxy',
      proxy: {
        ...given.proxy,
        DestinationServiceName: given.proxy?.DestinationServiceName || localName(service.service),
      },
    });
    await owner.require(toWrite.instance(service));
    await this.takeCheckIds(owner, sidecarCheckIds(service.id, ofSidecar));
  }

  private async instance(caller: Caller, { id, service, kind, proxy }: GivenInstance): Promise<void> {
    await caller.require(toWrite.service(service));
    enforceEnvoyCode(await caller.grant(), proxy, service);
    await this.services(caller, [id]);
    if (kind === 'connect-proxy') await caller.require(toWrite.service(proxyDestination({ service, proxy })));
  }

  /** A change of a service. The agent itself refuses unknown ones. */
  service(caller: Caller, id: string): Promise<void> {
    return this.services(caller, [id], (one) => one === id);
  }

  private async services(caller: Caller, ids: readonly string[], isMeant = inAnyCase(ids)): Promise<void> {
    if ((await caller.grant()).authorizer.isUnlimited) return;
    for (const { service } of await this.agent.services(ids))
      if (isMeant(service.id)) await caller.require(toWrite.instance(service));
  }

  /** Also for the check that it replaces. */
  async checkRegistration(caller: Caller, { checkId, name, serviceId }: CheckDefinition): Promise<void> {
    if (serviceId === '') await this.requireNode(caller);
    else await this.service(caller, serviceId);
    await this.takeCheckIds(caller, [checkId || unscoped(name)]);
  }

  /** A registration needs the permission of whoever has these IDs, or will need them for maintenance mode. */
  private async takeCheckIds(caller: Caller, ids: readonly StoredName[]): Promise<void> {
    if (ids.length === 0) return;
    const isTaken = inAnyCase(ids);
    if (OF_THE_NODE.some(isTaken)) await this.requireNode(caller);
    const maintained = ids.flatMap((id) => maintainedInstance(id) ?? []);
    if (maintained.length > 0) await this.services(caller, maintained);
    await this.checks(caller, ids, isTaken);
  }

  /** A change of a check. */
  check(caller: Caller, id: string): Promise<void> {
    return this.checks(caller, [id], (one) => one === id);
  }

  private async checks(caller: Caller, ids: readonly string[], isMeant: (id: string) => boolean): Promise<void> {
    if ((await caller.grant()).authorizer.isUnlimited) return;
    for (const check of await this.agent.checks(ids))
      if (isMeant(check.checkId)) await caller.require(toWrite.check({ ...check, node: this.node }));
  }

  /** Of the service, or of the node. */
  async visibleChecks(caller: Caller, checks: readonly HealthCheck[]): Promise<Visible<HealthCheck>> {
    return visible(caller, checks, ({ serviceName }) => toRead.check({ node: this.node, serviceName }));
  }
}

/** The agent tells IDs apart by letter case, but the catalog stores them in one row. */
function inAnyCase(ids: readonly string[]): (id: string) => boolean {
  const folded = new Set(ids.map((id) => id.toLowerCase()));
  return (id) => folded.has(id.toLowerCase());
}

/** What is left of a list, and a header if something is missing. */
export interface Visible<T> {
  readonly rows: readonly T[];
  readonly headers: readonly string[];
}

/** The rows that a token may read. */
export async function visible<T>(
  caller: Caller,
  all: readonly T[],
  neededFor: (row: T) => Requirement,
): Promise<Visible<T>> {
  const grant = await caller.grant();
  const { authorizer } = grant;
  if (authorizer.isUnlimited) return { rows: all, headers: [] };
  const rows = all.filter((row) => may(authorizer, neededFor(row)));
  if (rows.length < all.length) grant.noteLacks?.(lacksAmong(authorizer, all.values().map(neededFor)));
  return { rows, headers: rows.length < all.length && isToldOfHidden(grant) ? HIDDEN_ROWS : [] };
}
