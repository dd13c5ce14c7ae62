/**
 * Group commit for few writers (R28).
 *
 * Clients that wait for their answers split into groups that take turns: one is synced while the other waits. Each group costs
 * every server a sync and its messages. So when a group is done, the next one waits a moment for those that were just answered.
 * It begins as soon as there are as many, so a single writer never waits.
 */
import { declareSize, type Clock, type Timer } from '@tribune/platform';
import type { LogIndex } from '../core/message';

/** So many writes, or one of this size, are worth their own sync. */
const WRITES_MAX = declareSize({ name: 'raft-core.groupedWrites', default: 16, min: 4 });
const BYTES_MAX = declareSize({ name: 'raft-core.groupedWriteBytes', default: 4 << 10, min: 64 });
/** Fewer are likely to have met by chance. */
const WRITERS_MIN = 3;
/** The wait is the time that the last group took, and at most this. */
const WAIT_MS_MAX = 5;
/** After a slower group nothing is held: its time may be that of the network, where several can be under way. */
const GROUP_MS_MAX = 25;

export interface WriteGroupsCollaborators<Write> {
  readonly clock: Clock;
  /** Returns its index; undefined if it was refused. */
  readonly enter: (write: Write) => LogIndex | undefined;
  /** Whether a quorum gets small appends one at a time anyway (R18). */
  readonly isQuorumNear: () => boolean;
}

/** Entries of the log that are not applied yet. */
interface Group {
  readonly beganMs: number;
  readonly firstIndex: LogIndex;
  lastIndex: LogIndex;
  /** The core has not acted on it yet. */
  isOpen: boolean;
}

export class WriteGroups<Write extends { readonly command: Uint8Array }> {
  private held: Write[] = [];
  private group: Group | undefined;
  /** Of the newest write. It is behind the group if it was not held. */
  private lastIndex: LogIndex = 0;
  private mayHold = false;
  /** What the next group waits for. */
  private awaited = { writes: 0, untilMs: 0 };
  private timer: Timer | undefined;

  constructor(private readonly collaborators: WriteGroupsCollaborators<Write>) {}

  get count(): number {
    return this.held.length;
  }

  add(write: Write): void {
    const { group } = this;
    this.held.push(write);
    const isMuch = BYTES_MAX.isReachedBy(write.command.length) || WRITES_MAX.isReachedBy(this.unanswered);
    if (!this.mayHold || isMuch || group?.isOpen) this.release();
    else if (!group) this.releaseIfDue();
  }

  /** The core acts on what has entered. */
  close(): void {
    if (this.group) this.group.isOpen = false;
  }

  applied(index: LogIndex): void {
    const { group, lastIndex, unanswered: writes } = this;
    if (!group || index < group.lastIndex) return;
    const nowMs = this.collaborators.clock.monotonicMs();
    const tookMs = nowMs - group.beganMs;
    this.group = index < lastIndex ? { beganMs: nowMs, firstIndex: index + 1, lastIndex, isOpen: false } : undefined;
    this.mayHold = !WRITES_MAX.isReachedBy(writes) && tookMs < GROUP_MS_MAX && this.collaborators.isQuorumNear();
    const waitMs = this.mayHold && writes >= WRITERS_MIN ? Math.min(tookMs, WAIT_MS_MAX) : 0;
    this.awaited = { writes, untilMs: nowMs + waitMs };
    if (!this.group && this.held.length > 0) this.releaseIfDue();
  }

  /** This server no longer leads: the log refuses what was held. */
  end(): void {
    this.release();
    this.group = undefined;
    this.mayHold = false;
  }

  private get unanswered(): number {
    return this.held.length + (this.group ? this.lastIndex + 1 - this.group.firstIndex : 0);
  }

  private releaseIfDue(): void {
    const { clock } = this.collaborators;
    const leftMs = Math.floor(this.awaited.untilMs - clock.monotonicMs());
    if (leftMs < 1 || this.held.length >= this.awaited.writes) this.release();
    else this.timer ??= clock.setTimer(leftMs, () => this.release());
  }

  private release(): void {
    const { held } = this;
    this.timer?.cancel();
    this.timer = undefined;
    this.held = [];
    for (const write of held) this.enter(write);
  }

  private enter(write: Write): void {
    const { clock, enter } = this.collaborators;
    const index = enter(write);
    if (index === undefined) return;
    this.lastIndex = index;
    this.group ??= { beganMs: clock.monotonicMs(), firstIndex: index, lastIndex: index, isOpen: true };
    if (this.group.isOpen) this.group.lastIndex = index;
  }
}
