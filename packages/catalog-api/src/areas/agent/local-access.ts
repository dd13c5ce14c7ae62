import { Inject, Injectable } from '@nestjs/common';
import { enforceEnvoyCode, may, toRead, toWrite, type Requirement } from '@tribune/acl';
import { proxyDestination, type CheckDefinition, type HealthCheck, type ServiceDefinition } from '@tribune/model';
import type { Caller, GuardedAccess } from '@tribune/pipeline';
import type { AgentApi } from '@tribune/protocol';
import { DEFAULT_NAME, inPartition, localName, withSuffix, type StoredName } from '@tribune/tenancy';
import { HIDDEN_ROWS, isToldOfHidden } from '../../http/answers/read-access';
import type { CatalogApiOptions } from '../../http/options';
import { AGENT, OPTIONS } from '../../http/tokens';

type GivenInstance = Pick<ServiceDefinition['service'], 'id' | 'service' | 'kind' | 'proxy'>;

/**
 * What a token may see and change of this agent's own services and checks. They are not in the state, so no server checks it. All
 * methods throw an `AccessError` for what is not allowed.
 */
@Injectable()
export class LocalAccess {
  private readonly node: StoredName;

  constructor(
    @Inject(AGENT) private readonly agent: AgentApi,
    @Inject(OPTIONS) { nodeName, partition = DEFAULT_NAME }: Pick<CatalogApiOptions, 'nodeName' | 'partition'>,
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

  /** Also for the service that it replaces, and for the one that a proxy can be found as. */
  async registration(caller: Caller, { service, sidecar }: ServiceDefinition): Promise<void> {
    await this.instance(caller, service);
    if (!sidecar) return;
    const { service: given, token } = sidecar;
    // It may have a token of its own.
    const owner = token === '' ? caller : caller.as(token);
    // The agent completes what is missing in the same way.
    await this.instance(owner, {
      id: withSuffix(service.id, '-sidecar-proxy'),
      service: given.service || withSuffix(service.service, '-sidecar-proxy'),
      kind: given.kind || 'connect-proxy',
      proxy: {
        ...given.proxy,
        DestinationServiceName: given.proxy?.DestinationServiceName || localName(service.service),
      },
    });
    await owner.require(toWrite.instance(service));
  }

  private async instance(caller: Caller, { id, service, kind, proxy }: GivenInstance): Promise<void> {
    await caller.require(toWrite.service(service));
    enforceEnvoyCode(await caller.grant(), proxy, service);
    await this.service(caller, id);
    if (kind === 'connect-proxy') await caller.require(toWrite.service(proxyDestination({ service, proxy })));
  }

  /** A change of a service. The agent itself refuses unknown ones. */
  async service(caller: Caller, id: string): Promise<void> {
    const { authorizer } = await caller.grant();
    if (authorizer.isUnlimited) return;
    const known = (await this.agent.services((one) => one.id === id)).find(({ service }) => service.id === id);
    if (known) await caller.require(toWrite.instance(known.service));
  }

  /** Also for the check that it replaces. */
  async checkRegistration(caller: Caller, { checkId, name, serviceId }: CheckDefinition): Promise<void> {
    if (serviceId === '') await this.requireNode(caller);
    else await this.service(caller, serviceId);
    await this.check(caller, checkId || name);
  }

  /** A change of a check. */
  async check(caller: Caller, id: string): Promise<void> {
    const { authorizer } = await caller.grant();
    if (authorizer.isUnlimited) return;
    const known = (await this.agent.checks((one) => one.checkId === id)).find(({ checkId }) => checkId === id);
    if (known) await caller.require(toWrite.check({ ...known, node: this.node }));
  }

  /** Of the service, or of the node. */
  async visibleChecks(caller: Caller, checks: readonly HealthCheck[]): Promise<Visible<HealthCheck>> {
    return visible(caller, checks, ({ serviceName }) => toRead.check({ node: this.node, serviceName }));
  }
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
  return { rows, headers: rows.length < all.length && isToldOfHidden(grant) ? HIDDEN_ROWS : [] };
}
