import type { Target } from '@tribune/config-entry';
import { gatewayIdentity, namedPort, peerClusterName, serviceIdentity, type PeerService } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import { endpointOf, type Endpoint } from '../endpoint/endpoint';
import type { Surroundings } from '../surroundings';
import { regionsOf } from '../upstream/failover-order';
import type { UpstreamTarget } from '../upstream/upstream';
import { importedServerName, nameAtPeer, peersIn, type Peer } from './peers';

/** A service of a peered cluster; undefined unless the peer exports it. */
export function importedService(
  { service, peer: name }: Pick<Target, 'service' | 'peer'>,
  { configuration }: Pick<Surroundings, 'configuration'>,
): { readonly peer: Peer; readonly exported: PeerService } | undefined {
  const peer = peersIn(configuration).find((one) => one.name === name);
  const exported = peer?.services.find((one) => one.name === service);
  return exported && { peer: peer!, exported };
}

/** Connections to another cluster go through its mesh gateways. A service that it does not export has no instances. */
export function peerTarget(target: Target, surroundings: Surroundings): UpstreamTarget {
  const found = importedService(target, surroundings);
  if (!found) return unknownTarget(target, surroundings);
  const { peer, exported } = found;
  const { datacenter, trustDomain, roots } = peer;
  const identity = (service: StoredName): string => serviceIdentity(trustDomain, datacenter, nameAtPeer(service, peer));
  const gateways = target.meshGatewayMode === 'local' ? ownGateways(surroundings) : peer.gateways;
  // The other cluster then names the service among those that answer.
  const port = namedPort(target.service);
  return {
    name: peerClusterName(target.service, target.peer, trustDomain),
    sni: importedServerName(target.service, peer),
    spiffeIds: [
      identity(target.service),
      // It answers for services whose single requests it sees.
      gatewayIdentity(trustDomain, datacenter, peer.partition),
      ...(exported.others ?? []).map(identity),
    ],
    ...(port && exported.others?.includes(port.service) && { port: port.port.toLowerCase() }),
    ...{ peer: peer.name, trustDomain, roots },
    endpoints: exported.isDown ? gateways.map((one) => ({ ...one, isHealthy: false })) : gateways,
    regions: regionsOf(peer.gateways),
  };
}

function unknownTarget(target: Target, { trust, sources }: Surroundings): UpstreamTarget {
  const name = peerClusterName(target.service, target.peer, trust.trustDomain);
  const spiffeIds = [serviceIdentity(trust.trustDomain, sources.datacenter, target.service)];
  return { name, sni: name, spiffeIds, ...trust, endpoints: [] };
}

const ownGateways = ({ catalog }: Surroundings): readonly Endpoint[] =>
  catalog.meshGateways().map((gateway) => endpointOf(gateway));
