import { Module } from '@nestjs/common';
import {
  Datacenters,
  PrimaryDatacenter,
  ServerWrites,
  SinglePass,
  TokenCopier,
  TokenLookup,
} from '@tribune/federation';
import { Fence, Writes } from '@tribune/replica';
import { constructed } from '../../../wiring/constructed';
import { CLOCK, LOGGER, OPTIONS, VIEW } from '../../../wiring/tokens';
import { AclModule } from '../acl/acl.module';
import { FederationController } from './federation.controller';
import { KeyReplicationController } from './key-replication.controller';
import { ReplicationController } from './replication.controller';
import { SourceController } from './source.controller';
import { Sources } from './sources';

/** The requests that concern replication. The replication itself is a duty of `federation`. */
@Module({
  imports: [AclModule],
  controllers: [FederationController, KeyReplicationController, ReplicationController, SourceController],
  providers: [
    constructed(SinglePass, OPTIONS, VIEW, Fence, Writes, ServerWrites, Datacenters),
    Sources,
    {
      provide: TokenCopier,
      inject: [Sources],
      useFactory: ({ primary, view, writes }: Sources) => new TokenCopier(primary, view, writes),
    },
    constructed(TokenLookup, PrimaryDatacenter, TokenCopier, CLOCK, LOGGER),
  ],
  exports: [TokenLookup],
})
export class ReplicationModule {}
