import type { ModuleMetadata } from '@nestjs/common';
import type { AccessControl } from '@tribune/acl';
import {
  CopyComparison,
  CopyReview,
  CopyTrust,
  Datacenters,
  PeerDialer,
  PrimaryDatacenter,
  replicationMetrics,
  replicationTasks,
  ServerWrites,
  SinglePass,
  SingleTasks,
  TokenCopier,
  TokenLookup,
} from '@tribune/federation';
import type { Clock, Logger, Metrics, Random } from '@tribune/platform';
import type { StateApi } from '@tribune/protocol';
import { Fence, Writes } from '@tribune/replica';
import type { View } from '@tribune/state-store';
import type { AgentControl, CatalogApiOptions } from '../../http/options';
import { constructed } from '../../http/constructed';
import {
  ACCESS,
  CLOCK,
  CONTROL,
  LOGGER,
  METRICS,
  OPTIONS,
  RANDOM,
  REPLICATION_TOKEN,
  STATE,
  VIEW,
} from '../../http/tokens';
import { FederationController } from './federation.controller';
import { KeyReplicationController } from './key-replication.controller';
import { ReplicationController } from './replication.controller';
import { SourceController } from './source.controller';
import { Sources } from './sources';

/** What one server copies from other datacenters. */
export const replicationArea: ModuleMetadata = {
  controllers: [FederationController, KeyReplicationController, ReplicationController, SourceController],
  providers: [
    constructed(ServerWrites, Writes, VIEW, OPTIONS),
    constructed(SinglePass, OPTIONS, VIEW, Fence, Writes, ServerWrites, Datacenters),
    Sources,
    {
      provide: TokenCopier,
      inject: [Sources, PrimaryDatacenter],
      useFactory: (sources: Sources, { name }: PrimaryDatacenter) =>
        new TokenCopier(sources.named(name), sources.view, sources.writes),
    },
    constructed(TokenLookup, PrimaryDatacenter, TokenCopier, CLOCK, LOGGER),
    constructed(CopyTrust, OPTIONS, VIEW, ServerWrites, CLOCK),
    constructed(CopyComparison, TokenCopier, VIEW, ServerWrites),
    constructed(CopyReview, OPTIONS, CopyTrust, CopyComparison, Fence, CLOCK, RANDOM, LOGGER),
    {
      provide: SingleTasks,
      inject: [
        OPTIONS,
        STATE,
        VIEW,
        ServerWrites,
        Datacenters,
        ACCESS,
        REPLICATION_TOKEN,
        CLOCK,
        RANDOM,
        LOGGER,
        METRICS,
        PeerDialer,
        CONTROL,
        CopyTrust,
      ],
      useFactory: (
        options: CatalogApiOptions,
        state: StateApi,
        view: View,
        writes: ServerWrites,
        datacenters: Datacenters,
        access: AccessControl,
        token: () => string,
        clock: Clock,
        random: Random,
        parent: Logger,
        metrics: Metrics,
        dialer: PeerDialer,
        control: AgentControl,
        trust: CopyTrust,
      ) => {
        const logger = parent.child('replication');
        const ports = {
          ...{ view, writes, datacenters, token, trust, clock, random, logger },
          metrics: replicationMetrics(metrics),
        };
        const tasks = options.server ? [...replicationTasks(options, access.isEnabled, ports), dialer] : [];
        return new SingleTasks(tasks, options.nodeId, { state, view, clock, logger, isFirstApi: control.isFirstApi });
      },
    },
  ],
};
