import type { Metrics } from '@tribune/platform';
import type { CatalogApi, PublicClient } from '@tribune/protocol';
import { LeaderWatch } from '@tribune/replica';
import { Watches } from '../core/watch/watches';
import { Inject, Module } from '@nestjs/common';
import { METRICS } from '../wiring/tokens';
import { PublicCalls } from './public-calls';
import { CatalogHandlers } from './catalog.handlers';
import { KvHandlers } from './kv.handlers';
import { LeaseHandlers } from './lease.handlers';

/** The public API inside this process. Without `sender`, this agent asks for itself. */
export interface PublicApi extends Omit<PublicClient, 'close'> {
  /** The catalog for the DNS gateway of this process. */
  dnsCatalogFor(token: () => string): CatalogApi;
  /** Resolves with whether this agent follows a leader that commits, or does so within `patienceMs`. */
  hasLeader(patienceMs: number): Promise<boolean>;
}

/** The public gRPC services, for applications and the DNS gateway. */
@Module({ providers: [PublicCalls, CatalogHandlers, KvHandlers, LeaseHandlers] })
export class GrpcModule {
  readonly api: PublicApi;

  constructor(
    catalog: CatalogHandlers,
    kv: KvHandlers,
    leases: LeaseHandlers,
    leader: LeaderWatch,
    watches: Watches,
    @Inject(METRICS) metrics: Metrics,
  ) {
    this.api = {
      catalogFor: catalog.for.bind(catalog),
      dnsCatalogFor: (token) => catalog.forDns(token),
      kvFor: kv.keysFor.bind(kv),
      sessionsFor: kv.sessionsFor.bind(kv),
      leasesFor: leases.for.bind(leases),
      hasLeader: (patienceMs) => leader.hasLeader(patienceMs),
    };
    const gauge = metrics.gauge('tribune_catalog_api_watches', 'Watches of the public API', ['kind']);
    const collect = (): void => {
      gauge.set({ kind: 'watchers' }, watches.counts.watchers);
      gauge.set({ kind: 'subjects' }, watches.counts.subjects);
    };
    Object.assign(gauge, { collect });
  }
}
