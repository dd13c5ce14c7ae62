import { Inject, Module } from '@nestjs/common';
import { PastReads } from './history/past-reads';
import { OPTIONS } from '../../../wiring/tokens';
import { KeyChanges } from './changes/key-changes';
import { KeyChangesController } from './changes/key-changes.controller';
import { KvController } from './kv.controller';
import { KvService } from './kv.service';
import { StreamedLists } from './streamed-list';
import { TreeDeletion } from './tree-deletion';
import { KeyRestore } from './restore/key-restore';
import { RestoreRequests } from './restore/restore-requests';
import { WatcherAnswers } from './watchers/watcher-answers';
import { WatcherReads } from './watchers/watcher-reads';
import { OwnWork } from '../../own-work';
import type { CatalogApiOptions } from '../../../wiring/options';

@Module({
  controllers: [KvController, KeyChangesController],
  providers: [
    StreamedLists,
    KvService,
    TreeDeletion,
    KeyChanges,
    PastReads,
    KeyRestore,
    RestoreRequests,
    WatcherReads,
    WatcherAnswers,
  ],
  exports: [KeyChanges],
})
export class KvModule {
  constructor(work: OwnWork, answers: WatcherAnswers, @Inject(OPTIONS) { server }: CatalogApiOptions) {
    if (!server) work.parts.push(answers);
  }
}
