/**
 * Which servers vote.
 *
 * By default all healthy ones, except read replicas. With redundancy zones it is one in each zone, and the others stand by. While there are
 * two versions, those of the newer one take over together, as soon as they can do so without the others.
 */
import { compareVersions } from './versions';

/** A server as autopilot sees it. */
export interface RatedServer {
  readonly id: string;
  readonly isLeader: boolean;
  readonly isVoter: boolean;
  /** It answers the leader and has the log. */
  readonly isHealthy: boolean;
  /** It was healthy for long enough to get a vote. */
  readonly isReady: boolean;
  /** It has not answered for long, or has left: another server may get its vote. */
  readonly isGone: boolean;
  readonly isReadReplica: boolean;
  /** Empty without one. Such a server counts as a zone of its own. */
  readonly zone: string;
  readonly version: string;
}

export interface VoteRules {
  readonly hasZones: boolean;
  /** Servers of a newer version take over from the others. */
  readonly hasMigration: boolean;
}

/** Names of node metadata; empty: not used. */
export interface VoteTags {
  readonly zone: string;
  readonly version: string;
}

export const voteRules = ({ zone, version }: VoteTags): VoteRules => ({
  hasZones: zone !== '',
  hasMigration: version !== '',
});

/** What the metadata of a node says about its server. */
export const voteLabels = (
  meta: Readonly<Record<string, string>> | null | undefined,
  { zone, version }: VoteTags,
): Pick<RatedServer, 'zone' | 'version'> => ({ zone: meta?.[zone] ?? '', version: meta?.[version] ?? '' });

/** The servers of the newest version, and the others. Read replicas are in neither. */
export interface Generations {
  readonly newer: readonly RatedServer[];
  readonly others: readonly RatedServer[];
}

/** The servers that should vote. */
export function votersFor(servers: readonly RatedServer[], rules: VoteRules): readonly RatedServer[] {
  const able = servers.filter(({ isReadReplica }) => !isReadReplica);
  if (!rules.hasZones && !rules.hasMigration) return able.filter(({ isVoter, isReady }) => isVoter || isReady);
  const generations = generationsOf(servers, rules);
  if (generations.others.length === 0) return elect(able, votesOf(able, rules));
  if (canTakeOver(generations, rules)) return elect(generations.newer, votesOf(generations.newer, rules));
  return elect(able, votesUntilThen(generations, rules), generations.others);
}

export function generationsOf(servers: readonly RatedServer[], { hasMigration }: VoteRules): Generations {
  const able = servers.filter(({ isReadReplica }) => !isReadReplica);
  if (!hasMigration) return { newer: able, others: [] };
  const newest = newestVersion(able.filter(({ isGone }) => !isGone));
  const isNewer = ({ version }: RatedServer): boolean => compareVersions(version, newest) === 0;
  return { newer: able.filter(isNewer), others: able.filter((server) => !isNewer(server)) };
}

export const newestVersion = (servers: readonly RatedServer[]): string =>
  servers.reduce((newest, { version }) => (compareVersions(version, newest) > 0 ? version : newest), '');

/** The newer servers are as many as the others, are in each of their zones, and no fewer of them may fail than now. */
export function canTakeOver(generations: Generations, rules: VoteRules): boolean {
  const newer = generations.newer.filter(isUsable);
  const others = generations.others.filter(isUsable);
  const zones = new Set(newer.map(({ zone }) => zone));
  return (
    newer.length >= votesOf(others, rules) &&
    toleranceOf(newer.length) >= toleranceOf(votesUntilThen(generations, rules)) &&
    others.every(({ zone }) => zone === '' || zones.has(zone))
  );
}

/** How many of them may fail. */
const toleranceOf = (voters: number): number => Math.floor((voters - 1) / 2);

/** While the newer servers are too few: as many votes as there are. Two are raised to three, as none of two may fail. */
function votesUntilThen({ newer, others }: Generations, rules: VoteRules): number {
  const voters = [...newer, ...others].filter(({ isVoter }) => isVoter).length;
  const votes = Math.max(voters, votesOf(others.filter(isUsable), rules));
  return votes === 2 ? 3 : votes;
}

/** One for each zone. Their number is odd if there is a server for one more: an even number tolerates no more failures. */
function votesOf(servers: readonly RatedServer[], { hasZones }: VoteRules): number {
  const zones = new Set(servers.map(placeOf)).size;
  return hasZones && zones % 2 === 0 ? zones + 1 : zones;
}

/**
 * Spreads votes over the zones. Who votes keeps its vote if it can, first of all the leader; then `preferred` servers get one. A voter that
 * is gone keeps its vote only if nobody can have it.
 */
function elect(
  servers: readonly RatedServer[],
  votes: number,
  preferred: readonly RatedServer[] = [],
): readonly RatedServer[] {
  const rank = (one: RatedServer): number => (one.isLeader ? 0 : one.isVoter ? 1 : preferred.includes(one) ? 2 : 3);
  const waiting = servers.filter(isUsable).sort((a, b) => rank(a) - rank(b) || (a.id < b.id ? -1 : 1));
  const elected: RatedServer[] = [];
  const votesAt = (place: string): number => elected.filter((one) => placeOf(one) === place).length;
  while (elected.length < votes && waiting.length > 0) {
    const fewest = Math.min(...waiting.map((one) => votesAt(placeOf(one))));
    const next = waiting.findIndex((one) => votesAt(placeOf(one)) === fewest);
    elected.push(...waiting.splice(next, 1));
  }
  const gone = servers.filter(({ isVoter, isGone }) => isVoter && isGone);
  return [...elected, ...gone.slice(0, votes - elected.length)];
}

const placeOf = ({ zone, id }: RatedServer): string => (zone === '' ? `server ${id}` : `zone ${zone}`);

const isUsable = ({ isVoter, isGone, isReady }: RatedServer): boolean => (isVoter ? !isGone : isReady);
