import type { ModuleMetadata } from '@nestjs/common';
import { LeaseController } from './lease.controller';
import { Leases } from '../../../core/lease/leases';
import { Renewals } from '../../../core/lease/renewals';

export const leaseArea: ModuleMetadata = {
  controllers: [LeaseController],
  providers: [Renewals, Leases],
};
