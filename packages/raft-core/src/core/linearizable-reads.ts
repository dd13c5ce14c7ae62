/**
 * Confirmation that this server still leads, for linearizable reads: by a round of heartbeats (R7) or by a lease (R8,
 * thesis §6.4.1).
 *
 * Leases are used only with `read_leases`. A quorum that answered a heartbeat elects no other leader for an election
 * timeout, so until shortly before its end no other leader exists. This relies on clocks that run at about the same
 * rate, so it is off by default. Conditions: voters respect the lease also after a closed connection or a restart
 * (`RaftState.hasWorkingLeader`); a lease ends with a transfer, as the target starts an election at once; and its time
 * counts from before the heartbeat was sent.
 */
import { hasCommittedInTerm } from './role';
import type { RaftState } from './state';
import type { LogIndex, ReadRequest, ServerId } from './message';
import { hasQuorum } from './quorum';
import { isOwn } from './read-index';
import { answersReads, broadcastHeartbeat, sendHeartbeat } from './replication';

export function holdsLease(state: RaftState): boolean {
  const { leadership, nowMs, leaseMs } = state;
  if (!leadership || leadership.forbidsLease) return false;
  if (leadership.leaseFromMs === undefined || !hasCommittedInTerm(state)) return false;
  return nowMs - leadership.leaseFromMs < leaseMs;
}

/** A quorum answered a round that began at `beganMs`. */
function renewLease(state: RaftState, beganMs: number): void {
  if (state.leaseMs > 0) state.leadership!.leaseFromMs = beganMs;
}

/** A follower asks for a read index (R26). */
export function onReadRequest(state: RaftState, request: ReadRequest): void {
  const { leadership } = state;
  const follower = leadership?.progress.get(request.from);
  if (!leadership || !follower || !answersReads(state, follower)) return;
  leadership.readRequests++;
  if (holdsLease(state) || isQuorum(state, new Set([request.from]))) answer(state, request, state.log.commitIndex);
  else leadership.reads.add(request);
}

/** Starts a round for the waiting reads, if none is in progress and the commit index is current (R7). */
export function beginReads(state: RaftState): void {
  if (!hasCommittedInTerm(state)) return;
  const { reads, quickest } = state.leadership!;
  if (!reads.begin(state.log.commitIndex, state.nowMs)) return;
  // A lease needs followers that have heard from the leader since the round began.
  const witness = state.leaseMs > 0 ? undefined : reads.onlyAsker;
  const asked = fewestToAsk(state, witness);
  if (asked) {
    for (const id of asked) sendHeartbeat(state, id);
    quickest.askedSome();
  } else {
    broadcastHeartbeat(state);
  }
  confirmReads(state, witness ?? state.id, reads.token);
}

/** Of the quickest followers, as many as a quorum needs (R27). Undefined if they are none. */
function fewestToAsk(state: RaftState, witness: ServerId | undefined): readonly ServerId[] | undefined {
  const { quickest, progress } = state.leadership!;
  const confirming = new Set(witness === undefined ? [] : [witness]);
  const asked: ServerId[] = [];
  for (const id of quickest.ids ?? []) {
    if (confirming.has(id) || !progress.has(id)) continue;
    confirming.add(id);
    asked.push(id);
    if (isQuorum(state, confirming)) return asked;
  }
  return undefined;
}

/** `from` answered the round of this token. */
export function confirmReads(state: RaftState, from: ServerId, token: number): void {
  const { reads, quickest } = state.leadership!;
  const round = reads.confirm(from, token, (confirmedBy) => isQuorum(state, confirmedBy));
  if (!round) return;
  renewLease(state, round.beganMs);
  quickest.confirmed(round.confirmedBy);
  const own = round.reads.filter(isOwn);
  if (own.length > 0) state.facts.push({ kind: 'readsConfirmed', reads: own, index: round.index });
  for (const read of round.reads) if (!isOwn(read)) answer(state, read, round.index);
}

/** With the leader. */
function isQuorum(state: RaftState, followers: ReadonlySet<ServerId>): boolean {
  return hasQuorum(state.configuration, (id) => id === state.id || followers.has(id));
}

function answer(state: RaftState, { from, token }: ReadRequest, index: LogIndex): void {
  state.send({ type: 'readAnswer', to: from, token, index });
}
