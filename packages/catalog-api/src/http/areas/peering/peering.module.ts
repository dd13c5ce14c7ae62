import { Module } from '@nestjs/common';
import { PeeringContact, PeeringRows, ServerWrites } from '@tribune/federation';
import { Fence } from '@tribune/replica';
import { constructed } from '../../../wiring/constructed';
import { OPTIONS, STATE, VIEW } from '../../../wiring/tokens';
import { PeeringController } from './peering.controller';
import { PeeringService } from './peering.service';

@Module({
  controllers: [PeeringController],
  providers: [
    PeeringService,
    constructed(PeeringContact, STATE, Fence, OPTIONS),
    constructed(PeeringRows, VIEW, ServerWrites, Fence),
  ],
})
export class PeeringModule {}
