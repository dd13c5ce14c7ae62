import {
  groupNamed,
  isUsableIn,
  matchIntentions,
  serviceIntentions,
  storedOf,
  type Intention,
  type MatchOptions,
  type ServiceIntentions,
  type Stored,
} from '@tribune/config-entry';
import { intentionRecord } from '@tribune/http-api';
import { namedPort, partitionOfName, partitionWildcard, wildcardsOf } from '@tribune/model';
import { NO_NAME, type StoredName } from '@tribune/tenancy';
import type { Configuration } from './configuration';
import { peersOfOtherPorts } from './peering/calling-peers';
import type { Surroundings } from './surroundings';

/** Who may connect to a service. The first one that matches decides. */
export function intentionsFor(
  service: StoredName,
  { configuration, sources }: Pick<Surroundings, 'configuration' | 'sources'>,
  isDefaultPort = true,
): readonly Intention[] {
  const intentions = configuration.once(`intentions for ${isDefaultPort} ${service}`, () => {
    const entries = [...withService(service), ...wildcardsOf(service)].flatMap(
      (name) => configuration.storedNamed(serviceIntentions, name) ?? [],
    );
    const matching = matchIntentions([...new Set(entries)], 'destination', service, groupsIn(configuration));
    const peers = peersOfOtherPorts(service, isDefaultPort, { configuration, sources }).map(({ name }) => name);
    if (peers.length === 0) return matching;
    const denials = peers.map((SourcePeer) => ({
      ...denialOf(configuration.partition),
      DestinationName: service,
      SourcePeer,
    }));
    return [...denials, ...matching.filter(({ SourcePeer }) => !peers.includes(SourcePeer))];
  });
  // Another partition needs an export, whatever the intentions and their default say.
  const closed = configuration.otherPartitions.filter((one) => !isUsableIn(configuration.entries, service, one));
  if (closed.length === 0) return intentions;
  const open = intentions.filter((one) => one.SourcePeer !== '' || !closed.includes(partitionOfName(one.SourceName)));
  return sources.isAllowedByDefault ? [...open, ...closed.map(denialOf)] : open;
}

const denialOf = (partition: string): Intention => ({
  ...intentionRecord.zero,
  SourceName: partitionWildcard(partition),
  DestinationName: NO_NAME,
  Action: 'deny',
});

export const groupsIn = ({ entries }: Configuration): MatchOptions => ({
  membersOf: (partition, group) => groupNamed(entries, partition, group)?.members,
});

function withService(name: StoredName): readonly StoredName[] {
  const port = namedPort(name);
  return port ? [name, ...withService(port.service)] : [name];
}

/** Returns at least the entries with an intention whose source is this service, or all services. */
export const entriesWithSource = (
  service: string,
  configuration: Configuration,
): readonly Stored<ServiceIntentions>[] =>
  [...new Set([service, '*'].flatMap((source) => configuration.intentionsFrom(source)))].map((row) =>
    storedOf<ServiceIntentions>(row),
  );
