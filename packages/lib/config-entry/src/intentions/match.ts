import { isCoveredBy, movedTo, namedPort, partitionOfName, wildcardsOf } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import { type Stored } from '../kind';
import type { ServiceIntentions, Source } from '../kinds/service-intentions';
import { oneNamed } from '../name';
import type { GroupMember } from '../sameness';
import { intentionsOf, type Intention } from './intention';

type Entries = readonly Stored<ServiceIntentions>[];

/** All intentions. The first one that matches a connection decides. */
export const listIntentions = (entries: Entries): readonly Intention[] =>
  entries.flatMap(intentionsOf).sort(byPrecedence);

/** Among equally exact ones the names decide, so that the order is always the same. */
function byPrecedence(a: Intention, b: Intention): number {
  return (
    b.Precedence - a.Precedence ||
    byText(a.SourceSamenessGroup, b.SourceSamenessGroup) ||
    byText(a.SourcePeer, b.SourcePeer) ||
    byText(a.SourceName, b.SourceName) ||
    byText(a.DestinationName, b.DestinationName)
  );
}

const byText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/** The intention with an id. Only intentions from the old endpoints have one. */
export const intentionById = (entries: Entries, id: string): Intention | undefined =>
  id === '' ? undefined : entries.flatMap(intentionsOf).find(({ ID }) => ID === id);

export interface Pair {
  readonly source: StoredName;
  /** @default the local cluster */
  readonly sourcePeer?: string;
  readonly destination: StoredName;
}

const entriesFor = (entries: Entries, destination: string): Entries =>
  [oneNamed(entries, destination, nameOf)].filter((entry) => entry !== undefined);

const nameOf = ({ entry }: Entries[number]): string => entry.Name;

/** The intention of exactly this pair. Wildcards match themselves only. */
export const exactIntention = (
  entries: Entries,
  { source, sourcePeer = '', destination }: Pair,
): Intention | undefined =>
  entriesFor(entries, destination)
    .flatMap(intentionsOf)
    .find((one) => one.SourceName === source && one.SourcePeer === sourcePeer && one.SourceSamenessGroup === '');

export interface MatchOptions {
  /** Names outside the mesh, as `service-defaults` with a `Destination` define them: a source cannot match them. */
  isExternal?(service: StoredName): boolean;
  /** An intention whose source is a sameness group stands for one intention for each member. */
  readonly membersOf?: MembersOf | undefined;
}

/**
 * The intentions that concern a service as source or as destination, or a port of it as destination. Destinations have no letter case, as they
 * are names of entries; sources do, as certificates name them.
 */
export function matchIntentions(
  entries: Entries,
  by: 'source' | 'destination',
  name: StoredName,
  { isExternal = () => false, membersOf }: MatchOptions = {},
): readonly Intention[] {
  if (by === 'destination') return forMembers(intentionsTo(entries, name), membersOf);
  const isConcerned = (source: Source): boolean => source.SamenessGroup !== '' || coversSource(source.Name, name);
  const concerned = entries.filter(({ entry }) => entry.Sources?.some(isConcerned));
  return forMembers(listIntentions(concerned), membersOf).filter(
    ({ SourceName, SourcePeer, DestinationName }) =>
      coversSource(SourceName, name) && SourcePeer === '' && !isExternal(DestinationName),
  );
}

export const coversSource = (pattern: StoredName, name: StoredName): boolean =>
  pattern === name || isCoveredBy(pattern, name);

/** Returns the names of all entries that can have an intention for this destination. */
export function coveringNames(destination: StoredName): readonly StoredName[] {
  const port = namedPort(destination);
  return [destination, ...(port ? coveringNames(port.service) : wildcardsOf(destination))];
}

/** Those of a port come first, then those of its service, then those for all. */
function intentionsTo(entries: Entries, name: StoredName): readonly Intention[] {
  const port = namedPort(name);
  if (port) return [...listIntentions(entriesFor(entries, name)), ...intentionsTo(entries, port.service)];
  return listIntentions([...new Set([name, ...wildcardsOf(name)].flatMap((one) => entriesFor(entries, one)))]);
}

type MembersOf = (partition: string, group: string) => readonly GroupMember[] | undefined;

const forMembers = (intentions: readonly Intention[], membersOf: MembersOf | undefined): readonly Intention[] =>
  !intentions.some((one) => one.SourceSamenessGroup)
    ? intentions
    : intentions.flatMap((one) => {
        if (!one.SourceSamenessGroup) return one;
        const members = membersOf?.(partitionOfName(one.DestinationName), one.SourceSamenessGroup) ?? [];
        return members.map(({ partition, peer = '' }) => ({
          ...one,
          SourceName: partition ? movedTo(partition, one.SourceName) : one.SourceName,
          SourcePeer: peer,
          SourceSamenessGroup: '',
        }));
      });

export interface CheckOptions extends MatchOptions {
  /** Whether a service may connect when no intention says anything. @default true */
  readonly isAllowedByDefault?: boolean;
}

export interface ConnectionDecision {
  /** False where it depends on the request. */
  readonly isAllowed: boolean;
  /** Undefined: none says anything, and the default applies. */
  readonly intention?: Intention;
}

/** Whether one service may connect to another. */
export function decideConnection(
  entries: Entries,
  { source, destination }: Pair,
  { isAllowedByDefault = true, isExternal = () => false, membersOf }: CheckOptions = {},
): ConnectionDecision {
  const intention = matchIntentions(entries, 'destination', destination, { membersOf }).find(
    ({ SourceName, SourcePeer, DestinationName }) =>
      coversSource(SourceName, source) && SourcePeer === '' && !isExternal(DestinationName),
  );
  return { isAllowed: intention ? intention.Action === 'allow' : isAllowedByDefault, intention };
}
