import type { Agent } from 'node:http';
import type { Provider } from '@nestjs/common';
import { NO_ACCESS_CONTROL } from '@tribune/acl';
import { Datacenters, PeerReads, PrimaryDatacenter, RemoteWrites } from '@tribune/federation';
import { messageOf, Telemetry, type Clock, type Logger } from '@tribune/platform';
import { EntryWrites, Fence, LeaderHold, LeaderWatch, TenancySwitch, Writes } from '@tribune/replica';
import type { View } from '@tribune/state-store';
import { MeshDefault } from './http/mesh-default';
import { RequestTokens } from './http/request-tokens';
import { constructed } from './wiring/constructed';
import { Parking } from './http/answers/parking';
import { Reads } from './http/answers/reads';
import { SingleReads } from './http/answers/single-reads';
import { CatalogApiMetrics } from './http/request-metrics';
import type { CatalogApiCollaborators } from './collaborators';
import type { CatalogApiOptions } from './wiring/options';
import { Watches } from './core/watch/watches';
import { createQueryResources, type QueryResources } from './core/queries/query-run';
import {
  ACCESS,
  AGENT,
  AGENT_TOKEN,
  AUTHORITY,
  CLOCK,
  CONTROL,
  DNS_RULES,
  JOURNAL,
  LOG_SOURCE,
  LOGGER,
  MEMBERSHIP,
  METRICS,
  OPTIONS,
  PERMITS,
  QUERY_RESOURCES,
  RANDOM,
  REMOTE_CATALOGS,
  REPLICATION_TOKEN,
  SERVER_SECURITY,
  STATE,
  TELEMETRY,
  VIEW,
} from './wiring/tokens';

/** What every area uses: the collaborators by their tokens, {@link Reads} and {@link Writes}. */
export const coreProviders = (options: CatalogApiOptions, collaborators: CatalogApiCollaborators): Provider[] => [
  ...collaboratorProviders(options, collaborators),
  ...SHARED_PROVIDERS,
];

function collaboratorProviders(options: CatalogApiOptions, collaborators: CatalogApiCollaborators): Provider[] {
  return [
    { provide: OPTIONS, useValue: options },
    { provide: STATE, useValue: collaborators.state },
    { provide: JOURNAL, useValue: collaborators.journal },
    { provide: AUTHORITY, useValue: collaborators.authority },
    { provide: VIEW, useValue: collaborators.view },
    { provide: PERMITS, useValue: collaborators.permits ?? null },
    { provide: MEMBERSHIP, useValue: collaborators.membership },
    { provide: AGENT, useValue: collaborators.agent },
    { provide: LOG_SOURCE, useValue: collaborators.logSource },
    { provide: CLOCK, useValue: collaborators.clock },
    { provide: RANDOM, useValue: collaborators.random },
    { provide: LOGGER, useValue: collaborators.logger },
    { provide: METRICS, useValue: collaborators.metrics },
    { provide: TELEMETRY, useValue: collaborators.telemetry ?? new Telemetry(collaborators, options.telemetry) },
    { provide: CONTROL, useValue: collaborators.control },
    { provide: AGENT_TOKEN, useValue: collaborators.agentToken ?? (() => '') },
    { provide: DNS_RULES, useValue: collaborators.dnsRules ?? (() => undefined) },
    { provide: REPLICATION_TOKEN, useValue: collaborators.replicationToken ?? (() => '') },
    { provide: SERVER_SECURITY, useValue: collaborators.serverSecurity ?? 'plain' },
    ...datacenterProviders(options, collaborators),
    ...accessProviders(collaborators),
    { provide: TenancySwitch, useValue: collaborators.tenancy ?? new TenancySwitch(collaborators) },
    { provide: Watches, useValue: collaborators.watches ?? new Watches(collaborators) },
  ];
}

function accessProviders({ access = NO_ACCESS_CONTROL, userToken = () => '' }: CatalogApiCollaborators): Provider[] {
  return [
    { provide: ACCESS, useValue: access },
    { provide: RequestTokens, useValue: new RequestTokens(access, userToken) },
  ];
}

function datacenterProviders(options: CatalogApiOptions, collaborators: CatalogApiCollaborators): Provider[] {
  const datacenters = collaborators.datacenters ?? datacentersOf(options, collaborators);
  const agentFor = (datacenter: string): Agent | undefined => datacenters.agentFor(datacenter) ?? collaborators.gateway;
  return [
    { provide: RemoteWrites, useValue: new RemoteWrites(agentFor, options.datacenter) },
    { provide: Datacenters, useValue: datacenters },
    { provide: REMOTE_CATALOGS, useValue: collaborators.remote ?? datacenters },
  ];
}

function datacentersOf(options: CatalogApiOptions, collaborators: CatalogApiCollaborators): Datacenters {
  const { serverSecurity: security = 'plain', membership, clock, random, logger } = collaborators;
  const { datacenter, dnsDomains } = options;
  const own = { datacenter, domain: dnsDomains[0] ?? 'consul', security };
  return new Datacenters(own, { membership, clock, random, logger });
}

const SHARED_PROVIDERS: Provider[] = [
  constructed(PeerReads, VIEW, REMOTE_CATALOGS),
  constructed(PrimaryDatacenter, OPTIONS, RemoteWrites, REPLICATION_TOKEN),
  constructed(LeaderHold, CLOCK, RANDOM, OPTIONS),
  constructed(Fence, STATE, VIEW, LeaderHold),
  constructed(LeaderWatch, STATE, VIEW, Fence, CLOCK, OPTIONS),
  constructed(Writes, STATE, LeaderHold),
  constructed(EntryWrites, Writes, Fence, ACCESS),
  constructed(MeshDefault, OPTIONS, ACCESS, VIEW),
  CatalogApiMetrics,
  {
    provide: QUERY_RESOURCES,
    inject: [OPTIONS],
    useFactory: ({ limits }: CatalogApiOptions) => createQueryResources(limits),
  },
  {
    provide: Parking,
    inject: [VIEW, OPTIONS, QUERY_RESOURCES, CLOCK, LOGGER],
    useFactory: (view: View, options: CatalogApiOptions, resources: QueryResources, clock: Clock, logger: Logger) =>
      new Parking(view, options.limits, resources, clock, (error) =>
        logger.error('blocking query failed', { error: messageOf(error) }),
      ),
  },
  SingleReads,
  Reads,
];
