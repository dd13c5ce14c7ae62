import { Module } from '@nestjs/common';
import { LeaseController } from './lease.controller';

@Module({ controllers: [LeaseController] })
export class LeaseModule {}
