import type { ModuleMetadata } from '@nestjs/common';
import { LocksController } from './locks.controller';
import { SessionController } from './session.controller';
import { SessionService } from '../../../core/session/session.service';

export const sessionArea: ModuleMetadata = {
  controllers: [SessionController, LocksController],
  providers: [SessionService],
};
