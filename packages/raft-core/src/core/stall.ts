/**
 * What a leader does when its heartbeats are answered but its entries get nowhere (R32).
 *
 * Heartbeats and entries take different connections, and a path can lose only large packets, so an answer to a heartbeat does not
 * show that the leader can commit. Only acknowledged entries do.
 *
 *   a follower acknowledges nothing for a while    the shell gives its entries a new connection
 *   nothing is committed for `stallTicks`          the leader is stalled: it tells its followers, and health reports it
 *   and no quorum is working on the entries        it steps down, and lets the others begin the election
 *
 * A follower that is writing entries or receiving a snapshot is working on them. Every leader would have to wait for it, so an
 * election would only make the wait longer.
 */
import { isVoter } from './membership';
import type { ServerId } from './message';
import type { Progress } from './progress';
import { hasQuorum } from './quorum';
import { hasCommittedInTerm } from './role';
import type { RaftState } from './state';
import { startTransfer } from './transfer';

/** A new connection is tried after this share of `stallTicks`, which leaves it time to work. */
const RECONNECT_SHARE = 0.4;
/** A disk counts as hung when one write has taken this many times `stallTicks`. */
const HUNG_STALLS = 3;
/** A leader that has given way starts no election for this many election timeouts. Its log is the longest, so it would win. */
const ABSTAINING_TIMEOUTS = 5;

/** A large datacenter or `raft_multiplier` can make an election timeout alone nearly as long as the configured limit. */
export const stallTicksOf = (state: RaftState): number => Math.max(state.config.stallTicks, 2 * state.electionTicks);

export const isStalled = (state: RaftState): boolean => state.leadership!.stalledTicks >= stallTicksOf(state);

/** The same on any server, about the leader that it knows. */
export const isLeaderStalled = (state: RaftState): boolean =>
  state.leadership ? isStalled(state) : state.leaderId !== undefined && state.stalledTerm === state.term;

/** Whether the follower has lacked entries for as long as it takes to call a leader stalled. */
export const isStuck = (state: RaftState, follower: Progress): boolean => follower.waitingTicks >= stallTicksOf(state);

/** Whether this server knows a leader that has committed an entry of its own term, and is not stalled. */
export function isCommitting(state: RaftState): boolean {
  const hasCommitted = state.leadership ? hasCommittedInTerm(state) : state.answeringTerm === state.term;
  return state.leaderId !== undefined && hasCommitted && !isLeaderStalled(state);
}

/** One tick of a leader. Returns false if it has stepped down. */
export function keepsCommitting(state: RaftState, diskTicks: number): boolean {
  const { log, configuration } = state;
  const leadership = state.leadership!;
  for (const [id, follower] of leadership.progress) tickFollower(state, id, follower);
  if (log.commitIndex === log.lastIndex || ++leadership.stalledTicks < stallTicksOf(state)) return true;
  const isWorking = (id: ServerId): boolean =>
    id === state.id
      ? diskTicks < state.config.stallTicks || !isOvertaken(state)
      : isReached(state, leadership.progress.get(id)!);
  if (hasQuorum(configuration, isWorking)) return true;
  state.becomeFollower(state.term, undefined, 'no entry was committed in time');
  state.electionTimeout += ABSTAINING_TIMEOUTS * state.config.electionTicks;
  return false;
}

/**
 * R21: the followers can commit without the leader's disk, so a slow one is no reason for an election. The leader transfers its role
 * only if that disk hangs, or if too many entries wait for it in memory.
 */
export function leaveHungDisk(state: RaftState, diskTicks: number): void {
  const { log, config, leadership } = state;
  if (diskTicks === 0 || diskTicks % (2 * config.electionTicks) !== 0 || leadership!.transfer) return;
  const kept = log.slice(log.stableIndex + 1, log.lastIndex, config.uncommittedBytesMax)!;
  const hasRoom = log.stableIndex + kept.length === log.lastIndex;
  if ((diskTicks < HUNG_STALLS * config.stallTicks && hasRoom) || !isOvertaken(state)) return;
  state.facts.push({ kind: 'diskStalled', ticks: diskTicks });
  startTransfer(state, undefined);
}

function tickFollower(state: RaftState, id: ServerId, follower: Progress): void {
  if (follower.matchIndex >= state.log.lastIndex) return;
  follower.waitingTicks++;
  // A follower that is silent altogether may only be paused, and a new connection would not help.
  const isExplained = follower.isWriting || follower.state === 'snapshot' || !isAnswering(state, follower);
  follower.unreachedTicks = isExplained ? 0 : follower.unreachedTicks + 1;
  const reconnectTicks = Math.ceil(RECONNECT_SHARE * state.config.stallTicks) * follower.weight;
  const takesEntries = follower.isFullMember && !follower.isForeign && !follower.hasRegressed;
  if (follower.unreachedTicks === reconnectTicks && takesEntries) state.facts.push({ kind: 'followerUnreached', id });
}

const isAnswering = (state: RaftState, follower: Progress): boolean =>
  follower.silentTicks <= state.config.electionTicks;

const isReached = (state: RaftState, follower: Progress): boolean =>
  isAnswering(state, follower) && follower.unreachedTicks < stallTicksOf(state) * follower.weight;

/** Whether a voter has entries on its disk that this leader has not, which shows that its disk is the faster one. */
const isOvertaken = ({ leadership, configuration, log }: RaftState): boolean =>
  [...leadership!.progress].some(([id, { matchIndex }]) => matchIndex > log.stableIndex && isVoter(configuration, id));
