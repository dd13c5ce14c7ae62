import { assert } from '@tribune/platform';
import { Leadership } from './role';
import { membersOf } from './membership';
import type { Entry, EntryKind } from './message';
import { Progress } from './progress';
import { hasQuorum } from './quorum';
import { broadcastHeartbeat } from './replication';
import { beginQuiescence } from './quiescence';
import { keepsCommitting, leaveHungDisk } from './stall';
import type { RaftState } from './state';
import { tickTransfer } from './transfer';

/** How long a removed server still receives the log, in election timeouts, so that it learns of its removal. */
const REMOVED_ELECTION_TIMEOUTS = 2;

export function becomeLeader(state: RaftState): void {
  assert(state.role === 'candidate', 'only a candidate is elected');
  state.candidacy = undefined;
  state.leadership = new Leadership(state.log.lastIndex + 1, state.nextReadToken);
  syncProgress(state);
  state.setRole('leader');
  state.setLeader(state.id);
  // Entries of earlier terms are committed only together with one of this term (R3, figure 8).
  appendOwn(state, 'noop', new Uint8Array(0));
  broadcastHeartbeat(state);
}

export function appendOwn(state: RaftState, kind: EntryKind, data: Uint8Array): Entry {
  const entry = { index: state.log.lastIndex + 1, term: state.term, kind, data };
  state.append(entry);
  if (kind === 'configuration') {
    syncProgress(state);
    // The new voters have not confirmed a lease yet.
    state.leadership!.leaseFromMs = undefined;
  }
  return entry;
}

/** Updates the followers to the current configuration. Removed servers still receive the log for a while. */
function syncProgress(state: RaftState): void {
  const { progress } = state.leadership!;
  const members = new Set(membersOf(state.configuration).map((server) => server.id));
  for (const id of members) {
    if (id === state.id) continue;
    const known = progress.get(id);
    if (known) known.removedTicks = undefined;
    else progress.set(id, newProgress(state));
  }
  for (const [id, follower] of progress) {
    if (!members.has(id)) follower.removedTicks ??= REMOVED_ELECTION_TIMEOUTS * state.config.electionTicks;
  }
}

/** @param diskTicks how long the current write to this server's disk has taken */
export function tickLeader(state: RaftState, diskTicks: number): void {
  const leadership = state.leadership!;
  for (const [id, follower] of leadership.progress) {
    follower.silentTicks++;
    if (follower.removedTicks !== undefined && --follower.removedTicks <= 0) leadership.progress.delete(id);
  }
  if (++leadership.quorumElapsed >= state.electionTicks && !keepsQuorum(state)) return;
  if (!keepsCommitting(state, diskTicks)) return;
  leaveHungDisk(state, diskTicks);
  tickTransfer(state);
  if (++leadership.heartbeatElapsed >= state.config.heartbeatTicks) sendRegularHeartbeat(state);
  else if (leadership.quickest.tick()) broadcastHeartbeat(state);
}

function sendRegularHeartbeat(state: RaftState): void {
  const leadership = state.leadership!;
  leadership.heartbeatElapsed = 0;
  leadership.quickest.regularHeartbeat();
  for (const follower of leadership.progress.values()) follower.isProbeDue = true;
  broadcastHeartbeat(state, beginQuiescence(state));
}

/** R5: a leader that gets no responses from a quorum steps down, since it could not commit anything. */
function keepsQuorum(state: RaftState): boolean {
  const leadership = state.leadership!;
  leadership.quorumElapsed = 0;
  const hasContact = hasQuorum(
    state.configuration,
    (id) => id === state.id || leadership.progress.get(id)?.recentlyActive === true,
  );
  for (const follower of leadership.progress.values()) follower.recentlyActive = false;
  if (!hasContact) state.becomeFollower(state.term, undefined, 'no quorum answered within an election timeout');
  return hasContact;
}

function newProgress(state: RaftState): Progress {
  const follower = new Progress(state.log.lastIndex + 1, state.config.inflightAppendsMax);
  // After an election every follower has one election timeout to answer.
  follower.recentlyActive = true;
  return follower;
}
