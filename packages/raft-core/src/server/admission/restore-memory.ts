import type { MemoryAmount, MemorySources } from '@tribune/platform';
import type { StateMachine } from '@tribune/state-store';

/** The journal and a Raft snapshot read a replaced state for far less time. Whatever keeps it longer counts as data. */
const FORMER_MS = 60_000;
/** The estimate must pass a limit by this much, so that not every step near it needs a collection. */
const MARGIN = 0.05;

/**
 * Follows the memory while a restore has a second state in it: the one that it builds, or one that it has left behind. A restore
 * makes much garbage, and a collection stops the server. So it collects only when what was really added may have reached a limit.
 */
export class RestoreMemory {
  private staged: StateMachine['staged'];
  /** No more than this is in use, where 1 is full. */
  private usedMax = Infinity;
  private former: { readonly untilMs: number } | undefined;
  private readonly collected = new FinalizationRegistry<object>((former) => former === this.former && this.release());

  /** @param released is called when only one state is left */
  constructor(
    private readonly machine: Pick<StateMachine, 'staged'>,
    private readonly sources: MemorySources,
    private readonly released: () => void,
  ) {}

  get isBuilding(): boolean {
    return this.staged !== undefined;
  }

  get hasSecondState(): boolean {
    if (this.former && this.sources.nowMs() >= this.former.untilMs) this.release();
    return this.isBuilding || this.former !== undefined;
  }

  /** Must be called after each change of the state machine. `isReplaced` says that its tables were replaced. */
  update(isReplaced: boolean): void {
    const [before, now] = [this.staged, this.machine.staged];
    this.staged = now;
    if (now && now.origin === before?.origin) return this.noteGrowth(now.bytes - before.bytes);
    if (now) this.usedMax = Infinity;
    if (!before) return;
    this.former = { untilMs: this.sources.nowMs() + FORMER_MS };
    this.collected.register(isReplaced ? before.replaces : before.origin, this.former);
  }

  noteGrowth(bytes: number): void {
    this.usedMax += this.sources.largestShareOf?.(bytes) ?? 0;
  }

  /** Whether more than this multiple of what counts as full is in use. */
  exceeds(limit: number): boolean {
    if (this.usedMax > limit + MARGIN) this.usedMax = this.sources.used();
    if (this.usedMax <= limit + MARGIN) return false;
    this.sources.collect();
    return (this.usedMax = this.sources.used()) > limit;
  }

  /** Whether {@link exceeds} would certainly stop a new restore that needs this much. It would drop an unfinished one, whose size is not known. */
  wouldExceed(limit: number, needs: MemoryAmount): boolean {
    if (this.isBuilding || this.sources.used(needs) <= limit + MARGIN) return false;
    this.sources.collect();
    return this.sources.used(needs) > limit + MARGIN;
  }

  private release(): void {
    this.former = undefined;
    this.released();
  }
}
