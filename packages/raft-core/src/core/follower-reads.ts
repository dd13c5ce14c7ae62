/**
 * Linearizable reads at a follower (R26): it asks its leader for a read index.
 *
 * The request leaves after the reads began and carries the follower's term, so it proves what an answer to a heartbeat would: this
 * server had not helped to elect a later leader. Of three servers, it and the leader are a quorum, and no round is needed. The index
 * of the answer is committed, so the follower need not wait to be told.
 */
import type { ReadAnswer } from './message';
import type { RaftState } from './state';

/** After so many heartbeats the request or its answer counts as lost. */
const ANSWER_HEARTBEATS = 4;

/** A server that recovers its log may have forgotten a later term. */
export function mayAskLeader({ leaderId, answeringTerm, term, recovery }: RaftState): boolean {
  return leaderId !== undefined && answeringTerm === term && recovery === undefined;
}

export function askLeader(state: RaftState): void {
  const token = state.readRequests.begin();
  if (token !== undefined) state.send({ type: 'readRequest', to: state.leaderId!, token });
}

export function onReadAnswer(state: RaftState, { token, index, term }: ReadAnswer): void {
  const reads = state.readRequests.answered(token);
  if (!reads) return;
  state.facts.push({ kind: 'readsConfirmed', reads, index });
  state.answeredIndex = index;
  // An entry of the leader's term confirms the log up to it (R14).
  if (state.log.has({ index, term })) state.commitTo(index);
}

export function tickReadRequests(state: RaftState): void {
  if (state.readRequests.tick() >= ANSWER_HEARTBEATS * state.config.heartbeatTicks) state.giveUpReadRequests();
}
