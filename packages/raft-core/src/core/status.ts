import type { Configuration, LogIndex, LogPosition, ServerId, Term } from './message';
import type { ProgressState } from './progress';
import type { Role } from './role';
import { isCommitting, isStuck } from './stall';
import type { RaftState } from './state';

export interface FollowerStatus {
  readonly matchIndex: LogIndex;
  readonly nextIndex: LogIndex;
  readonly state: ProgressState;
  readonly silentTicks: number;
  /** It has lacked entries for too long, and acknowledged none (R32). */
  readonly isStuck: boolean;
}

/** The state of the core for operators, metrics and tests. */
export interface RaftStatus {
  readonly id: ServerId;
  readonly role: Role;
  readonly term: Term;
  readonly votedFor: ServerId | undefined;
  readonly leaderId: ServerId | undefined;
  readonly base: LogPosition;
  readonly last: LogPosition;
  readonly stableIndex: LogIndex;
  readonly commitIndex: LogIndex;
  readonly appliedIndex: LogIndex;
  readonly configuration: Configuration;
  readonly configurationIndex: LogIndex;
  readonly isEstablished: boolean;
  readonly isCommitting: boolean;
  /** It does not vote before a leader has restored its log. */
  readonly isRecovering: boolean;
  readonly transferTarget: ServerId | undefined;
  readonly followers: ReadonlyMap<ServerId, FollowerStatus>;
}

export function statusOf(state: RaftState): RaftStatus {
  const { log, leadership, history } = state;
  const followers = [...(leadership?.progress ?? [])].map(([id, follower]) => {
    const { matchIndex, nextIndex, state: progress, silentTicks } = follower;
    return [id, { matchIndex, nextIndex, state: progress, silentTicks, isStuck: isStuck(state, follower) }] as const;
  });
  return {
    id: state.id,
    role: state.role,
    term: state.term,
    votedFor: state.votedFor,
    leaderId: state.leaderId,
    base: log.base,
    last: log.last,
    stableIndex: log.stableIndex,
    commitIndex: log.commitIndex,
    appliedIndex: log.appliedIndex,
    configuration: history.latest.configuration,
    configurationIndex: history.latest.index,
    isEstablished: leadership?.isEstablished ?? false,
    isCommitting: isCommitting(state),
    isRecovering: state.recovery !== undefined,
    transferTarget: leadership?.transfer?.target,
    followers: new Map(followers),
  };
}
