import { Module } from '@nestjs/common';
import { ConfigEntryController } from './config-entry.controller';
import { ConfigEntryService } from './config-entry.service';
import { DiscoveryChainController } from './discovery-chain.controller';
import { EntryChanges } from './entry-changes';
import { ExportedServicesController } from './exported-services.controller';
import { IntentionController } from './intention.controller';
import { EntryHistory } from './entry-history';
import { IntentionService } from './intention.service';
import { PastEntries } from './past-entries';

@Module({
  controllers: [ConfigEntryController, DiscoveryChainController, ExportedServicesController, IntentionController],
  providers: [EntryChanges, ConfigEntryService, EntryHistory, PastEntries, IntentionService],
})
export class ConfigEntryModule {}
