import { Inject, Module, type DynamicModule, type OnApplicationShutdown, type Provider } from '@nestjs/common';
import { NO_ACCESS_CONTROL } from '@tribune/acl';
import { Datacenters, PeerReads } from '@tribune/federation';
import { askedState, EntryWrites, Fence, LeaderHold, LeaderWatch, RequestBudget, Writes } from '@tribune/replica';
import { constructed } from '../wiring/constructed';
import type { CatalogApiOptions } from '../wiring/options';
import * as tokens from '../wiring/tokens';
import type { CatalogApiCollaborators } from './collaborators';
import { JournalReads } from './history/journal-reads';
import { KeyHistory } from './kv/key-history';
import { KeyRules } from './kv/key-rules';
import { Leases } from './lease/leases';
import { Renewals } from './lease/renewals';
import { PreparedQueryService } from './prepared-query/prepared-query.service';
import { createQueryResources, type QueryResources } from './queries/query-run';
import { SessionService } from './session/session.service';
import { Watches } from './watch/watches';

const { ACCESS, CLOCK, OPTIONS, QUERY_RESOURCES, RANDOM, STATE, VIEW } = tokens;

const SERVICES: readonly Provider[] = [
  constructed(LeaderHold, CLOCK, RANDOM, OPTIONS),
  constructed(Fence, STATE, VIEW, LeaderHold),
  constructed(LeaderWatch, STATE, VIEW, Fence, CLOCK, OPTIONS),
  constructed(Writes, STATE, LeaderHold),
  constructed(EntryWrites, Writes, Fence, ACCESS),
  constructed(PeerReads, VIEW),
  JournalReads,
  KeyRules,
  KeyHistory,
  SessionService,
  Renewals,
  Leases,
  PreparedQueryService,
];

/** What HTTP and gRPC both use: the collaborators by their tokens, the fence, the writes and the services above them. */
@Module({})
export class CoreModule implements OnApplicationShutdown {
  constructor(
    private readonly watches: Watches,
    @Inject(QUERY_RESOURCES) private readonly resources: QueryResources,
  ) {}

  static of(options: CatalogApiOptions, collaborators: CatalogApiCollaborators): DynamicModule {
    const providers = [...valuesOf(options, collaborators), ...SERVICES];
    const exports = providers.map((one) => ('provide' in one ? one.provide : one));
    return { module: CoreModule, global: true, providers, exports };
  }

  onApplicationShutdown(): Promise<void> {
    this.watches.close();
    return this.resources.filters.stop();
  }
}

function valuesOf(options: CatalogApiOptions, given: CatalogApiCollaborators): Provider[] {
  const { state, metrics, clock, serverSecurity: security = 'plain' } = given;
  const { datacenter, dnsDomains, limits, server } = options;
  // As in Consul, only client agents count and limit what they ask.
  const budget = server ? null : new RequestBudget(metrics, clock, () => limits.rpcRate, given.takeServerRequest);
  const { datacenters = new Datacenters({ datacenter, domain: dnsDomains[0] ?? 'consul', security }, given) } = given;
  return [
    { provide: OPTIONS, useValue: options },
    { provide: tokens.COLLABORATORS, useValue: given },
    { provide: tokens.BUDGET, useValue: budget },
    { provide: STATE, useValue: budget ? askedState(state, budget) : state },
    { provide: VIEW, useValue: given.view },
    { provide: tokens.JOURNAL, useValue: given.journal },
    { provide: tokens.MEMBERSHIP, useValue: given.membership },
    { provide: ACCESS, useValue: given.access ?? NO_ACCESS_CONTROL },
    { provide: CLOCK, useValue: clock },
    { provide: RANDOM, useValue: given.random },
    { provide: tokens.LOGGER, useValue: given.logger },
    { provide: tokens.METRICS, useValue: metrics },
    { provide: tokens.SERVER_SECURITY, useValue: security },
    { provide: Datacenters, useValue: datacenters },
    { provide: QUERY_RESOURCES, useValue: createQueryResources(limits) },
    { provide: Watches, useValue: given.watches ?? new Watches({ ...given, ...given.forGrpc }) },
  ];
}
