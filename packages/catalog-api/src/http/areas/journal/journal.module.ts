import { Module } from '@nestjs/common';
import { EventWait } from './event-wait';
import { EventsController } from './events.controller';

@Module({ controllers: [EventsController], providers: [EventWait] })
export class JournalModule {}
