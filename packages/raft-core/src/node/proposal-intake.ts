import { declareSize, type Clock } from '@tribune/platform';
import type { LogIndex } from '../core/message';
import type { DriveLoop } from './drive-loop';
import { LogThrottle } from './log-throttle';
import type { RaftNodeOptions } from './options';
import type { ProposeOutcome } from './outcomes';
import type { Answer, CountOutcomes, PendingProposals } from './pending-proposals';
import { WriteGroups } from './write-groups';

export interface ProposalIntakeCollaborators {
  readonly loop: DriveLoop;
  readonly proposals: PendingProposals;
  readonly clock: Clock;
  readonly diskIsNearlyFull: () => boolean;
  /** The size of the log on disk, where 1 is its limit. */
  readonly logFill: () => number;
  readonly count: CountOutcomes;
}

interface Write {
  readonly command: Uint8Array;
  readonly answer: Answer;
  readonly proposedMs: number;
}

/** Above this part of the log's limit, commands of this size wait for a snapshot, so that they do not make the small ones wait. */
const NEARLY_FULL = 0.85;
const LARGE_BYTES = declareSize({ name: 'raft-core.largeProposalBytes', default: 8_192, min: 64 });

/** Checks all limits before a command enters the log. */
export class ProposalIntake {
  private readonly throttle: LogThrottle;
  private readonly largeThrottle: LogThrottle;
  private readonly groups: WriteGroups<Write>;

  constructor(
    private readonly options: Pick<RaftNodeOptions, 'commandBytesMax' | 'proposalsMax'>,
    private readonly collaborators: ProposalIntakeCollaborators,
  ) {
    this.throttle = new LogThrottle(() => collaborators.logFill() > 1, collaborators.clock);
    this.largeThrottle = new LogThrottle(() => collaborators.logFill() > NEARLY_FULL, collaborators.clock);
    this.groups = new WriteGroups({
      clock: collaborators.clock,
      enter: (write) => this.enter(write),
      isQuorumNear: () => collaborators.loop.core.isQuorumNear,
    });
  }

  propose(command: Uint8Array, answer: Answer): void {
    const refusal = this.refusalOf(command);
    if (refusal) return this.refuse(refusal, answer);
    const admission = this.throttle.admission(command.byteLength);
    if (!admission) return this.admit(command, answer);
    void admission.then((isAdmitted) => {
      if (isAdmitted) this.admit(command, answer);
      else this.refuse(refused('the log is too large: waiting for a snapshot'), answer);
    });
  }

  /** Commands must not overtake each other once they are proposed, so this wait comes before that. */
  roomFor(bytes: number): Promise<unknown> | undefined {
    return LARGE_BYTES.isReachedBy(bytes) ? this.largeThrottle.admission(bytes) : undefined;
  }

  /** The log may have become shorter. */
  release(): void {
    this.throttle.release();
    this.largeThrottle.release();
  }

  /** The core is about to act on the commands that have entered. */
  endTurn(): void {
    this.groups.close();
  }

  applied(index: LogIndex): void {
    this.groups.applied(index);
    this.release();
  }

  /** This server no longer leads. */
  end(): void {
    this.groups.end();
    this.throttle.end();
    this.largeThrottle.end();
  }

  private admit(command: Uint8Array, answer: Answer): void {
    this.groups.add({ command, answer, proposedMs: this.collaborators.clock.monotonicMs() });
  }

  private enter({ command, answer, proposedMs }: Write): LogIndex | undefined {
    const { loop, proposals } = this.collaborators;
    const result = loop.ask((raft) => raft.propose([command])) ?? notRunning;
    if (result.kind !== 'accepted') return void this.refuse(result, answer);
    loop.wake();
    proposals.wait(result.firstIndex, result.term, proposedMs, answer);
    return result.firstIndex;
  }

  /** The command did not enter the log. */
  private refuse(outcome: ProposeOutcome, answer: Answer): void {
    this.collaborators.count(outcome.kind, 1);
    answer(outcome, 0);
  }

  /** Limits that apply on every server. */
  private refusalOf(command: Uint8Array): ProposeOutcome | undefined {
    const { commandBytesMax, proposalsMax } = this.options;
    const { loop, proposals, diskIsNearlyFull } = this.collaborators;
    if (!loop.isRunning) return notRunning;
    if (command.byteLength > commandBytesMax)
      return refused(`the command has ${command.byteLength} bytes, the limit is ${commandBytesMax}`, false);
    if (proposals.count + this.throttle.count + this.groups.count >= proposalsMax)
      return refused('too many pending writes');
    if (diskIsNearlyFull()) return refused('the disk of the leader is nearly full');
    return undefined;
  }
}

const refused = (reason: string, retryable = true): ProposeOutcome => ({ kind: 'refused', reason, retryable });
const notRunning = refused('this server is not running');
