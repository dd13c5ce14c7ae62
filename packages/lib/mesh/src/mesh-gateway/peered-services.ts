import { exportsOf, isExported, ROUTING_KINDS, serviceDefaults } from '@tribune/config-entry';
import { isCoveredBy, isWildcard, resourceName } from '@tribune/model';
import { splitHostPort } from '@tribune/platform';
import { DEFAULT_NAME, type StoredName } from '@tribune/tenancy';
import type { Endpoint } from '../endpoint/endpoint';
import { isInMesh } from '../endpoint/gateways';
import { allPeers, importedServerName, peersIn, recognizedPeersIn, type Peer } from '../peering/peers';
import { connectsToPeers } from './own-servers';
import { upstreamSettings } from '../registration/settings';
import type { Surroundings } from '../surroundings';
import type { Upstream, WantedUpstream } from '../upstream/upstream';
import { resolveAll, type Resolved } from '../upstream/upstreams';

/** A service that peered clusters reach through the gateway. */
export interface ExportedService extends Upstream {
  readonly peers: readonly Peer[];
  /** Null: as for the whole gateway. */
  readonly maxRequestHeadersKb: number | null;
}

/** A service of a peered cluster that this one reaches through the gateway. */
export interface ImportedService {
  /** Connections ask for it by this name. */
  readonly serverName: string;
  readonly gateways: readonly Endpoint[];
}

export function exportedUpstreams(surroundings: Surroundings): Resolved<ExportedService> {
  const { configuration, sources } = surroundings;
  const wanted = exportedNames(surroundings).map((service) =>
    configuration.once(`exported service ${service}`, () => ({
      id: resourceName(service),
      service,
      datacenter: sources.datacenter,
      settings: upstreamSettings.zero,
      gatewayMode: '',
      isExported: true,
      peers: peersOf(service, surroundings),
      maxRequestHeadersKb: configuration.entries.get(serviceDefaults, service)?.MaxRequestHeadersKB ?? null,
    })),
  );
  return resolveAll<WantedUpstream & Omit<ExportedService, keyof Upstream>>(
    wanted.filter(({ peers, service }) => peers.length > 0 && isInMesh(service, surroundings)),
    surroundings,
  );
}

/** A wildcard stands for all services, also those that only entries define. */
function exportedNames({ configuration, catalog }: Surroundings): readonly StoredName[] {
  const { entries, partition } = configuration;
  const given = (exportsOf(entries, partition)?.Services ?? []).map(({ Name }) => Name);
  const all = (): readonly StoredName[] => [
    ...catalog.registeredServices().map(({ name }) => name),
    ...ROUTING_KINDS.flatMap((kind) => entries.ofKind(kind)).map(({ Name }) => Name),
  ];
  const names = given.flatMap((name) => (isWildcard(name) ? all().filter((one) => isCoveredBy(name, one)) : [name]));
  return [...new Set(names)].filter((name) => name !== 'consul' && configuration.mayRead(name)).sort();
}

const peersOf = (service: StoredName, { configuration }: Surroundings): readonly Peer[] =>
  recognizedPeersIn(configuration).filter(({ name }) => isExported(configuration.entries, service, { peer: name }));

export const importedServices = ({ configuration }: Surroundings): readonly ImportedService[] =>
  configuration.once('imported services', () => [
    ...peersIn(configuration).flatMap((peer) =>
      peer.services.map(({ name }) => ({ serverName: importedServerName(name, peer), gateways: peer.gateways })),
    ),
    // The servers reach the peers of all partitions through the gateways of their own.
    ...(configuration.partition === DEFAULT_NAME && connectsToPeers(configuration)
      ? allPeers(configuration).flatMap(serversOf)
      : []),
  ]);

/** Servers here connect to those of the peer through the gateway. */
function serversOf({ servers }: Peer): readonly ImportedService[] {
  // Version 0.4.0 has also stored peers without TLS, which have no server name.
  if (!servers?.serverName) return [];
  const gateways = servers.addresses.flatMap((address) => {
    const { host, port } = splitHostPort(address) ?? { host: '', port: 0 };
    return port > 0 ? [{ address: host, port, isHealthy: true, weight: 1 }] : [];
  });
  return [{ serverName: servers.serverName, gateways }];
}
