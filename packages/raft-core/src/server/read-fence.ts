import type { Clock, Count } from '@tribune/platform';
import { Coalesced, type FenceResult, type StateApi } from '@tribune/protocol';
import { hasTenants, type StateMachine } from '@tribune/state-store';
import type { ReadIndexOutcome } from '../node/outcomes';
import type { LeaderRouter } from './leader-router';
import type { ServerMetrics } from './metrics';

/** What read fences need from consensus. Reads that wait for the same messages get the same promise. */
export interface FenceSource {
  readIndex(): ReadIndexOutcome | Promise<ReadIndexOutcome>;
  readIndexOfLeader(): ReadIndexOutcome | Promise<ReadIndexOutcome>;
}

const NO_LEADER: FenceResult = { kind: 'noLeader' };
/** A follower that needs longer to apply the log up to a read index asks the leader for the revision. */
const BEHIND_MS = 250;

/**
 * Linearizable read indexes: immediate on a single server, otherwise one round for all waiting reads. The revision of an index is
 * known only once it is applied, because a restore before it can make the revisions skip ahead.
 */
export class ReadFence {
  /** The revision of the first fence that was confirmed. It includes every write from before the start of this server. */
  firstRevision = Infinity;
  /** For the time without a leader. */
  private readonly routed = new Coalesced(() => this.route());
  private readonly confirmed: Count;
  private last: { readonly key: Promise<ReadIndexOutcome> | number; readonly fence: Promise<FenceResult> } | undefined;

  constructor(
    private readonly node: FenceSource,
    private readonly machine: Pick<StateMachine, 'logIndex' | 'revisionOf' | 'view'>,
    private readonly router: LeaderRouter,
    private readonly clock: Clock,
    private readonly metrics: ServerMetrics,
  ) {
    this.confirmed = metrics.fences.of({ result: 'confirmed' });
  }

  /** Asks the leader when this server is not. */
  get(): FenceResult | Promise<FenceResult> {
    const outcome = this.node.readIndexOfLeader();
    if (!(outcome instanceof Promise)) {
      if (outcome.kind !== 'confirmed') return this.routed.get();
      if (outcome.index <= this.machine.logIndex) return this.noted(this.fenceAt(outcome.index));
    }
    const key = outcome instanceof Promise ? outcome : outcome.index;
    if (this.last?.key !== key) this.last = { key, fence: this.fenceAfter(outcome) };
    return this.last.fence;
  }

  /** For other servers that ask this one as the leader. */
  async getHere(): Promise<FenceResult> {
    return (await this.here()) ?? NO_LEADER;
  }

  /** Returns the revision of a committed index. */
  async revisionAt(index: number): Promise<number> {
    await this.applied(index);
    return this.machine.revisionOf(index);
  }

  private async fenceAfter(asked: ReadIndexOutcome | Promise<ReadIndexOutcome>): Promise<FenceResult> {
    const startedMs = this.clock.monotonicMs();
    const outcome = await asked;
    if (outcome.kind !== 'confirmed') return this.routed.get();
    const { index } = outcome;
    if (index > this.machine.logIndex) await this.appliedSoon(index);
    return index > this.machine.logIndex ? this.routed.get() : this.counted(this.fenceAt(index), startedMs);
  }

  private appliedSoon(index: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = this.clock.setTimer(BEHIND_MS, resolve);
      void this.applied(index).then(() => resolve(timer.cancel()));
    });
  }

  private async applied(index: number): Promise<void> {
    const { machine } = this;
    while (index > machine.logIndex) await machine.view.atLeast(machine.revisionOf(index));
  }

  private fenceAt(index: number): FenceResult {
    const { view } = this.machine;
    const revision = this.machine.revisionOf(index);
    const isWithoutTenants = view.revision >= revision && !hasTenants(view.tables);
    return { kind: 'confirmed', revision, isWithoutTenants: isWithoutTenants || undefined };
  }

  private async route(): Promise<FenceResult> {
    const startedMs = this.clock.monotonicMs();
    const fence = await this.router.route(
      () => this.here(),
      async (leader: StateApi) => confirmed(await leader.readFence()),
      { repeatable: true },
    );
    return this.counted(fence ?? NO_LEADER, startedMs);
  }

  private noted(fence: FenceResult): FenceResult {
    if (fence.kind === 'confirmed' && fence.revision < this.firstRevision) this.firstRevision = fence.revision;
    return fence;
  }

  private async here(): Promise<FenceResult | undefined> {
    const outcome = await this.node.readIndex();
    if (outcome.kind !== 'confirmed') return undefined;
    if (outcome.index > this.machine.logIndex) await this.applied(outcome.index);
    return this.fenceAt(outcome.index);
  }

  private counted(fence: FenceResult, startedMs: number): FenceResult {
    const { fenceSeconds, fences } = this.metrics;
    fenceSeconds.observe((this.clock.monotonicMs() - startedMs) / 1000);
    (fence.kind === 'confirmed' ? this.confirmed : fences.of({ result: fence.kind })).count++;
    return this.noted(fence);
  }
}

const confirmed = (result: FenceResult): FenceResult | undefined => (result.kind === 'confirmed' ? result : undefined);
