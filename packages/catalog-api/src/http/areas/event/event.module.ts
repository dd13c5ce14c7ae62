import { Module } from '@nestjs/common';
import { EventController } from './event.controller';
import { EventFilter } from './event-filter';
import { EventWatch } from './event-watch';

@Module({ controllers: [EventController], providers: [EventFilter, EventWatch] })
export class EventModule {}
