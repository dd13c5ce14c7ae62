/**
 * Known consensus bugs, to prove that the checkers detect them. They are patched into the classes at run time:
 * production code contains no switch for them.
 */
import { Progress } from '../core/progress';
import { Raft } from '../core/raft';
import { ReadRequests } from '../core/read-requests';
import { Leadership } from '../core/role';
import { RaftLog } from '../core/log';
import { ReadIndexQueue } from '../core/read-index';
import { RaftState } from '../core/state';

type Restore = () => void;

const BUGS = {
  /** Figure 8: an entry of an earlier term counts as committed once a majority has it. */
  commitsOlderTerms: () => method(RaftLog.prototype, 'isOfTerm', () => () => true),
  /** §5.4.1: a candidate without all committed entries may be elected. */
  votesForOlderLogs: () => method(RaftLog.prototype, 'isUpToDate', () => () => true),
  /** A server that lost its log continues to vote. */
  votesWithoutLog: () =>
    getter(RaftState.prototype, 'mayVote', function () {
      return true;
    }),
  /** R11: during a membership change the new voters decide alone. */
  ignoresOutgoingVoters: () =>
    getter(RaftState.prototype, 'configuration', function (this: RaftState) {
      return { ...this.history.latest.configuration, outgoing: [] };
    }),
  /** R8: voters vote against a leader with a lease as soon as its connection closes, or after a restart. */
  ignoresLeases: () =>
    getter(RaftState.prototype, 'respectsLeases', function () {
      return false;
    }),
  appendsWithoutComparing: () =>
    method(
      RaftLog.prototype,
      'has',
      (original) =>
        function (this: RaftLog, position) {
          return 'kind' in position ? original.call(this, position) : position.index <= this.lastIndex;
        },
    ),
  readsWithoutQuorum: () =>
    method(
      ReadIndexQueue.prototype,
      'confirm',
      (original) =>
        function (this: ReadIndexQueue, from, token) {
          return original.call(this, from, token, () => true);
        },
    ),
  /** R26: a follower takes any answer of the leader for that to its last request for a read index. */
  takesAnyReadAnswer: () =>
    method(
      ReadRequests.prototype,
      'answered',
      (original) =>
        function (this: ReadRequests) {
          return original.call(this, this['open']?.token ?? 0);
        },
    ),
  countsSentEntries: () =>
    method(
      Progress.prototype,
      'sent',
      (original) =>
        function (this: Progress, count, commitIndex) {
          original.call(this, count, commitIndex);
          this.matchIndex = this.nextIndex - 1;
        },
    ),
  /** R1: responses are sent before the write that they confirm is durable. */
  respondsBeforeSync: () =>
    method(
      Raft.prototype,
      'ready',
      (original) =>
        function (this: Raft) {
          const ready = original.call(this);
          if (!ready?.persist) return ready;
          const messages = [...ready.messages, ...ready.persist.thenSend];
          Object.assign(ready.persist, { thenSend: [] });
          return Object.assign(ready, { messages });
        },
    ),
  /** The lease lasts as long as the election timeout of a voter, without a margin for clock differences. */
  leaseWithoutMargin: () =>
    getter(RaftState.prototype, 'leaseMs', function (this: RaftState): number {
      return this.config.leaseMs ? this.config.electionTicks * 10 : 0;
    }),
  leaseSurvivesTransfer: () =>
    getter(Leadership.prototype, 'forbidsLease', function () {
      return false;
    }),
} satisfies Record<string, () => Restore>;

export type CoreBug = keyof typeof BUGS;
export const CORE_BUGS = Object.keys(BUGS) as CoreBug[];

/** Until the returned function is called, every node of this process has the bug. */
export function plantBug(bug: CoreBug): Restore {
  return BUGS[bug]();
}

export function method<T extends object, K extends keyof T>(
  target: T,
  name: K,
  make: (original: T[K]) => T[K],
): Restore {
  const original = target[name];
  target[name] = make(original);
  return () => void (target[name] = original);
}

export function getter(target: object, name: string, get: (this: never) => unknown): Restore {
  const original = Object.getOwnPropertyDescriptor(target, name)!;
  Object.defineProperty(target, name, { ...original, get });
  return () => void Object.defineProperty(target, name, original);
}
