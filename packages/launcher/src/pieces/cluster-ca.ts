import { CaKeeper, HeldCa } from '@tribune/enrolment/cluster-ca';
import type { RaftServer } from '@tribune/raft-core';
import { InlineComponent, type Component } from '../components/component';
import type { CompositionInput } from '../composition/composition';
import { primaryGossipKey } from '../host/installed-key';

export interface ClusterCaPart {
  readonly held: HeldCa;
  /** It starts before the server, which needs the certificate. */
  readonly certificate: Component;
  readonly keeper: Component;
}

/** A server's part in a cluster with `cluster_ca`. */
export function clusterCaPart({ config, ports, security }: CompositionInput, server: RaftServer): ClusterCaPart {
  const own = { ...ports, logger: ports.logger.child('tls'), primaryGossipKey: () => primaryGossipKey(config) };
  const held = new HeldCa(config, { ...own, use: (issued) => security.useIssued(issued) });
  const { view, state } = server;
  return {
    held,
    certificate: new InlineComponent('certificate', () => held),
    keeper: new InlineComponent('cluster-ca', () => new CaKeeper(config, { ...own, held, view, state })),
  };
}
