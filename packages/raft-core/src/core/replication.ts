/** How a leader replicates its log. */
import { asSize } from '@tribune/platform';
import { hasCommittedInTerm } from './role';
import type { RaftConfig } from './config';
import { hasOpenRecovery } from './log-recovery';
import type { Entry, ServerId } from './message';
import type { Progress } from './progress';
import { hasQuorum } from './quorum';
import { isStalled } from './stall';
import type { RaftState } from './state';

/** From either on, appends are sent without waiting for answers. */
const GATHERED = { entries: 256, bytes: 128 << 10 };
/** A probe is repeated with every heartbeat, so a larger entry waits until the probe has been answered. */
const PROBE_BYTES_MAX = 2 << 20;
/** An entry gets the time of an ordinary append for each of these, before it counts as lost (R32). */
const WEIGHT_BYTES = 1 << 20;

/**
 * Sends every follower what it can receive now. Called once per turn, so that all proposals of the turn are sent
 * together.
 */
export function replicate(state: RaftState): void {
  for (const [id, follower] of state.leadership!.progress) {
    while (sendAppend(state, id, follower)) continue;
  }
}

/** Sends one append if that is useful and allowed; true when another one may follow at once. */
function sendAppend(state: RaftState, id: ServerId, follower: Progress): boolean {
  const { log } = state;
  if (follower.isPaused || follower.loading || !follower.isFullMember || gathers(state, follower)) return false;
  const isProbe = follower.state === 'probe';
  const announces = isProbe || follower.sentCommitIndex < Math.min(log.commitIndex, follower.nextIndex - 1);
  const hasMore = follower.nextIndex <= log.lastIndex && !follower.windowIsFull;
  if (!announces && !hasMore) return false;
  const previousTerm = log.termAt(follower.nextIndex - 1);
  if (previousTerm === undefined) {
    requestSnapshot(state, id, follower);
    return false;
  }
  const entries = hasMore ? log.slice(follower.nextIndex, log.lastIndex, state.config.appendBytesMax) : [];
  if (entries === undefined && !isProbe) {
    requestLoad(state, id, follower);
    return false;
  }
  const isWithheld = isProbe && (entries?.[0]?.data.byteLength ?? 0) > PROBE_BYTES_MAX;
  send(state, id, follower, isWithheld ? [] : (entries ?? []), !isProbe && !hasMore);
  return !isProbe && follower.nextIndex <= log.lastIndex && !follower.windowIsFull;
}

/**
 * R18: a few entries for a near follower wait until it has answered those before. It syncs one batch at a time, so they would wait
 * there too, and each message costs more than all its entries.
 */
function gathers({ log, leadership, config }: RaftState, follower: Progress): boolean {
  const waiting = log.lastIndex + 1 - follower.nextIndex;
  const areFew = waiting > 0 && waiting < GATHERED.entries && leadership!.uncommittedBytes < GATHERED.bytes;
  return areFew && follower.awaitsAnswer && isNear(config, follower);
}

const isNear = ({ nearMs = 0 }: RaftConfig, follower?: Progress): boolean =>
  (follower?.fastestAnswerMs ?? Infinity) < nearMs;

export function isQuorumNear({ id, leadership, configuration, config }: RaftState): boolean {
  if (!leadership) return false;
  return hasQuorum(configuration, (voter) => voter === id || isNear(config, leadership.progress.get(voter)));
}

function send(state: RaftState, to: ServerId, follower: Progress, entries: readonly Entry[], isNotice = false): void {
  const index = follower.nextIndex - 1;
  const previous = { index, term: state.log.termAt(index)! };
  const { commitIndex } = state.log;
  state.send({ type: 'append', to, previous, entries, commitIndex, isNotice });
  follower.weight = Math.max(follower.weight, Math.ceil((entries[0]?.data.byteLength ?? 0) / WEIGHT_BYTES));
  follower.sent(entries.length, Math.min(commitIndex, index + entries.length), state.nowMs);
}

function requestLoad(state: RaftState, id: ServerId, follower: Progress): void {
  follower.loading = true;
  const { nextIndex: from } = follower;
  state.loads.push({
    follower: id,
    from,
    to: state.log.lastIndex,
    bytesMax: asSize(state.config.appendBytesMax).value,
  });
}

function requestSnapshot(state: RaftState, id: ServerId, follower: Progress): void {
  // Reading from disk for a server that does not answer would be wasted.
  if (follower.silentTicks > state.config.electionTicks) return;
  follower.becomeSnapshot(state.log.base.index);
  state.sendSnapshots.push(id);
}

/** Entries that were read from disk. They may no longer be needed. */
export function onLoaded(state: RaftState, id: ServerId, entries: readonly Entry[]): void {
  const follower = state.leadership?.progress.get(id);
  if (!follower) return;
  follower.loading = false;
  const isUseful = entries[0]?.index === follower.nextIndex;
  if (!isUseful || follower.state !== 'replicate' || follower.windowIsFull) return;
  if (state.log.termAt(follower.nextIndex - 1) === undefined) return;
  send(state, id, follower, entries);
}

/**
 * A follower that answers but lags may have lost an append. An empty append after all that were sent detects it: it is
 * rejected if something is missing (R16). Once for each regular heartbeat: under load, a follower always lags.
 */
export function probeIfLagging(state: RaftState, id: ServerId, follower: Progress): void {
  const isLagging = follower.isProbeDue && follower.matchIndex < follower.nextIndex - 1;
  follower.isProbeDue = false;
  if (follower.state !== 'replicate' || !isLagging || follower.loading) return;
  if (state.log.termAt(follower.nextIndex - 1) === undefined) requestSnapshot(state, id, follower);
  else send(state, id, follower, []);
}

export function broadcastHeartbeat(state: RaftState, quiesceTicks = 0): void {
  const { progress, reads } = state.leadership!;
  if ((state.leaseMs > 0 || hasOpenRecovery(state)) && hasCommittedInTerm(state))
    reads.beginRound(state.log.commitIndex, state.nowMs);
  for (const to of progress.keys()) sendHeartbeat(state, to, quiesceTicks);
}

export function sendHeartbeat(state: RaftState, to: ServerId, quiesceTicks = 0): void {
  const { progress, reads } = state.leadership!;
  const follower = progress.get(to)!;
  const { id, upTo } = follower.recovery ?? {};
  const { commitIndex } = state.log;
  state.send({
    type: 'heartbeat',
    to,
    commitIndex: Math.min(follower.matchIndex, commitIndex),
    leaderCommitIndex: follower.matchIndex < commitIndex ? commitIndex : undefined,
    readToken: reads.token,
    recovery: id !== undefined && upTo !== undefined ? { id, upTo } : undefined,
    quiesceTicks,
    answersReads: answersReads(state, follower),
    isStalled: isStalled(state),
  });
}

/** Whether this follower may ask for read indexes (R26). */
export function answersReads(state: RaftState, follower: Progress): boolean {
  return hasCommittedInTerm(state) && follower.isFullMember && !follower.isForeign;
}
