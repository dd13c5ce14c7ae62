import type { Socket } from 'node:net';
import { DiscoveredList, parseHostPort } from '@tribune/config';
import { GatewayDialer, GatewayRoutes } from '@tribune/federation';
import type { FarConnection } from '@tribune/gossip';
import { GOSSIP_PROTOCOLS } from '@tribune/model';
import { joinHostPort } from '@tribune/platform';
import type { GrpcServer } from '@tribune/protocol';
import type { ReadTables } from '@tribune/state-store';
import type { CompositionInput } from '../composition/composition';
import { dnsOptionsOf } from '../options/dns-options';

export interface GatewayFederationPart {
  readonly routes: GatewayRoutes;
  /** For gossip with servers of other datacenters. */
  readonly dialer: GatewayDialer;
  /** Takes their gossip on the port of server RPC. */
  serve(grpc: GrpcServer, accept: (socket: Socket, kind: FarConnection) => void): void;
}

/** The servers of other datacenters, where nothing but mesh gateways connects them. Undefined: they answer at their addresses. */
export function gatewayFederation(
  { config, ports, security }: CompositionInput,
  tables: () => ReadTables,
): GatewayFederationPart | undefined {
  const { datacenter, primaryDatacenter, gatewayFederation: settings } = config;
  if (!settings || security.internalRpc === 'plain') return undefined;
  const listed = new DiscoveredList(settings.primaryGateways, config.keys.primary_gateways_interval, ports);
  const primaryGateways = (): readonly string[] => listed.addresses.flatMap(withPort);
  const routes = new GatewayRoutes({ datacenter, primaryDatacenter, primaryGateways }, tables);
  const { domain } = dnsOptionsOf(config);
  return {
    routes,
    dialer: new GatewayDialer({ datacenter, domain, security: security.internalRpc }, routes, ports.clock),
    serve(grpc, accept) {
      for (const kind of ['packets', 'stream'] as const)
        grpc.addProtocol(GOSSIP_PROTOCOLS[kind], (socket) => accept(socket, kind));
    },
  };
}

/** Most clouds name no port. */
const GATEWAY_PORT = 443;

function withPort(address: string): readonly string[] {
  const parsed = parseHostPort(address, GATEWAY_PORT);
  return parsed ? [joinHostPort(parsed.host, parsed.port)] : [];
}
