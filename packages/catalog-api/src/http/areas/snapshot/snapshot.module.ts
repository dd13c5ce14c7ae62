import type { ModuleMetadata } from '@nestjs/common';
import { RestoreService } from './restore.service';
import { SnapshotController } from './snapshot.controller';
import { SnapshotService } from './snapshot.service';

export const snapshotArea: ModuleMetadata = {
  controllers: [SnapshotController],
  providers: [SnapshotService, RestoreService],
};
