import { Module } from '@nestjs/common';
import { RestoreService } from './restore.service';
import { SnapshotController } from './snapshot.controller';
import { SnapshotService } from './snapshot.service';

@Module({ controllers: [SnapshotController], providers: [SnapshotService, RestoreService] })
export class SnapshotModule {}
