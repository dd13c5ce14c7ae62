import { Module } from '@nestjs/common';
import { ClusterCaController } from './cluster-ca.controller';
import { ComponentsController } from './components.controller';
import { FeatureGates } from './feature-gates';
import { FeaturesController } from './features.controller';
import { GossipLogController } from './gossip-log.controller';
import { HistoryPurgeController } from './history-purge.controller';
import { KeyringController } from './keyring.controller';
import { LimitsController } from './limits.controller';
import { OperatorController } from './operator.controller';
import { OperatorService } from './operator.service';
import { RpcMethodsController } from './rpc-methods.controller';
import { SegmentController } from './segment.controller';
import { ServerReports } from './server-reports';
import { ClusterStatusController } from './status.controller';
import { TenancyController } from './tenancy.controller';
import { UsageController } from './usage.controller';
import { WriteFreezeController } from './write-freeze.controller';

@Module({
  controllers: [
    OperatorController,
    ClusterCaController,
    ClusterStatusController,
    ComponentsController,
    FeaturesController,
    KeyringController,
    GossipLogController,
    HistoryPurgeController,
    LimitsController,
    RpcMethodsController,
    SegmentController,
    TenancyController,
    UsageController,
    WriteFreezeController,
  ],
  providers: [OperatorService, FeatureGates, ServerReports],
})
export class OperatorModule {}
