import type { Socket } from 'node:net';
import { GatewayDialer, GatewayRoutes } from '@tribune/federation';
import type { FarConnection } from '@tribune/gossip';
import { GOSSIP_PROTOCOLS } from '@tribune/model';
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
  const routes = new GatewayRoutes({ ...settings, datacenter, primaryDatacenter }, tables);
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
