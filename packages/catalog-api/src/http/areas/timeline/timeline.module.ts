import { Module } from '@nestjs/common';
import { InstancesController } from './instances/instances.controller';
import { TroubleHistory } from './instances/trouble-history';
import { KnownPast } from './known-past';
import { LastHour } from './last-hour';
import { LastHourController } from './last-hour.controller';
import { TimelineController } from './timeline.controller';
import { TimelineService } from './timeline.service';

@Module({
  controllers: [InstancesController, LastHourController, TimelineController],
  providers: [KnownPast, TimelineService, TroubleHistory, LastHour],
})
export class TimelineModule {}
