import { NO_ACCESS_CONTROL } from '@tribune/acl';
import { auditInterceptor, AuditLog, servePublicGrpc, type AuditSink, type CatalogApi } from '@tribune/catalog-api';
import { sizeLimitsOf, type ListenAddress } from '@tribune/config';
import { defaultIntentionOf } from '@tribune/model';
import {
  DNS_SERVICE,
  CallMetrics,
  dnsService,
  MembershipService,
  PEER_STREAM_SERVICE,
  peerStreamService,
  PUBLIC_SERVICES,
  type GrpcServer,
  type PeerCalls,
} from '@tribune/protocol';
import type { CompositionInput } from '../composition/composition';
import { isOfThisMachine, publicGrpcListeners, type PublicGrpc } from './grpc-listeners';
import type { CatalogNeeds } from './catalog-api';

export interface PublicGrpcNeeds extends CatalogNeeds {
  readonly api: CatalogApi;
  /** Only a server has them. */
  readonly peerCalls: PeerCalls | undefined;
  readonly audit: AuditSink | undefined;
  readonly connectionsMax: () => number;
  /** Of Envoy proxies. */
  readonly streams: { count: number };
}

/** The other services, such as DNS and xDS, work from stale data. The empty name is what balancers check by default. */
const NEEDS_LEADER: ReadonlySet<string> = new Set(['', ...PUBLIC_SERVICES]);

/** The public gRPC API at all its addresses. */
export function publicGrpc(
  { config, ports, security, head, control }: CompositionInput,
  needs: PublicGrpcNeeds,
): PublicGrpc {
  const { state, membership, dns, api, peerCalls, audit, connectionsMax, streams } = needs;
  const { access = NO_ACCESS_CONTROL, discovery } = state.clients;
  const { nodeName, partition } = config;
  const logger = ports.logger.child('grpc');
  const members = new MembershipService({ api: membership, logger });
  const canServe = async (service: string, patienceMs: number): Promise<boolean> =>
    control.readiness?.().ready !== false && (!NEEDS_LEADER.has(service) || api.publicApi.hasLeader(patienceMs));
  const serve = (one: GrpcServer, address: ListenAddress): void => {
    one.health.follow(canServe);
    servePublicGrpc(one, api.publicApi, {
      nodeName,
      partition,
      defaultIntention: defaultIntentionOf(config),
      callers: 'applications',
      discovery: discovery && { ...discovery, streams },
      tenancy: state.data.tenancy,
    });
    if (peerCalls) {
      one.add(
        PEER_STREAM_SERVICE,
        peerStreamService(() => peerCalls),
        { isForPeers: true },
      );
    }
    one.add(
      DNS_SERVICE,
      dnsService(dns, (token) => access.knows?.(token)),
    );
    // This API can change the cluster and read its encryption keys, and knows no tokens.
    if (isOfThisMachine(address) && !config.accessControl.isEnabled)
      one.add('tribune.membership.v1.Membership', members.implementation());
  };
  const addresses = [
    ...config.grpc.map((address) => ({
      address,
      security: 'plain' as const,
    })),
    ...config.grpcTls.map((address) => ({ address, security: security.grpc })),
  ];
  const interceptors = audit && [auditInterceptor(new AuditLog(audit, ports.clock, ports.random), access)];
  return publicGrpcListeners(
    addresses,
    {
      ...{ logger, keepalive: config.grpcKeepalive, interceptors, peers: security.peering },
      connectionsPerClientMax: connectionsMax,
      calls: new CallMetrics(ports.metrics),
      valueBytesMax: sizeLimitsOf(config.keys.limits).kvMaxValueSize,
      isStarting: state.clients.isStarting,
      otherConnections: head?.connections('grpc'),
    },
    serve,
    () => members.close(),
  );
}
