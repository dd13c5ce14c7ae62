import { Module, type DynamicModule } from '@nestjs/common';
import { DiscoveryModule } from '@nestjs/core';
import { coreProviders } from './core-providers';
import { aclArea } from './http/areas/acl/acl.module';
import { agentArea } from './http/areas/agent/agent.module';
import { ApplyController } from './http/areas/apply/apply.controller';
import { catalogArea } from './http/areas/catalog/catalog.module';
import { configEntryArea } from './http/areas/config-entry/config-entry.module';
import { connectArea } from './http/areas/connect/connect.module';
import { coordinateArea } from './http/areas/coordinate/coordinate.module';
import { eventArea } from './http/areas/event/event.module';
import { healthArea } from './http/areas/health/health.module';
import { journalArea } from './http/areas/journal/journal.module';
import { kvArea } from './http/areas/kv/kv.module';
import { leaseArea } from './http/areas/lease/lease.module';
import { operatorArea } from './http/areas/operator/operator.module';
import { replicationArea } from './http/areas/replication/replication.module';
import { sessionArea } from './http/areas/session/session.module';
import { snapshotArea } from './http/areas/snapshot/snapshot.module';
import { streamArea } from './http/areas/stream/stream.module';
import { tenancyArea } from './http/areas/tenancy/tenancy.module';
import { timelineArea } from './http/areas/timeline/timeline.module';
import { txnArea } from './http/areas/txn/txn.module';
import { DebugController } from './http/areas/debug/debug.controller';
import { openApiArea } from './http/areas/openapi/openapi.module';
import { peeringArea } from './http/areas/peering/peering.module';
import { preparedQueryArea } from './http/areas/prepared-query/prepared-query.module';
import { OverrideController } from './http/areas/override/override.controller';
import { ProbesController } from './http/areas/probes/probes.controller';
import { SearchController } from './http/areas/search/search.controller';
import { StatusController } from './http/areas/status/status.controller';
import { UiController } from './http/areas/ui/ui.controller';
import type { CatalogApiCollaborators } from './collaborators';
import type { CatalogApiOptions } from './wiring/options';

/** Areas of the API with services of their own. */
const AREAS = [
  aclArea,
  agentArea,
  catalogArea,
  configEntryArea,
  connectArea,
  coordinateArea,
  eventArea,
  healthArea,
  journalArea,
  kvArea,
  leaseArea,
  openApiArea,
  operatorArea,
  peeringArea,
  preparedQueryArea,
  replicationArea,
  sessionArea,
  snapshotArea,
  streamArea,
  tenancyArea,
  timelineArea,
  txnArea,
];

/** Areas without providers of their own. */
const CONTROLLERS = [
  ApplyController,
  DebugController,
  OverrideController,
  ProbesController,
  SearchController,
  StatusController,
  UiController,
];

/**
 * All areas in one module of Nest. There it finds at once what a constructor needs; with a module for each area it would search through
 * all of them, which makes the start of an agent noticeably longer.
 */
@Module({})
export class AppModule {
  static of(options: CatalogApiOptions, collaborators: CatalogApiCollaborators): DynamicModule {
    return {
      module: AppModule,
      imports: [DiscoveryModule],
      controllers: [...CONTROLLERS, ...AREAS.flatMap(({ controllers = [] }) => controllers)],
      providers: [...coreProviders(options, collaborators), ...AREAS.flatMap(({ providers = [] }) => providers)],
    };
  }
}
