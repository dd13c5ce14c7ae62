import {
  connectsServers,
  CONSUL_SERVICE_NAME,
  FEDERATION_STATE,
  serverNameOf,
  type ServiceInstance,
} from '@tribune/model';
import { endpointOf, type Endpoint } from '../endpoint/endpoint';
import type { Surroundings } from '../surroundings';
import { replicatedGateways } from './replicated-gateways';

/** Servers that others ask for by a name. */
export interface NamedServers {
  readonly datacenter: string;
  /** Connections ask for it. */
  readonly name: string;
  /** Also those that ask for one of these, which may begin with an asterisk. */
  readonly aliases: readonly string[];
  /** The servers, or the mesh gateways in front of them. */
  readonly endpoints: readonly Endpoint[];
  readonly isRemote: boolean;
}

/** The servers of all datacenters, if the gateway connects them: those here together and one by one, the others through their gateways. */
export function federatedServers(instance: ServiceInstance, surroundings: Surroundings): readonly NamedServers[] {
  const { catalog, sources, configuration } = surroundings;
  const { datacenter, dnsDomains = ['consul'] } = sources;
  if (!connectsServers({ service: instance })) return [];
  const nameIn = (place: string, node?: string): string => serverNameOf(place, dnsDomains[0]!, node);
  // A server that seems to have failed is not left out: gossip through this gateway finds out whether it has.
  const own = catalog.instances(CONSUL_SERVICE_NAME).map((server) => ({
    node: server.node.node,
    endpoint: { ...endpointOf(server), isHealthy: true },
  }));
  const here = { datacenter, isRemote: false };
  return [
    { ...here, name: nameIn(datacenter), aliases: [], endpoints: own.map(({ endpoint }) => endpoint) },
    ...own.map(({ node, endpoint }) => ({
      ...here,
      name: nameIn(datacenter, node),
      aliases: [nameIn(datacenter, node)],
      endpoints: [endpoint],
    })),
    ...configuration
      .rows(FEDERATION_STATE)
      .map(({ name }) => ({ datacenter: name, gateways: replicatedGateways(name, sources)! }))
      .filter((state) => state.datacenter !== datacenter && state.gateways.some(connectsServers))
      .map((state) => ({
        ...{ datacenter: state.datacenter, isRemote: true },
        ...{ name: nameIn(state.datacenter), aliases: [nameIn(state.datacenter, '*')] },
        endpoints: state.gateways.filter(connectsServers).map((gateway) => endpointOf(gateway, { isRemote: true })),
      })),
  ];
}
