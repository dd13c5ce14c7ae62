import type { RemoteCatalogs } from '@tribune/federation';
import type { ServiceQuery } from '@tribune/http-api';
import { messageOf, type Clock, type Logger } from '@tribune/platform';
import { partitionOfName, type CheckServiceNode } from '@tribune/model';
import { ApiError, RpcError, type CatalogApi, type ReadConsistency } from '@tribune/protocol';
import { hasHealthy } from './execution';
import { failoverTargets, unknownDatacenter, type FailoverTarget } from './failover-targets';
import { tenantOfQuery } from './definition';
import type { GroupPlace } from '../catalog/sameness';

/** What a query found, and where. */
export interface Located {
  readonly instances: readonly CheckServiceNode[];
  /** '' for the instances of a peer. */
  readonly datacenter: string;
  readonly peer: string;
  /** Places that were asked after this datacenter. */
  readonly failovers: number;
}

export interface FailoverRequest {
  readonly service: ServiceQuery;
  readonly limit: number;
  readonly connect: boolean;
  readonly consistency: ReadConsistency;
  readonly token: () => string;
  /** Selects instances in this datacenter, which include the imported ones of a peer. */
  readonly selectHere: (service: ServiceQuery) => Promise<readonly CheckServiceNode[]>;
}

/** A datacenter that does not answer within this time is passed over. DNS clients wait for 5 s in total. Milliseconds. */
const PATIENCE_MS = 1_500;
/** It is then asked by one query in this time, so that the others need not wait for it. Milliseconds. */
const SILENCE_MS = 5_000;
const SILENT = `no answer within ${PATIENCE_MS} ms`;

/**
 * Returns the first member of a sameness group with healthy instances, or else the first with protected ones. If a member
 * cannot be read, the search goes on, and fails only where it would otherwise report no instances.
 */
export async function searchGroup(
  { service, selectHere }: FailoverRequest,
  places: readonly GroupPlace[],
  own: string,
): Promise<Located> {
  let best: Omit<Located, 'failovers'> = { instances: [], datacenter: own, peer: '' };
  let failure: Error | undefined;
  const passOver = (error: unknown): readonly CheckServiceNode[] => {
    if (!isOutage(error)) throw error;
    failure ??= error;
    return [];
  };
  for (const [failovers, { service: name, peer }] of places.entries()) {
    const selecting = selectHere({ ...service, Partition: partitionOfName(name), Peer: peer });
    const instances = await (peer === '' ? selecting : selecting.catch(passOver));
    const found = { instances, datacenter: peer === '' ? own : '', peer };
    if (hasHealthy(instances)) return { ...found, failovers };
    if (best.instances.length === 0 && instances.length > 0) best = found;
  }
  if (failure && best.instances.length === 0) throw failure;
  return { ...best, failovers: Math.max(0, places.length - 1) };
}

export const hasFailover = ({ Failover: { NearestN, Datacenters, Targets } }: ServiceQuery): boolean =>
  Boolean(NearestN || Datacenters?.length || Targets?.length);

/** Looks for instances in other datacenters and at peers, one after the other. */
export class QueryFailover {
  private readonly silentUntilMs = new Map<string, number>();

  constructor(
    private readonly remote: RemoteCatalogs,
    private readonly collaborators: { readonly clock: Clock; readonly logger: Logger },
  ) {}

  /**
   * The first place with healthy instances. Without any: `here` if it has protected ones, or the last one that answered. It fails
   * instead of reporting no instances if those of a datacenter or a peer are unknown.
   */
  async search(request: FailoverRequest, here: Located): Promise<Located> {
    if (!hasFailover(request.service)) return here;
    const known = await this.remote.names();
    const [, ...others] = known;
    const unknown = unknownDatacenter(request.service.Failover, known);
    let found = here;
    let failovers = 0;
    let failure: Error | undefined =
      unknown === undefined ? undefined : unknownIn(unknown, 'this server does not know it');
    for (const target of failoverTargets(request.service.Failover, others)) {
      failovers++;
      if ('datacenter' in target && !this.mayAsk(target.datacenter)) {
        failure ??= unknownIn(target.datacenter, SILENT);
        continue;
      }
      try {
        found = { ...(await this.ask(request, target, here.datacenter)), failovers };
      } catch (error) {
        if ('datacenter' in target) failure ??= unknownIn(target.datacenter, messageOf(error));
        else if (isOutage(error)) failure ??= error;
        const { Service: service } = request.service;
        this.collaborators.logger.warn('failed querying for service', { service, ...target, error: messageOf(error) });
      }
      if (hasHealthy(found.instances)) return found;
    }
    const best = here.instances.length > 0 ? here : found;
    if (failure && best.instances.length === 0) throw failure;
    return { ...best, failovers };
  }

  private async ask(
    request: FailoverRequest,
    target: FailoverTarget,
    own: string,
  ): Promise<Omit<Located, 'failovers'>> {
    const { partition = request.service.Partition, namespace = request.service.Namespace } = target;
    const service = { ...request.service, Partition: partition, Namespace: namespace };
    if ('peer' in target) {
      const { peer } = target;
      return {
        instances: await request.selectHere({ ...service, Peer: peer }),
        datacenter: peer === '' ? own : '',
        peer,
      };
    }
    const { datacenter } = target;
    const catalog = this.remote.catalogFor(datacenter, request.token);
    if (!catalog) throw unavailable('No path to datacenter');
    const instances = await this.patiently(datacenter, () => selectedBy(catalog, datacenter, { ...request, service }));
    return { instances, datacenter, peer: '' };
  }

  /** False for a datacenter that did not answer a short time ago. One query at a time finds out whether it is back. */
  private mayAsk(datacenter: string): boolean {
    const silentUntilMs = this.silentUntilMs.get(datacenter);
    if (silentUntilMs === undefined) return true;
    const nowMs = this.collaborators.clock.monotonicMs();
    if (nowMs < silentUntilMs) return false;
    this.silentUntilMs.set(datacenter, nowMs + SILENCE_MS);
    return true;
  }

  private patiently<T>(datacenter: string, ask: () => Promise<T>): Promise<T> {
    const { clock } = this.collaborators;
    return new Promise((resolve, reject) => {
      let isLate = false;
      const timer = clock.setTimer(PATIENCE_MS, () => {
        isLate = true;
        this.silentUntilMs.set(datacenter, clock.monotonicMs() + SILENCE_MS);
        reject(unavailable(SILENT));
      });
      const answered = (): void => {
        timer.cancel();
        // An error is an answer, too.
        if (!isLate) this.silentUntilMs.delete(datacenter);
      };
      void ask().then(resolve, reject).finally(answered);
    });
  }
}

async function selectedBy(
  catalog: CatalogApi,
  datacenter: string,
  { service, limit, connect, consistency }: FailoverRequest,
): Promise<readonly CheckServiceNode[]> {
  const serviceJson = JSON.stringify({ ...service, Peer: '' });
  const { value } = await catalog.executeQuery({
    query: '',
    serviceJson,
    tenant: tenantOfQuery(service),
    datacenter,
    limit,
    connect,
    consistency,
  });
  return value?.instances ?? [];
}

const isOutage = (error: unknown): error is Error =>
  error instanceof RpcError || (error instanceof ApiError && error.code === 'UNAVAILABLE');

const unknownIn = (datacenter: string, reason: string): ApiError =>
  unavailable(`no instances were found, and the datacenter "${datacenter}" could not be asked: ${reason}`);

const unavailable = (reason: string): ApiError => new ApiError({ code: 'UNAVAILABLE' }, reason);
