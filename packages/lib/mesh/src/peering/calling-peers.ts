import {
  ChainError,
  exportsOf,
  isExported,
  isSameName,
  leadsTo,
  ROUTING_KINDS,
  servicesLinkedTo,
  type Entries,
} from '@tribune/config-entry';
import { namedPort, portNameOf } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import type { Surroundings } from '../surroundings';
import { recognizedPeersIn, type Peer } from './peers';

type Exporting = Pick<Surroundings, 'configuration' | 'sources'>;

const NONE: readonly never[] = [];

/** Peered clusters whose services may call this one: those that it is exported to, or another one that leads to it or to a port of it. */
export function callingPeers(service: StoredName, surroundings: Exporting): readonly Peer[] {
  const { configuration } = surroundings;
  const { entries, partition } = configuration;
  if (!exportsOf(entries, partition)) return NONE;
  return configuration.once(`peers that call ${service}`, () => {
    const names = leadingTo(service, surroundings);
    return peersOf([...names, ...exportedPortsOf(names, configuration)], configuration);
  });
}

/** Returns the peers that a sidecar trusts only for other ports of this port's service. A caller over TCP chooses the port itself. */
export function peersOfOtherPorts(port: StoredName, isDefault: boolean, surroundings: Exporting): readonly Peer[] {
  const { service = port, port: portName = '' } = namedPort(port) ?? {};
  const calling = callingPeers(service, surroundings);
  if (calling.length === 0) return NONE;
  const { configuration, sources } = surroundings;
  const leadsHere = (name: StoredName): boolean =>
    reaches(name, port, sources.datacenter, configuration.entries) ||
    (isDefault && reaches(name, service, sources.datacenter, configuration.entries));
  const linked = leadingTo(service, surroundings);
  // A port without a resolver follows that of its service, so no entry links it to this one. The export of a service includes its ports.
  const names = [...linked, ...exportedPortsOf(linked, configuration)].filter(
    (name) => leadsHere(name) || (!namedPort(name) && leadsHere(portNameOf(name, portName))),
  );
  const entitled = peersOf([service, port, ...names], configuration);
  return calling.filter((peer) => !entitled.includes(peer));
}

const exportedPortsOf = (
  services: readonly StoredName[],
  { entries, partition }: Exporting['configuration'],
): readonly StoredName[] =>
  (exportsOf(entries, partition)?.Services ?? []).map(({ Name }) => Name).filter((name) => isPortOf(name, services));

/** Returns the service, and the names whose chains lead to it or to one of its ports. */
function leadingTo(service: StoredName, { configuration: { entries }, sources }: Exporting): readonly StoredName[] {
  const linked = servicesLinkedTo(service, entries);
  const ports = mentionedPortsOf(linked, entries);
  const targets = [...new Set([service, ...ports.map((name) => portNameOf(service, namedPort(name)!.port))])];
  return [...new Set([...linked, ...ports.flatMap((name) => servicesLinkedTo(name, entries))])].filter(
    (name) => isSameName(name, service) || targets.some((target) => reaches(name, target, sources.datacenter, entries)),
  );
}

function mentionedPortsOf(services: readonly StoredName[], entries: Entries): readonly StoredName[] {
  const mentioned = ROUTING_KINDS.flatMap((kind) => entries.ofKind(kind).flatMap((one) => kind.relatedServices!(one)));
  return [...new Set(mentioned)].filter((name) => isPortOf(name, services));
}

const peersOf = (names: readonly StoredName[], configuration: Exporting['configuration']): readonly Peer[] =>
  recognizedPeersIn(configuration).filter((peer) =>
    names.some((name) => configuration.isOwn(name) && isExported(configuration.entries, name, { peer: peer.name })),
  );

/** Whether this is a named port of one of the services. */
const isPortOf = (name: StoredName, services: readonly string[]): boolean =>
  services.some((service) => isSameName(namedPort(name)?.service ?? '', service));

/** Requests for a service with a wrong chain lead nowhere. */
function reaches(name: StoredName, service: string, datacenter: string, entries: Entries): boolean {
  try {
    return leadsTo(name, service, datacenter, entries);
  } catch (error) {
    if (error instanceof ChainError) return false;
    throw error;
  }
}
