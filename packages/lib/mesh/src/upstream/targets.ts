import { ChainError, isNearestFirst, type DiscoveryChain, type Target } from '@tribune/config-entry';
import { partitionOfName, serviceIdentity, serviceServerName, type CheckServiceNode } from '@tribune/model';
import { DEFAULT_NAME } from '@tribune/tenancy';
import { endpointOf, isNamed, type Endpoint } from '../endpoint/endpoint';
import { acceptingHere, acceptingThere } from '../endpoint/gateways';
import type { Accepting } from '../endpoint/named-port';
import { liveValue, type Derivation } from '../live-value';
import { peerTarget } from '../peering/peer-target';
import type { Sources } from '../sources';
import type { Surroundings } from '../surroundings';
import { regionsOf } from './failover-order';
import type { Upstream, UpstreamTarget, WantedUpstream } from './upstream';
import { isUsable } from './usable';

export function upstreamOf(
  { id, settings }: Pick<WantedUpstream, 'id' | 'settings'>,
  chain: DiscoveryChain,
  surroundings: Surroundings,
): Upstream {
  const { configuration } = surroundings;
  const targets = [...chain.targets].map(
    ([name, target]) =>
      [name, configuration.once([target, 'target'], () => upstreamTarget(target, surroundings))] as const,
  );
  return {
    id,
    protocol: settings.Protocol.toLowerCase() || chain.protocol,
    settings,
    chain,
    targets: new Map(targets),
  };
}

/** Where the instances of a target are, and how they prove who they are. */
function upstreamTarget(target: Target, surroundings: Surroundings): UpstreamTarget {
  if (target.peer !== '') return peerTarget(target, surroundings);
  const { trustDomain, roots } = surroundings.trust;
  const found = liveValue([target, 'instances'], INSTANCES, target, surroundings);
  const { service, port, regions } = found.value;
  return {
    name: target.name,
    // Gateways know services. Which port is meant, proxies read from another part of the handshake.
    sni: port === '' || target.isExternal ? target.sni : serviceServerName({ ...target, service }, trustDomain),
    spiffeIds: [serviceIdentity(trustDomain, target.datacenter, service)],
    ...(port !== '' && { port }),
    ...{ trustDomain, roots },
    ...(regions && { regions }),
    isNearestFirst: isNearestFirst(target.prioritizeByLocality),
    get endpoints() {
      return found.value.endpoints;
    },
  };
}

type Instances = Pick<Accepting, 'service' | 'port'> & Pick<UpstreamTarget, 'endpoints' | 'regions'>;

export const isLocal = ({ datacenter }: Target, { sources }: Surroundings): boolean =>
  datacenter === sources.datacenter;

const INSTANCES: Derivation<Target, Instances> = {
  isLocal,
  compute(target, surroundings) {
    const accepting = acceptingFor(target, surroundings);
    return { service: accepting.service, port: accepting.port, ...endpointsOf(target, accepting, surroundings) };
  },
  // Envoy gets host names as a part of the cluster.
  shapeOf: ({ endpoints, ...rest }) => [rest, endpoints?.some(isNamed) ? endpoints : Boolean(endpoints)],
};

function endpointsOf(
  target: Target,
  { instances }: Accepting,
  surroundings: Surroundings,
): Pick<UpstreamTarget, 'endpoints' | 'regions'> {
  const isRemote =
    target.datacenter !== surroundings.sources.datacenter || !surroundings.configuration.isOwn(target.service);
  const options = { onlyPassing: target.filter.OnlyPassing, isRemote };
  const endpoints = instances?.map((instance) => endpointOf(instance, options));
  if (!isRemote || !endpoints) return { endpoints };
  return { endpoints: throughGateways(endpoints, target, surroundings), regions: regionsOf(endpoints) };
}

/** Gateways are as healthy as what is behind them: Envoy then knows when it has to use another target. */
function throughGateways(
  behind: readonly Endpoint[],
  { service, datacenter, meshGatewayMode }: Target,
  { catalog, sources }: Surroundings,
): readonly Endpoint[] | undefined {
  if (meshGatewayMode !== 'local' && meshGatewayMode !== 'remote') return behind;
  const isRemote = meshGatewayMode === 'remote';
  const gateways = !isRemote
    ? catalog.meshGateways()
    : datacenter === sources.datacenter
      ? catalog.meshGateways(partitionOfName(service))
      : catalog.remoteGateways(datacenter);
  const isHealthy = behind.some((endpoint) => endpoint.isHealthy);
  return gateways?.map((gateway) => ({ ...endpointOf(gateway, { isRemote }), isHealthy }));
}

/** The proxies of a target's instances, and gateways to those without one. A service of another partition has none unless it is exported. */
export function acceptingFor({ service, datacenter, filter }: Target, surroundings: Surroundings): Accepting {
  const { sources, configuration } = surroundings;
  if (
    datacenter !== sources.datacenter &&
    [configuration.partition, partitionOfName(service)].some((one) => one !== DEFAULT_NAME)
  )
    throw new ChainError('other datacenters can be reached only from and in the default partition');
  if (!isUsable(service, configuration)) return { instances: [], service, port: '' };
  const accepting =
    datacenter === sources.datacenter
      ? acceptingHere(service, surroundings)
      : acceptingThere(service, datacenter, surroundings);
  return { ...accepting, instances: accepting.instances && subsetOf(accepting.instances, filter.Filter, sources) };
}

const subsetOf = (
  instances: readonly CheckServiceNode[],
  filter: string,
  { compileFilter }: Sources,
): readonly CheckServiceNode[] => (filter === '' ? instances : instances.filter(compileFilter(filter)));
