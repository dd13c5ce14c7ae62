import type { ModuleMetadata } from '@nestjs/common';
import { EventStreams } from './event-streams';
import { StreamController } from './stream.controller';

export const streamArea: ModuleMetadata = {
  controllers: [StreamController],
  providers: [EventStreams],
};
