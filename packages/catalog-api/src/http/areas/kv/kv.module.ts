import type { ModuleMetadata } from '@nestjs/common';
import { OtherServers } from '@tribune/pipeline/forwarding';
import { KeyHistory } from '../../../core/kv/key-history';
import { PastReads } from './history/past-reads';
import { constructed } from '../../../wiring/constructed';
import { CLOCK, LOGGER, OPTIONS, RANDOM, SERVER_SECURITY, STATE } from '../../../wiring/tokens';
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

export const kvArea: ModuleMetadata = {
  controllers: [KvController, KeyChangesController],
  providers: [
    StreamedLists,
    KvService,
    TreeDeletion,
    KeyChanges,
    KeyHistory,
    PastReads,
    KeyRestore,
    RestoreRequests,
    constructed(OtherServers, STATE, SERVER_SECURITY, OPTIONS, CLOCK, RANDOM, LOGGER),
    WatcherReads,
    WatcherAnswers,
  ],
};
