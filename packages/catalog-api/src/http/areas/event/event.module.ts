import type { ModuleMetadata } from '@nestjs/common';
import { EventController } from './event.controller';
import { EventFilter } from './event-filter';
import { EventWatch } from './event-watch';

export const eventArea: ModuleMetadata = {
  controllers: [EventController],
  providers: [EventFilter, EventWatch],
};
