import type { Duplex } from 'node:stream';
import {
  createCatalogApi,
  servePublicGrpc,
  Watches,
  type AuditSink,
  type CatalogApi,
  type CatalogApiSettings,
} from '@tribune/catalog-api';
import { Datacenters, type GatewayRoutes } from '@tribune/federation';
import type { Startable } from '@tribune/platform';
import {
  FOR_SERVERS,
  NODE_HTTP,
  ownTokenOf,
  refused,
  tunnelService,
  unavailable,
  type AgentApi,
  type DnsApi,
  type GrpcServer,
  type MembershipApi,
} from '@tribune/protocol';
import type { Tenancy } from '@tribune/tenancy';
import { dnsTokenOf } from '../composition/agent-token-store';
import { ownApi, passToOwnApi } from '../composition/own-api';
import type { CompositionInput } from '../composition/composition';
import { consulTunnel } from './consul-agents';
import { dnsOptionsOf, dnsRulesOf } from '../options/dns-options';
import { httpOptionsOf } from '../options/http-options';
import { publicApiOptionsOf } from '../options/public-api-options';
import type { PublicGrpc } from './grpc-listeners';
import { withSocketRights } from '../host/socket-rights';
import { InlineComponent } from '../components/component';
import { ownPublicApi } from './own-public-api';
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
  const { state, membership } = needs;
  const { data, clients } = state;
  const datacenters = config.pieces.all.includes('raft-core')
    ? datacentersOf(input, membership, clients.gateways, data.tenancy)
    : undefined;
  const remote = clients.remote ?? datacenters;
  // From the start: a server that comes back replays its log, and clients resume from the changes in it.
  const watches = new Watches({ ...ports, ...data });
  const findToken = (secret: string): Promise<void> | undefined => http.server?.findToken(secret);
  const api = once(() =>
    ownPublicApi({ ...input, config: http.current }, { state, membership, remote, watches, findToken }),
  );
  const audit = once(() => input.node.audit());
  const http = new HttpPart(input, needs, { datacenters, watches, audit });
  const streams = { count: 0 };
  ports.metrics.computed('tribune_launcher_proxies', 'Connected Envoy proxies', () => streams.count);
  let listeners: PublicGrpc | undefined;
  const accept = (connection: Duplex): void => http.running.accept(connection);
  const serveAgents = (grpc: GrpcServer): void => {
    grpc.add(
      'tribune.tunnel.v1.Tunnel',
      tunnelService(accept, (exchange) => http.running.serve(exchange)),
    );
    servePublicGrpc(grpc, api(), { nodeName: config.nodeName, callers: 'agents', tenancy: data.tenancy });
  };
  const grpc = new InlineComponent(
    'public-grpc',
    () =>
      (listeners = publicGrpc(input, {
        ...needs,
        ...{ api: api(), audit: audit(), running: () => http.running, streams },
        connectionsMax: () => http.current.keys.limits.grpc_max_conns_per_client,
      })),
  );
  const listening: CatalogPiece['listening'] = () => ({
    http: http.server?.port ?? 0,
    https: http.server?.securePort ?? 0,
    grpc: listeners?.port ?? 0,
  });
  return {
    components: [
      ...(datacenters ? [new InlineComponent('datacenters', () => datacenters)] : []),
      // A server answers other agents even without addresses of its own.
      ...(config.mode === 'server' || config.http.length + config.https.length > 0
        ? [new InlineComponent('catalog-api', () => http.start())]
        : []),
      ...(config.grpc.length + config.grpcTls.length > 0 ? [grpc] : []),
    ],
    api,
    dnsCatalogFor: (token) => api().dnsCatalogFor(token),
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
      http.reload(next);
      api.made?.reload(publicApiOptionsOf(next));
    },
    listening,
    close() {
      api.made?.close();
      watches.close();
    },
  };
}

interface HttpNeeds {
  readonly datacenters: Datacenters | undefined;
  readonly watches: Watches;
  readonly audit: () => AuditSink | undefined;
}

/** The HTTP API; each start makes a new one with what is in force. */
class HttpPart {
  server: CatalogApi | undefined;
  current;
  private dnsRules;

  constructor(
    private readonly input: CompositionInput,
    private readonly needs: CatalogNeeds,
    private readonly parts: HttpNeeds,
  ) {
    this.current = input.config;
    this.dnsRules = dnsRulesOf(input.config);
  }

  start(): Startable {
    const { config, ports, security, control, tokens, head } = this.input;
    const { state, membership, agent } = this.needs;
    const { audit, ...parts } = this.parts;
    const collaborators = {
      ...{ ...ports, ...state.clients, ...parts, membership, agent, control },
      ...{
        audit: audit(),
        logSource: head?.logOf(ports.logger) ?? ports.logger,
        serverSecurity: security.internalRpc,
      },
      otherConnections: head?.connections('http'),
      takeServerRequest: head && config.pieces.worker.count > 1 ? () => head.takeServerRequest() : undefined,
      userToken: () => tokens.secretOf('default'),
      agentToken: () => ownTokenOf(tokens),
      replicationToken: () => tokens.secretOf('replication'),
      dnsRules: () => this.dnsRules && { ...this.dnsRules, token: dnsTokenOf(tokens) },
    };
    const https = security.https === 'plain' ? undefined : { addresses: config.https, security: security.https };
    this.server = createCatalogApi(this.options(), { ...collaborators, https });
    return withSocketRights(config, this.server);
  }

  get running(): CatalogApi {
    if (!this.server) throw unavailable('the HTTP API of this server has not started');
    return this.server;
  }

  reload(next: CompositionInput['config']): void {
    this.current = next;
    this.dnsRules = dnsRulesOf(next);
    this.server?.reload(this.options());
  }

  private options(): CatalogApiSettings {
    const { config, ports, security } = this.input;
    const options = httpOptionsOf(this.current, this.input.identity);
    const identity = peeringIdentity(config, security.peering ?? security.grpc, ports.clock);
    return { ...options, peering: { ...options.peering, identity } };
  }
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

/** Made at the first call; `made` is it, or undefined when there was none. */
function once<T>(make: () => T): (() => T) & { readonly made: T | undefined } {
  let value: { readonly made: T } | undefined;
  const get = (): T => (value ??= { made: make() }).made;
  return Object.defineProperty(get, 'made', { get: () => value?.made }) as (() => T) & { readonly made: T | undefined };
}
