import { Module } from '@nestjs/common';
import { LocksController } from './locks.controller';
import { SessionController } from './session.controller';

@Module({ controllers: [SessionController, LocksController] })
export class SessionModule {}
