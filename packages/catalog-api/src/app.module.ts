import { Module, type DynamicModule } from '@nestjs/common';
import { DiscoveryModule } from '@nestjs/core';
import { coreProviders } from './core-providers';
import { aclArea } from './areas/acl/acl.module';
import { agentArea } from './areas/agent/agent.module';
import { ApplyController } from './areas/apply/apply.controller';
import { catalogArea } from './areas/catalog/catalog.module';
import { configEntryArea } from './areas/config-entry/config-entry.module';
import { connectArea } from './areas/connect/connect.module';
import { coordinateArea } from './areas/coordinate/coordinate.module';
import { eventArea } from './areas/event/event.module';
import { healthArea } from './areas/health/health.module';
import { journalArea } from './areas/journal/journal.module';
import { kvArea } from './areas/kv/kv.module';
import { leaseArea } from './areas/lease/lease.module';
import { operatorArea } from './areas/operator/operator.module';
import { replicationArea } from './areas/replication/replication.module';
import { sessionArea } from './areas/session/session.module';
import { snapshotArea } from './areas/snapshot/snapshot.module';
import { streamArea } from './areas/stream/stream.module';
import { tenancyArea } from './areas/tenancy/tenancy.module';
import { timelineArea } from './areas/timeline/timeline.module';
import { txnArea } from './areas/txn/txn.module';
import { DebugController } from './areas/debug/debug.controller';
import { openApiArea } from './areas/openapi/openapi.module';
import { peeringArea } from './areas/peering/peering.module';
import { preparedQueryArea } from './areas/prepared-query/prepared-query.module';
import { OverrideController } from './areas/override/override.controller';
import { ProbesController } from './areas/probes/probes.controller';
import { SearchController } from './areas/search/search.controller';
import { StatusController } from './areas/status/status.controller';
import { UiController } from './areas/ui/ui.controller';
import type { CatalogApiCollaborators } from './collaborators';
import type { CatalogApiOptions } from './http/options';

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
