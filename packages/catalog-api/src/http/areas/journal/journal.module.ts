import type { ModuleMetadata } from '@nestjs/common';
import { EventWait } from './event-wait';
import { EventsController } from './events.controller';
import { JournalReads } from '../../../core/history/journal-reads';

export const journalArea: ModuleMetadata = {
  controllers: [EventsController],
  providers: [JournalReads, EventWait],
};
