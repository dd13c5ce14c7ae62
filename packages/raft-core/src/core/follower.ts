import { assert } from '@tribune/platform';
import { awaitsLeader, logMatches, recoveryAnswered } from './log-recovery';
import type { Append, Entry, Heartbeat, InstallSnapshot, LogIndex, ServerId } from './message';
import { joinQuiescence } from './quiescence';
import type { RaftState } from './state';

/** Only the leader of a term sends these messages, and there is only one (election safety). */
export function followLeader(state: RaftState, leaderId: ServerId): void {
  assert(state.leadership === undefined, 'at most one leader per term');
  if (state.role !== 'follower' || state.leaderId !== leaderId) {
    state.becomeFollower(state.term, leaderId, 'a leader was elected');
  }
  state.electionElapsed = 0;
  state.leaderSilentTicks = 0;
}

export function onAppend(state: RaftState, message: Append): void {
  followLeader(state, message.from);
  if (awaitsLeader(state)) return;
  const { log } = state;
  const { previous, entries } = message;
  if (previous.index < log.commitIndex) {
    // A late message, or a new leader. Committed entries agree with every leader.
    return message.isNotice ? undefined : accept(state, message.from, log.commitIndex);
  }
  if (!log.has(previous)) return reject(state, message);
  appendEntries(state, entries);
  const matchIndex = previous.index + entries.length;
  // Only up to where this message confirms the log: later entries may conflict with the leader's (R14).
  state.commitTo(Math.min(Math.max(message.commitIndex, state.answeredIndex), matchIndex));
  if (!message.isNotice) accept(state, message.from, matchIndex);
}

export function onHeartbeat(state: RaftState, message: Heartbeat): void {
  followLeader(state, message.from);
  // Until the log is restored, entries below this index may be missing.
  if (!state.recovery) state.commitTo(Math.min(message.commitIndex, state.log.lastIndex));
  else if (message.recovery) recoveryAnswered(state, message.from, message.recovery.id, message.recovery.upTo);
  joinQuiescence(state, message.quiesceTicks);
  state.answeringTerm = message.answersReads ? message.term : undefined;
  state.stalledTerm = message.isStalled ? message.term : undefined;
  const { from: to, readToken } = message;
  const recoveryId = state.recovery?.id ?? 0;
  const canQuiesce = Boolean(state.config.quiesceTicks);
  const isWriting = state.log.stableIndex < state.log.lastIndex;
  state.send({ type: 'heartbeatResponse', to, readToken, recoveryId, canQuiesce, isWriting });
}

/** The snapshot was received, verified and made durable. */
export function onInstallSnapshot(state: RaftState, { from, snapshot }: InstallSnapshot): void {
  followLeader(state, from);
  const { log } = state;
  if (state.restoring || awaitsLeader(state)) return;
  if (snapshot.index <= log.commitIndex) return accept(state, from, log.commitIndex);
  if (log.has(snapshot)) {
    state.commitTo(snapshot.index);
    return accept(state, from, snapshot.index);
  }
  log.reset(snapshot);
  state.history.reset(snapshot.index, snapshot.configuration);
  state.facts.push({ kind: 'configurationChanged', index: snapshot.index });
  state.pendingReset = snapshot;
  state.restoring = snapshot;
  accept(state, from, snapshot.index);
}

/** Existing entries are kept, also those after this append: a delayed, shorter append must not remove them. */
function appendEntries(state: RaftState, entries: readonly Entry[]): void {
  const { log } = state;
  const firstNew = entries.findIndex((entry) => !log.has(entry));
  if (firstNew < 0) return;
  if (entries[firstNew]!.index <= log.lastIndex) state.truncate(entries[firstNew]!.index);
  for (let i = firstNew; i < entries.length; i++) state.append(entries[i]!);
}

function accept(state: RaftState, to: ServerId, matchIndex: LogIndex): void {
  logMatches(state, matchIndex);
  state.sendDurably({ type: 'appendAccepted', to, matchIndex });
}

function reject(state: RaftState, { from, previous }: Append): void {
  const hint = state.log.lastPossibleAgreement(previous);
  state.send({ type: 'appendRejected', to: from, rejected: previous.index, hint });
}
