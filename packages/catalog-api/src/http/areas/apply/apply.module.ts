import { Module } from '@nestjs/common';
import { ApplyController } from './apply.controller';
import { KvModule } from '../kv/kv.module';

@Module({ imports: [KvModule], controllers: [ApplyController] })
export class ApplyModule {}
