import { serverSecret, withRecoveryToken, type AccessControl } from '@tribune/acl';
import { fairnessOf } from '@tribune/client-limits';
import { ownRpcAddress } from '@tribune/config';
import type { ConsulFollower } from '@tribune/consul-rpc/follower';
import {
  enrolmentOf,
  Founder,
  readFounding,
  serverCertificate,
  trustIssued,
  withFounding,
  type Enrolment,
} from '@tribune/enrolment/server';
import { defaultIntentionOf, isAllowedByDefault } from '@tribune/model';
import { createRaftServer, type Predecessor, type RaftServer } from '@tribune/raft-core';
import { TokenUseReport } from '@tribune/replica';
import type { Startable } from '@tribune/platform';
import { addRelay, PROXY_SERVICES, vouchedSender, type GrpcServer, type MembershipApi } from '@tribune/protocol';
import { LeaderlessDrain } from '@tribune/xds/hosting';
import type { CompositionInput, DataPlane } from '../composition/composition';
import type * as ClusterCaModule from './cluster-ca';
import { consulAgents, type ConsulAgents } from './consul-agents';
import { consulPredecessor, continuesConsul, followsConsul } from '../host/consul-predecessor';
import type { GatewayFederationPart } from './gateway-federation';
import { gossipKeysOf } from './gossip-keys';
import { raftOptionsOf } from '../options/raft-options';
import { heldAccess } from '../access/held-access';
import { InlineComponent } from '../components/component';
import type { CatalogPiece, GossipPiece, StatePiece } from './piece';
import { serverXds } from './server-xds';

export interface RaftCoreNeeds {
  readonly gossip: GossipPiece;
  readonly federation: GatewayFederationPart | undefined;
  /** Answers what other agents ask besides the state; known at the start. */
  readonly catalog: () => CatalogPiece;
}

/**
 * Consensus and the state, on a server. Needs gossip, and the catalog API for other agents. Provides the state: in this process its own
 * tables, so there is one copy of the data.
 */
export function raftCorePiece(input: CompositionInput, { gossip, federation, catalog }: RaftCoreNeeds): StatePiece {
  const { config, identity, ports, security, tokens, onFatal, node } = input;
  const { membership } = gossip;
  const enrolment = enrolmentOf(config, () => ({
    ...{ ...ports, security: security.internalRpc },
    ...{ view: server.view, access: server.access, authority: server.authority, clusterCa: clusterCa?.held },
    ...{ state: server.state, membership },
    whenCurrent: (token) => server.whenCurrent(token),
    isTenancyOff: () => server.isTenancyOff,
    isFounding: () => founder?.isDone === false,
    audit: () => node.audit(),
    secretOf: (name) => tokens.secretOf(name),
  }));
  let consul: ConsulAgents | undefined;
  let follower: ConsulFollower | undefined;
  const founding = readFounding(config, identity.dataPath);
  const server = createRaftServer(withFounding(raftOptionsOf(config, identity), founding), {
    ...{ ...ports, logger: ports.logger.child('server') },
    membership,
    gossipKeys: gossipKeysOf(config, membership),
    tags: node.ownership?.tags,
    isRelay: node.ownership?.isRelay,
    security: security.internalRpc,
    addServices(grpc) {
      node.ownership?.serveStatus(grpc);
      relayProxies(grpc);
      catalog().serveAgents(grpc);
      consul = consulAgentsOf(input, { ...clients, membership, catalog: catalog(), enrolment }, () => follower);
      grpc.addConsul(consul.take);
      enrolment.serve(grpc);
      federation?.serve(grpc, gossip.accept);
    },
    findToken: (secret) => catalog().findToken(secret),
    ...(continuesConsul(config) && { predecessor: predecessorOf(input, (one) => (follower = one)) }),
    onFatal,
  });
  const clusterCa = config.keys.cluster_ca
    ? (require('./cluster-ca') as typeof ClusterCaModule).clusterCaPart(input, server)
    : undefined;
  const { state, journal, authority, view, access } = server;
  const data = { state, journal, authority, view, access };
  const founder =
    founding &&
    new Founder(
      founding,
      { nodeName: config.nodeName, datacenter: config.datacenter, dataPath: identity.dataPath },
      { ...ports, view, state, accept: (connection) => catalog().accept(connection) },
    );
  const xds = serverXds(input, {
    ...data,
    address: () => ownRpcAddress(config, server.rpcPort),
    serviceToken: () => serverSecret(server.view.tables) ?? '',
    hasCaughtUp: () => server.canCheckTokens,
  });
  const drain = new LeaderlessDrain({ ...ports, status: () => state.status(), logger: ports.logger.child('xds') });
  const discovery = xds.relay && drain.covering(xds.relay);
  const tables = {
    isCurrent: () => (access.isEnabled ? server.canCheckTokens : !server.withholdsState),
    isInOutage: () => server.isInOutage,
  };
  const held = heldAccess(access, tables, config.keys.performance.rpc_hold_timeout, ports.clock);
  const clients = {
    ...data,
    access: access.isEnabled ? withRecoveryToken(held, tokens, config.nodeName) : held,
    discovery,
    isStarting: () => !server.readiness().ready,
    gateways: federation?.routes,
  };
  /** Other agents are believed for whom they ask. */
  const relayProxies = (grpc: GrpcServer): void => {
    if (!discovery) return;
    for (const name of PROXY_SERVICES)
      addRelay(grpc, name, { ...discovery, sender: (one) => vouchedSender(one, config.nodeName, 'agents') });
  };
  const certificate = new InlineComponent('server-certificate', () =>
    serverCertificate(config, {
      ...{ ...ports, logger: ports.logger.child('tls'), view, authority },
      use: (issued) => security.useForPeers(issued),
    }),
  );
  return {
    components: [
      ...(clusterCa ? [clusterCa.certificate] : []),
      new InlineComponent(
        'raft-core',
        () => running(input, server, gossip),
        () => server.readiness(),
      ),
      ...(clusterCa ? [clusterCa.keeper] : []),
      ...(founder ? [new InlineComponent('founding', () => founder)] : []),
      ...(security.peering ? [certificate] : []),
      ...xds.components,
    ],
    data,
    clients,
    transferLeadership: () => state.transferLeadership(undefined, serverSecret(view.tables)),
    secret: () => serverSecret(view.tables) ?? '',
    server,
    port: () => server.rpcPort,
    serve(grpc) {
      server.serve(grpc);
      relayProxies(grpc);
    },
    reload: (next) => () => {
      server.reload(raftOptionsOf(next, identity));
      xds.reload?.(next);
    },
    close() {
      consul?.close();
      drain.close();
      xds.close();
    },
  };
}

