import { Module } from '@nestjs/common';
import { EventStreams } from './event-streams';
import { StreamController } from './stream.controller';

@Module({ controllers: [StreamController], providers: [EventStreams] })
export class StreamModule {}
