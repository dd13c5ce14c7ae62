import type { LocalAccessControl } from '@tribune/acl';
import { fairnessOf } from '@tribune/client-limits';
import type { CheckServiceNode } from '@tribune/model';
import { createPipeline } from '@tribune/pipeline';
import type { Clock, LogSource, Metrics, Random } from '@tribune/platform';
import {
  DISCOVERY_SERVICE,
  type AnsweringServers,
  type AuthorityApi,
  type GrpcServer,
  type StateApi,
} from '@tribune/protocol';
import { LeafCertificates, leafMetrics } from '@tribune/replica';
import { hasTenants, type View } from '@tribune/state-store';
import { dataplaneService } from './dataplane/dataplane-service';
import { loginService } from './dataplane/logins';
import { meshAuthority } from './dataplane/mesh-authority';
import { serverDiscovery } from './dataplane/server-discovery';
import { discoveryService } from './discovery-service';
import { envoyMethod } from './envoy-method';
import type { TunnelCall, TunnelStream } from '../tunnel/tunnel-server';
import { EnvoyStream } from './envoy-stream';
import type { StreamClient } from './followed-state';
import { SigningQueue } from './signing-queue';
import { responseBytes } from './wire';

export interface ProxyServicesOptions {
  readonly datacenter: string;
  /** What the names of DNS end with. */
  readonly dnsDomains: readonly string[];
  /** `address:port` of the DNS servers for all other names. */
  readonly dnsRecursors: readonly string[];
  /** Whether services may connect where no intention says anything. */
  readonly isAllowedByDefault: boolean;
}

export interface ProxyServicesCollaborators {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: LogSource;
  readonly metrics: Metrics;
  readonly view: View;
  readonly access: LocalAccessControl;
  readonly state: StateApi;
  readonly authority: AuthorityApi;
  /** For logins, and for questions to other datacenters. */
  readonly answering: AnsweringServers;
  /** Compiles a filter of `/v1/health/service`. */
  readonly instanceFilter: (expression: string, hasTenants: boolean) => (instance: CheckServiceNode) => boolean;
  /** With access control: a token with all permissions. */
  readonly serviceToken: () => string;
  /** Called with each connection of a proxy, and with its end. */
  readonly connected?: (change: 1 | -1) => void;
  /** Called before each configuration is made. What it throws ends the stream of the proxy. */
  readonly admit?: () => void;
}

/** Everything that proxies, and the programs that start them, ask a server for. Returns what serves an Envoy in the tunnel. */
export function addProxyServices(
  grpc: GrpcServer,
  options: ProxyServicesOptions,
  collaborators: ProxyServicesCollaborators,
): (call: TunnelCall) => TunnelStream {
  const { answering, access, clock, instanceFilter, random, state, view } = collaborators;
  const leaves = new LeafCertificates({
    clock,
    random,
    view,
    authority: new SigningQueue(collaborators.authority, clock),
  });
  leafMetrics(collaborators.metrics, 'proxies', leaves);
  const compileFilter = (expression: string) => instanceFilter(expression, hasTenants(view.tables));
  const xdsOptions = { ...options, compileFilter };
  // A proxy connects again after a refusal, so a read does not wait for a leader.
  const pipeline = createPipeline({
    datacenter: options.datacenter,
    leaderHoldMs: 0,
    state,
    view,
    access,
    clock,
    random,
  });
  const logger = collaborators.logger.child('xds');
  const { charge } = fairnessOf({ clock, logger, metrics: collaborators.metrics });
  const xds = {
    ...collaborators,
    charge: ({ token, origin }: StreamClient, accessor: string, ms: number) =>
      charge({ token, origin, accessor, ms, verb: 'xDS', route: 'update' }),
    pipeline,
    logger,
    leaves,
    catalogFor: (token: () => string) => answering.publicApi.catalogFor(token),
  };
  grpc
    .add(DISCOVERY_SERVICE, discoveryService(xdsOptions, xds))
    .add('hashicorp.consul.dataplane.DataplaneService', dataplaneService(options, xds))
    .add('hashicorp.consul.serverdiscovery.ServerDiscoveryService', serverDiscovery(xds))
    .add('hashicorp.consul.acl.ACLService', loginService(answering.agent))
    .add('hashicorp.consul.connectca.ConnectCAService', meshAuthority(xds));
  return (call) => {
    const method = envoyMethod();
    const stream = new EnvoyStream(
      {
        token: call.token,
        agentNode: call.agentNode,
        agentDefault: call.agentDefault,
        write: (response) => call.write(responseBytes(response)),
        refuse: (code, details) => call.end({ code, details }),
      },
      xdsOptions,
      xds,
    );
    return { receive: (request) => stream.receive(method.requestDeserialize(request)), close: () => stream.close() };
  };
}