function predecessorOf(input: CompositionInput, created: (follower: ConsulFollower) => void): Predecessor {
  const { config, identity } = input;
  const predecessor = consulPredecessor(identity.dataPath, config);
  return {
    ...predecessor,
    async follow() {
      if (!followsConsul(config, identity.dataPath)) return undefined;
      const { followerPlan } = require('./consul-follower') as typeof import('./consul-follower');
      return followerPlan(input, predecessor, created);
    },
  };
}

/** The server, and what other agents learn when it runs. */
function running({ config, ports, security }: CompositionInput, server: RaftServer, gossip: GossipPiece): Startable {
  let untrust = (): void => undefined;
  const { access, view, state } = server;
  const uses = new TokenUseReport({ access, view, state, clock: ports.clock, node: config.nodeName });
  return {
    async start() {
      await server.start();
      untrust = trustIssued(config, server.view, security);
      await uses.start();
      // With port 0 the real port must be published.
      if (config.serverRpc.port !== 0) return;
      const { tags } = await gossip.membership.localMember();
      await gossip.membership.setTags({ ...tags, port: String(server.rpcPort) });
    },
    async stop() {
      untrust();
      await uses.stop();
      await server.stop();
    },
  };
}

interface ConsulNeeds extends Omit<DataPlane, 'access'> {
  readonly access: AccessControl;
  readonly membership: MembershipApi;
  readonly catalog: CatalogPiece;
  readonly enrolment: Enrolment;
}

/** Client agents of Consul. */
function consulAgentsOf(
  { config, ports }: CompositionInput,
  needs: ConsulNeeds,
  follower: () => ConsulFollower | undefined,
): ConsulAgents {
  const { catalog, enrolment } = needs;
  return consulAgents(
    {
      ...{ ...ports, ...needs, datacenter: config.datacenter, logger: ports.logger.child('consul') },
      isAllowedByDefault: isAllowedByDefault(defaultIntentionOf(config)),
      acceptHttp: (connection) => void Promise.resolve(catalog.accept(connection)).catch(() => connection.destroy()),
      findToken: (secret) => catalog.findToken(secret),
      catalogFor: (token) => catalog.api().catalogFor(token),
      enrolment: enrolment.forStrangers,
      charge: (token, origin, ms) => fairnessOf(ports).charge({ token, origin, ms, verb: 'RPC', route: 'read' }),
    },
    follower,
  );
}
