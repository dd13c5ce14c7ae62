import { Module } from '@nestjs/common';
import { DiscoveryModule } from '@nestjs/core';
import { AclModule } from './acl/acl.module';
import { AgentModule } from './agent/agent.module';
import { ApplyModule } from './apply/apply.module';
import { CatalogModule } from './catalog/catalog.module';
import { ConfigEntryModule } from './config-entry/config-entry.module';
import { ConnectModule } from './connect/connect.module';
import { CoordinateModule } from './coordinate/coordinate.module';
import { DebugModule } from './debug/debug.module';
import { EventModule } from './event/event.module';
import { HealthModule } from './health/health.module';
import { JournalModule } from './journal/journal.module';
import { KvModule } from './kv/kv.module';
import { LeaseModule } from './lease/lease.module';
import { OpenApiModule } from './openapi/openapi.module';
import { OperatorModule } from './operator/operator.module';
import { OverrideModule } from './override/override.module';
import { PeeringModule } from './peering/peering.module';
import { PreparedQueryModule } from './prepared-query/prepared-query.module';
import { ProbesModule } from './probes/probes.module';
import { ReplicationModule } from './replication/replication.module';
import { SearchModule } from './search/search.module';
import { SessionModule } from './session/session.module';
import { SnapshotModule } from './snapshot/snapshot.module';
import { StatusModule } from './status/status.module';
import { StreamModule } from './stream/stream.module';
import { TenancyModule } from './tenancy/tenancy.module';
import { TimelineModule } from './timeline/timeline.module';
import { TxnModule } from './txn/txn.module';
import { UiModule } from './ui/ui.module';
import { Listeners } from './listeners';

/** All areas of the HTTP API, and the listeners that serve their routes. */
@Module({
  imports: [
    DiscoveryModule,
    AclModule,
    AgentModule,
    ApplyModule,
    CatalogModule,
    ConfigEntryModule,
    ConnectModule,
    CoordinateModule,
    DebugModule,
    EventModule,
    HealthModule,
    JournalModule,
    KvModule,
    LeaseModule,
    OpenApiModule,
    OperatorModule,
    OverrideModule,
    PeeringModule,
    PreparedQueryModule,
    ProbesModule,
    ReplicationModule,
    SearchModule,
    SessionModule,
    SnapshotModule,
    StatusModule,
    StreamModule,
    TenancyModule,
    TimelineModule,
    TxnModule,
    UiModule,
  ],
  providers: [Listeners],
})
export class AreasModule {}
