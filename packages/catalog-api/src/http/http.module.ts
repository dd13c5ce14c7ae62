import { Module, type DynamicModule, type Provider } from '@nestjs/common';
import { NO_ACCESS_CONTROL } from '@tribune/acl';
import { Datacenters, PrimaryDatacenter, RemoteWrites, ServerWrites } from '@tribune/federation';
import { OtherServers } from '@tribune/pipeline/forwarding';
import { messageOf, type Clock, type Logger } from '@tribune/platform';
import { TenancySwitch, Writes } from '@tribune/replica';
import type { View } from '@tribune/state-store';
import type { CatalogApiCollaborators } from '../core/collaborators';
import type { QueryResources } from '../core/queries/query-run';
import { constructed } from '../wiring/constructed';
import type { CatalogApiOptions } from '../wiring/options';
import * as tokens from '../wiring/tokens';
import { Parking } from './answers/parking';
import { Reads } from './answers/reads';
import { SingleReads } from './answers/single-reads';
import { MeshDefault } from './mesh-default';
import { OwnWork } from './own-work';
import { CatalogApiMetrics } from './request-metrics';
import { RequestTokens } from './request-tokens';

const { ACCESS, CLOCK, LOGGER, OPTIONS, RANDOM, REPLICATION_TOKEN, STATE, TELEMETRY, VIEW } = tokens;

const SERVICES: readonly Provider[] = [
  constructed(PrimaryDatacenter, OPTIONS, RemoteWrites, REPLICATION_TOKEN),
  constructed(ServerWrites, Writes, VIEW, OPTIONS),
  constructed(OtherServers, STATE, tokens.SERVER_SECURITY, OPTIONS, CLOCK, RANDOM, LOGGER),
  constructed(MeshDefault, OPTIONS, ACCESS, VIEW),
  {
    provide: RemoteWrites,
    inject: [Datacenters, OPTIONS],
    useFactory: (datacenters: Datacenters, options: CatalogApiOptions) =>
      new RemoteWrites((name) => datacenters.agentFor(name), options.datacenter),
  },
  {
    provide: Parking,
    inject: [VIEW, OPTIONS, tokens.QUERY_RESOURCES, CLOCK, LOGGER],
    useFactory: (view: View, options: CatalogApiOptions, resources: QueryResources, clock: Clock, logger: Logger) =>
      new Parking(view, options.limits, resources, clock, (error) =>
        logger.error('blocking query failed', { error: messageOf(error) }),
      ),
  },
  CatalogApiMetrics,
  SingleReads,
  Reads,
  OwnWork,
];

/** What every area uses besides the core. */
@Module({})
export class HttpModule {
  static of(collaborators: CatalogApiCollaborators): DynamicModule {
    const providers = [...valuesOf(collaborators), ...SERVICES];
    return { module: HttpModule, global: true, providers, exports: providers };
  }
}

function valuesOf(given: CatalogApiCollaborators): Provider[] {
  const { access = NO_ACCESS_CONTROL, userToken = () => '' } = given;
  return [
    { provide: tokens.AUTHORITY, useValue: given.authority },
    { provide: tokens.PERMITS, useValue: given.permits ?? null },
    { provide: tokens.AGENT, useValue: given.agent },
    { provide: tokens.LOG_SOURCE, useValue: given.logSource },
    { provide: tokens.CONTROL, useValue: given.control },
    { provide: tokens.AGENT_TOKEN, useValue: given.agentToken ?? (() => '') },
    { provide: tokens.DNS_RULES, useValue: given.dnsRules ?? (() => undefined) },
    { provide: REPLICATION_TOKEN, useValue: given.replicationToken ?? (() => '') },
    { provide: TELEMETRY, useValue: given.telemetry },
    { provide: TenancySwitch, useValue: given.tenancy },
    { provide: RequestTokens, useValue: new RequestTokens(access, userToken) },
  ];
}
