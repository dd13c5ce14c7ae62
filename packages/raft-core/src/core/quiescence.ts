/**
 * How servers that have nothing to do wake less often (R25).
 *
 * A leader whose followers all have its whole log, and which has had no work since its last heartbeat, announces quiescence with the next
 * one. Its own clock and those of the followers then stand still for that time. Only timeouts wait: writes and reads go on.
 * Consensus is safe with clocks of any speed. The price is that a leader which hangs while quiescent is missed that much later.
 */
import type { Progress } from './progress';
import type { RaftState } from './state';

/** For a regular heartbeat: the ticks of the quiescence that begins with it, or 0. */
export function beginQuiescence(state: RaftState): number {
  const leadership = state.leadership!;
  const { lastIndex, commitIndex } = state.log;
  const { quiesceTicks = 0, heartbeatTicks } = state.config;
  const work = lastIndex + state.lastReadToken + leadership.readRequests;
  const hadWork = leadership.work !== work;
  leadership.work = work;
  if (hadWork || commitIndex < lastIndex || leadership.transfer) return 0;
  const canQuiesce = (follower: Progress): boolean =>
    follower.canQuiesce &&
    !follower.recovery &&
    follower.matchIndex === lastIndex &&
    follower.silentTicks <= heartbeatTicks;
  for (const follower of leadership.progress.values()) if (!canQuiesce(follower)) return 0;
  return (state.quiesceTicks = quiesceTicks);
}

/** The follower's side. It quiesces no longer than it would ask of others, and not while it waits for an answer. */
export function joinQuiescence(state: RaftState, ticks = 0): void {
  state.quiesceTicks = state.readRequests.isOpen ? 0 : Math.min(ticks, state.config.quiesceTicks ?? 0);
}
