/** How a leader handles the answers of its followers. */
import type { AppendAccepted, AppendRejected, HeartbeatResponse, LogIndex, ServerId } from './message';
import { countForRecoveries, onRecoveryId } from './log-recovery';
import type { Progress } from './progress';
import { quorumIndex } from './quorum';
import { confirmReads } from './linearizable-reads';
import { afterCommit } from './reconfiguration';
import { probeIfLagging } from './replication';
import type { RaftState } from './state';
import { maybeAskSuccessor } from './transfer';

export function onAppendAccepted(state: RaftState, { from, matchIndex }: AppendAccepted): void {
  const follower = state.leadership?.progress.get(from);
  if (!follower) return;
  follower.heard();
  if (follower.isForeign) return;
  if (matchIndex > state.log.lastIndex) return reportForeign(state, from, follower, matchIndex);
  if (!follower.accepted(matchIndex, state.nowMs)) return;
  maybeCommit(state);
  // The follower may be the target of a transfer and may have caught up now.
  if (state.leadership) maybeAskSuccessor(state);
}

export function onAppendRejected(state: RaftState, { from, rejected, hint }: AppendRejected): void {
  const follower = state.leadership?.progress.get(from);
  if (!follower) return;
  follower.heard();
  const agreement = state.log.lastPossibleAgreement(hint).index;
  if (follower.isRegression(rejected, agreement)) return reportRegression(state, from, follower);
  follower.rejected(rejected, agreement);
}

/** An older copy of its data was restored. Its vote may be lost as well, so it must return under a new id (R13). */
function reportRegression(state: RaftState, id: ServerId, follower: Progress): void {
  if (follower.hasRegressed) return;
  follower.hasRegressed = true;
  state.facts.push({ kind: 'followerRegressed', id, matchIndex: follower.matchIndex });
}

/**
 * It acknowledges entries that this leader never wrote, which is impossible within one cluster: its log comes from
 * another cluster, for example from before a lost quorum was recovered. It does not count and gets nothing but probes.
 */
function reportForeign(state: RaftState, id: ServerId, follower: Progress, commitIndex: LogIndex): void {
  follower.isForeign = true;
  state.facts.push({ kind: 'followerIsForeign', id, commitIndex });
}

export function onHeartbeatResponse(state: RaftState, response: HeartbeatResponse): void {
  const { from, readToken, recoveryId, canQuiesce = false, isWriting = false } = response;
  const leadership = state.leadership;
  const follower = leadership?.progress.get(from);
  if (!leadership || !follower) return;
  onRecoveryId(state, follower, recoveryId);
  follower.heard();
  follower.resume();
  follower.canQuiesce = canQuiesce;
  follower.isWriting = isWriting;
  if (!follower.isFullMember) return;
  probeIfLagging(state, from, follower);
  countForRecoveries(state, from, readToken);
  confirmReads(state, from, readToken);
}

/** Advances the commit index. Only entries of the leader's own term are counted; older ones are committed with them (R3). */
export function maybeCommit(state: RaftState): void {
  const { progress } = state.leadership!;
  const index = quorumIndex(state.configuration, (id) =>
    id === state.id ? state.log.stableIndex : (progress.get(id)?.matchIndex ?? 0),
  );
  if (index <= state.log.commitIndex || !state.log.isOfTerm(index, state.term)) return;
  state.leadership!.stalledTicks = 0;
  state.commitTo(index);
  afterCommit(state);
  if (state.leadership) maybeAskSuccessor(state);
}
