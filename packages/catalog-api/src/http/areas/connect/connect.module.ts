import { Module } from '@nestjs/common';
import { LeafCertificates, leafMetrics } from '@tribune/replica';
import { COLLABORATORS } from '../../../wiring/tokens';
import { AuthorizeController } from './authorize.controller';
import { CertificateRootsController } from './certificate-roots.controller';
import { ChosenAddressesController } from './chosen-addresses.controller';
import { ConfigurationController } from './configuration.controller';
import { IntermediateController } from './intermediate.controller';
import { LeafController } from './leaf.controller';
import { RejectionsController } from './rejections.controller';
import type { CatalogApiCollaborators } from '../../../core/collaborators';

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
      inject: [COLLABORATORS],
      useFactory: (given: CatalogApiCollaborators) => {
        const leaves = new LeafCertificates(given);
        leafMetrics(given.metrics, 'programs', leaves);
        return leaves;
      },
    },
  ],
})
export class ConnectModule {}
