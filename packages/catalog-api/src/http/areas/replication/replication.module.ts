import { Inject, Module } from '@nestjs/common';
import type { AccessControl } from '@tribune/acl';
import {
  CopyComparison,
  CopyReview,
  CopyTrust,
  Datacenters,
  PeerDialer,
  PrimaryDatacenter,
  PrimaryReplication,
  primaryReplication,
  replicationMetrics,
  replicationTasks,
  ServerWrites,
  SinglePass,
  SingleTasks,
  TokenCopier,
  TokenLookup,
  type TaskPorts,
} from '@tribune/federation';
import { Fence, Writes } from '@tribune/replica';
import type { CatalogApiOptions } from '../../../wiring/options';
import { constructed } from '../../../wiring/constructed';
import { ACCESS, CLOCK, LOGGER, OPTIONS, RANDOM, VIEW, COLLABORATORS } from '../../../wiring/tokens';
import { FederationController } from './federation.controller';
import { KeyReplicationController } from './key-replication.controller';
import { ReplicationController } from './replication.controller';
import { SourceController } from './source.controller';
import { Sources } from './sources';
import { OwnWork } from '../../own-work';
import { AclModule } from '../acl/acl.module';
import { PeeringModule } from '../peering/peering.module';
import type { CatalogApiCollaborators } from '../../../core/collaborators';

const PORTS = Symbol('ports of replication');

/** What one server copies from other datacenters. */
@Module({
  imports: [AclModule, PeeringModule],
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
    constructed(CopyTrust, OPTIONS, VIEW, ServerWrites, CLOCK),
    constructed(CopyComparison, TokenCopier, VIEW, ServerWrites),
    constructed(CopyReview, OPTIONS, CopyTrust, CopyComparison, PrimaryReplication, Fence, CLOCK, RANDOM, LOGGER),
    {
      provide: PORTS,
      inject: [Sources, CopyTrust, COLLABORATORS],
      useFactory: (
        { view, writes, datacenters, fence }: Sources,
        trust: CopyTrust,
        { clock, random, logger, metrics, replicationToken: token = () => '' }: CatalogApiCollaborators,
      ): TaskPorts => ({
        ...{ view, writes, datacenters, fence, token, trust, clock, random },
        logger: logger.child('replication'),
        metrics: replicationMetrics(metrics),
      }),
    },
    {
      provide: PrimaryReplication,
      inject: [OPTIONS, ACCESS, PORTS],
      useFactory: (options: CatalogApiOptions, access: AccessControl, ports: TaskPorts) =>
        primaryReplication(options, access.isEnabled, ports),
    },
    {
      provide: SingleTasks,
      inject: [OPTIONS, PORTS, PrimaryReplication, PeerDialer, COLLABORATORS],
      useFactory: (
        options: CatalogApiOptions,
        ports: TaskPorts,
        fromPrimary: PrimaryReplication,
        dialer: PeerDialer,
        { state, control }: CatalogApiCollaborators,
      ) => {
        const { view, clock, logger } = ports;
        const tasks = options.server ? [...replicationTasks(options, fromPrimary, ports), dialer] : [];
        return new SingleTasks(tasks, options.nodeId, { state, view, clock, logger, isFirstApi: control.isFirstApi });
      },
    },
  ],
  exports: [TokenLookup],
})
export class ReplicationModule {
  constructor(
    work: OwnWork,
    tasks: SingleTasks,
    review: CopyReview,
    primary: PrimaryDatacenter,
    @Inject(OPTIONS) { server }: CatalogApiOptions,
    @Inject(ACCESS) access: AccessControl,
  ) {
    work.parts.push(tasks);
    if (server && access.isEnabled && !primary.isHere) work.parts.push(review);
  }
}
