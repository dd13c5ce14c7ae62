import { Module } from '@nestjs/common';
import { NamespaceRestoreController } from './namespace-restore.controller';
import { NamespaceUsageController } from './namespace-usage.controller';
import { NamespaceController } from './namespace.controller';
import { PartitionController } from './partition.controller';
import { TenantWrites } from './tenant-writes';

@Module({
  controllers: [NamespaceController, NamespaceRestoreController, NamespaceUsageController, PartitionController],
  providers: [TenantWrites],
})
export class TenancyModule {}
