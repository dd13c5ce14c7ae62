import { Module } from '@nestjs/common';
import type { Clock, Metrics, Random } from '@tribune/platform';
import type { AuthorityApi } from '@tribune/protocol';
import { LeafCertificates, leafMetrics } from '@tribune/replica';
import type { View } from '@tribune/state-store';
import { AUTHORITY, CLOCK, METRICS, RANDOM, VIEW } from '../../../wiring/tokens';
import { AuthorizeController } from './authorize.controller';
import { CertificateRootsController } from './certificate-roots.controller';
import { ChosenAddressesController } from './chosen-addresses.controller';
import { ConfigurationController } from './configuration.controller';
import { IntermediateController } from './intermediate.controller';
import { LeafController } from './leaf.controller';
import { RejectionsController } from './rejections.controller';

@Module({
  controllers: [
    AuthorizeController,
    CertificateRootsController,
    ChosenAddressesController,
    ConfigurationController,
    IntermediateController,
    LeafController,
    RejectionsController,
  ],
  providers: [
    {
      provide: LeafCertificates,
      inject: [AUTHORITY, VIEW, CLOCK, RANDOM, METRICS],
      useFactory: (authority: AuthorityApi, view: View, clock: Clock, random: Random, metrics: Metrics) => {
        const leaves = new LeafCertificates({ authority, view, clock, random });
        leafMetrics(metrics, 'programs', leaves);
        return leaves;
      },
    },
  ],
})
export class ConnectModule {}
