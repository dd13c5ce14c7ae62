import {
  ChainError,
  exportsOf,
  isExported,
  isSameName,
  leadsTo,
  servicesLinkedTo,
  type Entries,
} from '@tribune/config-entry';
import { namedPort } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import type { Surroundings } from '../surroundings';
import { recognizedPeersIn, type Peer } from './peers';

const NONE: readonly never[] = [];

/** Peered clusters whose services may call this one: those that it is exported to, or another one that leads to it. */
export function callingPeers(service: StoredName, { configuration, sources }: Surroundings): readonly Peer[] {
  const { entries, partition } = configuration;
  if (!exportsOf(entries, partition)) return NONE;
  return configuration.once(`peers that call ${service}`, () => {
    const exported = exportsOf(entries, partition)!;
    const names = servicesLinkedTo(service, entries).filter(
      (name) => isSameName(name, service) || reaches(name, service, sources.datacenter, entries),
    );
    const ports = (exported.Services ?? []).map(({ Name }) => Name).filter((name) => isPortOf(name, names));
    return recognizedPeersIn(configuration).filter((peer) =>
      [...names, ...ports].some((name) => configuration.isOwn(name) && isExported(entries, name, { peer: peer.name })),
    );
  });
}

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
