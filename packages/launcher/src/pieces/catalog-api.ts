import type { Duplex } from 'node:stream';
import {
  CatalogApi,
  servePublicGrpc,
  type CatalogApiSettings,
  type CatalogApiCollaborators,
} from '@tribune/catalog-api';
import { Datacenters, Duties, type GatewayRoutes } from '@tribune/federation';
import {
  FOR_SERVERS,
  NODE_HTTP,
  ownTokenOf,
  refused,
  tunnelService,
  type AgentApi,
  type DnsApi,
  type GrpcServer,
  type MembershipApi,
} from '@tribune/protocol';
import type { Tenancy } from '@tribune/tenancy';
import type { AgentConfig } from '@tribune/config';
import { dnsTokenOf } from '../composition/agent-token-store';
import { ownApi, passToOwnApi } from '../composition/own-api';
import type { CompositionInput } from '../composition/composition';
import { consulTunnel } from './consul-agents';
import { dutyComponents } from './duties';
import { dnsOptionsOf, dnsRulesOf } from '../options/dns-options';
import { httpOptionsOf } from '../options/http-options';
import type { PublicGrpc } from './grpc-listeners';
import { withSocketRights } from '../host/socket-rights';
import { InlineComponent } from '../components/component';
import { peeringIdentity } from './peering-identity';
import type { CatalogPiece, StatePiece } from './piece';
import { publicGrpc } from './public-grpc';

export interface CatalogNeeds {
  readonly state: StatePiece;
  readonly membership: MembershipApi;
  readonly agent: AgentApi;
  /** For DNS queries by gRPC. */
  readonly dns: DnsApi;
}

/** What clients talk to: the HTTP API and the public gRPC API. Needs all other pieces. Provides `PublicClient`. */
export function catalogApiPiece(input: CompositionInput, needs: CatalogNeeds): CatalogPiece {
  const { config, ports } = input;
  const { data, clients } = needs.state;
  const datacenters = config.pieces.all.includes('raft-core')
    ? datacentersOf(input, needs.membership, clients.gateways, data.tenancy)
    : undefined;
  let current = config;
  let dnsRules = dnsRulesOf(config);
  const audit = once(() => input.node.audit());
  const findToken = (secret: string): Promise<void> | undefined => api.findToken(secret);
  const [options, collaborators] = [optionsOf(input, config), collaboratorsOf(input, needs)];
  const duties = datacenters && new Duties(options, { ...collaborators, datacenters });
  const api: CatalogApi = new CatalogApi(options, {
    ...{ ...collaborators, datacenters, audit, peerStreams: duties?.peerStreams },
    findToken: config.mode === 'server' && config.primaryDatacenter !== config.datacenter ? findToken : undefined,
    dnsRules: () => dnsRules && { ...dnsRules, token: dnsTokenOf(input.tokens) },
  });
  const streams = { count: 0 };
  ports.metrics.computed('tribune_launcher_proxies', 'Connected Envoy proxies', () => streams.count);
  let listeners: PublicGrpc | undefined;
  const accept = (connection: Duplex): void => api.accept(connection);
  const serveAgents = (grpc: GrpcServer): void => {
    grpc.add(
      'tribune.tunnel.v1.Tunnel',
      tunnelService(accept, (exchange) => api.serve(exchange)),
    );
    servePublicGrpc(grpc, api.publicApi, { nodeName: config.nodeName, callers: 'agents', tenancy: data.tenancy });
  };
  const grpc = new InlineComponent(
    'public-grpc',
    () =>
      (listeners = publicGrpc(input, {
        ...needs,
        ...{ api, audit: audit(), streams, peerCalls: duties?.peerCalls },
        connectionsMax: () => current.keys.limits.grpc_max_conns_per_client,
      })),
  );
  const listening: CatalogPiece['listening'] = () => ({
    http: api.port,
    https: api.securePort,
    grpc: listeners?.port ?? 0,
  });
  return {
    // A server that comes back replays its log, and clients resume their watches from the changes in it.
    first: new InlineComponent('catalog-core', () => api.core),
    components: [
      ...(datacenters ? [new InlineComponent('datacenters', () => datacenters)] : []),
      // A server answers other agents even without addresses of its own.
      ...(config.mode === 'server' || config.http.length + config.https.length > 0
        ? [new InlineComponent('catalog-api', () => withSocketRights(config, api.http))]
        : []),
      ...(duties ? dutyComponents(duties, input.node) : []),
      ...(config.grpc.length + config.grpcTls.length > 0 ? [grpc] : []),
    ],
    api: () => api.publicApi,
    dnsCatalogFor: (token) => api.publicApi.dnsCatalogFor(token),
    serveAgents,
    serve(listener) {
      serveAgents(listener);
      const toOwnApi = tunnelService((connection) =>
        passToOwnApi(ownApi(config, listening(), input.security.https), connection),
      );
      if (config.snapshotAgent !== undefined)
        listener.add(NODE_HTTP, toOwnApi, { agents: refused(NODE_HTTP, FOR_SERVERS) });
    },
    accept,
    findToken,
    reload: (next) => () => {
      current = next;
      dnsRules = dnsRulesOf(next);
      api.reload(optionsOf(input, next));
    },
    listening,
  };
}

function collaboratorsOf(
  { config, ports, security, control, tokens, head }: CompositionInput,
  { state: { data, clients }, membership, agent }: CatalogNeeds,
): CatalogApiCollaborators {
  return {
    ...{ ...ports, ...clients, membership, agent, control, tenancy: clients.tenancy! },
    forGrpc: { state: data.state, journal: data.journal, view: data.view, access: data.access ?? clients.access },
    https: security.https === 'plain' ? undefined : { addresses: config.https, security: security.https },
    logSource: head?.logOf(ports.logger) ?? ports.logger,
    serverSecurity: security.internalRpc,
    otherConnections: head?.connections('http'),
    takeServerRequest: head && config.pieces.worker.count > 1 ? () => head.takeServerRequest() : undefined,
    userToken: () => tokens.secretOf('default'),
    agentToken: () => ownTokenOf(tokens),
    replicationToken: () => tokens.secretOf('replication'),
  };
}

function optionsOf({ config, identity, ports, security }: CompositionInput, current: AgentConfig): CatalogApiSettings {
  const options = httpOptionsOf(current, identity);
  const own = peeringIdentity(config, security.peering ?? security.grpc, ports.clock);
  return { ...options, peering: { ...options.peering, identity: own } };
}

/** Connections of a server to those of other datacenters. */
function datacentersOf(
  { config, ports, security }: CompositionInput,
  membership: MembershipApi,
  gateways: GatewayRoutes | undefined,
  tenancy: Tenancy | undefined,
): Datacenters {
  const { domain } = dnsOptionsOf(config);
  const own = { datacenter: config.datacenter, domain, security: security.internalRpc };
  return new Datacenters(own, {
    ...ports,
    logger: ports.logger.child('wan'),
    membership,
    gateways,
    consul: (options) => consulTunnel({ ...options, tenancy }),
  });
}

/** The value is made at the first call. */
function once<T>(make: () => T): () => T {
  let value: { readonly made: T } | undefined;
  return () => (value ??= { made: make() }).made;
}
