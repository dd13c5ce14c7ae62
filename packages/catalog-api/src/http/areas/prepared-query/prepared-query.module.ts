import type { ModuleMetadata } from '@nestjs/common';
import { PreparedQueryController } from './prepared-query.controller';
import { PreparedQueryService } from '../../../core/prepared-query/prepared-query.service';

export const preparedQueryArea: ModuleMetadata = {
  controllers: [PreparedQueryController],
  providers: [PreparedQueryService],
};
