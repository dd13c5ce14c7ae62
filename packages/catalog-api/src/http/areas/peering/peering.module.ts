import { Module, type OnApplicationShutdown } from '@nestjs/common';
import { PeerAcceptor, PeerDialer, PeeringRows, PeerStreams, serverAddresses, ServerWrites } from '@tribune/federation';
import { Fence } from '@tribune/replica';
import { constructed } from '../../../wiring/constructed';
import type { CatalogApiOptions } from '../../../wiring/options';
import { OPTIONS, RANDOM, VIEW, COLLABORATORS } from '../../../wiring/tokens';
import { gatewaysToPeers, PeeringContact } from './peering-contact';
import { PeeringController } from './peering.controller';
import { PeeringService } from './peering.service';
import type { CatalogApiCollaborators as Ports } from '../../../core/collaborators';

@Module({
  controllers: [PeeringController],
  providers: [
    PeeringContact,
    PeeringService,
    constructed(PeeringRows, VIEW, ServerWrites, Fence),
    constructed(PeerAcceptor, PeerStreams, RANDOM),
    {
      provide: PeerStreams,
      inject: [OPTIONS, PeeringRows, PeeringContact, COLLABORATORS],
      useFactory: (
        options: CatalogApiOptions,
        rows: PeeringRows,
        contact: PeeringContact,
        { clock, logger }: Ports,
      ) => {
        const ownServers = async () => serverAddresses((await contact.own()).addresses);
        return new PeerStreams(options, rows, { clock, logger: logger.child('peering'), ownServers });
      },
    },
    {
      provide: PeerDialer,
      inject: [OPTIONS, PeerStreams, COLLABORATORS],
      useFactory: ({ datacenter }: CatalogApiOptions, streams: PeerStreams, { clock, random, logger }: Ports) => {
        const ownGateways = () => gatewaysToPeers(streams.rows.view.tables, datacenter);
        return new PeerDialer(datacenter, streams, { clock, random, logger: logger.child('peering'), ownGateways });
      },
    },
  ],
  exports: [PeerDialer],
})
export class PeeringModule implements OnApplicationShutdown {
  constructor(private readonly streams: PeerStreams) {}

  onApplicationShutdown(): void {
    this.streams.close();
  }
}
