import type { ModuleMetadata } from '@nestjs/common';
import { NamespaceRestoreController } from './namespace-restore.controller';
import { NamespaceUsageController } from './namespace-usage.controller';
import { NamespaceController } from './namespace.controller';
import { PartitionController } from './partition.controller';
import { TenantWrites } from './tenant-writes';

export const tenancyArea: ModuleMetadata = {
  controllers: [NamespaceController, NamespaceRestoreController, NamespaceUsageController, PartitionController],
  providers: [TenantWrites],
};
