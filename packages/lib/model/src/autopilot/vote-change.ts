import { votersFor, type RatedServer, type VoteRules } from './voters';

/** One step towards the wanted voters. */
export type VoteChange =
  /** All in one atomic step. */
  | { readonly kind: 'votes'; readonly promote: readonly string[]; readonly demote: readonly string[] }
  | { readonly kind: 'leader'; readonly to: string };

/**
 * The next step; undefined when the right servers vote, or when a step would be dangerous.
 *
 * Votes are exchanged one for one, so the group never has an even size in between. The leader keeps its vote until another one leads.
 */
export function nextVoteChange(servers: readonly RatedServer[], rules: VoteRules): VoteChange | undefined {
  const voters = servers.filter(({ isVoter }) => isVoter);
  const wanted = votersFor(servers, rules);
  const promote = wanted.filter(({ isVoter }) => !isVoter);
  const demote = voters.filter((one) => !wanted.includes(one));
  // All are read replicas.
  if (wanted.length === 0) return undefined;
  if (demote.length === 0) return grow(promote);
  const leader = demote.find(({ isLeader }) => isLeader);
  const successor = wanted.find(({ isVoter, isHealthy }) => isVoter && isHealthy);
  // The only other server leads as soon as it has the vote.
  const isLast = !successor && promote.length === 1;
  if (!leader || isLast) return exchange(voters, promote, demote) ?? grow(promote);
  const others = demote.filter((one) => one !== leader);
  const now = withoutOne(promote, leader);
  if (now.length + others.length > 0) return exchange(voters, now, others) ?? grow(promote);
  return successor && { kind: 'leader', to: successor.id };
}

/** One waits for the vote of the leader: that of its zone. */
function withoutOne(promote: readonly RatedServer[], leader: RatedServer): readonly RatedServer[] {
  const waits = promote.find(({ zone }) => zone === leader.zone) ?? promote.at(-1);
  return promote.filter((one) => one !== waits);
}

const grow = ([first]: readonly RatedServer[]): VoteChange | undefined =>
  first && { kind: 'votes', promote: [first.id], demote: [] };

/** Undefined if afterwards no voter could fail, and now one can; or if too few were healthy to vote at all. */
function exchange(
  voters: readonly RatedServer[],
  promote: readonly RatedServer[],
  demote: readonly RatedServer[],
): VoteChange | undefined {
  const after = [...voters.filter((one) => !demote.includes(one)), ...promote];
  if (failureTolerance(after) < Math.max(0, Math.min(1, failureTolerance(voters)))) return undefined;
  return { kind: 'votes', promote: promote.map(({ id }) => id), demote: demote.map(({ id }) => id) };
}

/** How many healthy voters can fail without loss of quorum. Negative: it is lost. */
export function failureTolerance(voters: readonly Pick<RatedServer, 'isHealthy'>[]): number {
  const quorum = Math.floor(voters.length / 2) + 1;
  return voters.filter(({ isHealthy }) => isHealthy).length - quorum;
}
