import { Module } from '@nestjs/common';
import { Explanation } from './explanation';
import { HealthController } from './health.controller';
import { HealthService } from './health.service';
import { ManyServicesController } from './many/many-services.controller';

@Module({ controllers: [HealthController, ManyServicesController], providers: [HealthService, Explanation] })
export class HealthModule {}
