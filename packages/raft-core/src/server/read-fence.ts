import type { Clock, Count } from '@tribune/platform';
import { Coalesced, type FenceResult, type StateApi } from '@tribune/protocol';
import type { ReadIndexOutcome } from '../node/outcomes';
import type { LeaderRouter } from './leader-router';
import type { ServerMetrics } from './metrics';

/** What read fences need from consensus. Reads that wait for the same messages get the same promise. */
export interface FenceSource {
  readIndex(): ReadIndexOutcome | Promise<ReadIndexOutcome>;
  readIndexOfLeader(): ReadIndexOutcome | Promise<ReadIndexOutcome>;
}

const NO_LEADER: FenceResult = { kind: 'noLeader' };

/** Linearizable read indexes: immediate on a single server, otherwise one round for all waiting reads. */
export class ReadFence {
  /** The revision of the first fence that was confirmed. It includes every write from before the start of this server. */
  firstRevision = Infinity;
  /** For the time without a leader, and for leaders of earlier versions. */
  private readonly routed = new Coalesced(() => this.route());
  private readonly confirmed: Count;
  private last: { readonly outcome: Promise<ReadIndexOutcome>; readonly fence: Promise<FenceResult> } | undefined;

  constructor(
    private readonly node: FenceSource,
    private readonly router: LeaderRouter,
    private readonly clock: Clock,
    private readonly metrics: ServerMetrics,
  ) {
    this.confirmed = metrics.fences.of({ result: 'confirmed' });
  }

  /** Asks the leader when this server is not. */
  get(): FenceResult | Promise<FenceResult> {
    const outcome = this.node.readIndexOfLeader();
    if (!(outcome instanceof Promise)) return this.noted(fenceOf(outcome)) ?? this.routed.get();
    if (this.last?.outcome !== outcome) this.last = { outcome, fence: this.fenceAfter(outcome) };
    return this.last.fence;
  }

  /** For other servers that ask this one as the leader. */
  async getHere(): Promise<FenceResult> {
    return (await this.here()) ?? NO_LEADER;
  }

  private async fenceAfter(outcome: Promise<ReadIndexOutcome>): Promise<FenceResult> {
    const startedMs = this.clock.monotonicMs();
    const fence = fenceOf(await outcome);
    return fence ? this.counted(fence, startedMs) : this.routed.get();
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

  private noted<Fence extends FenceResult | undefined>(fence: Fence): Fence {
    if (fence?.kind === 'confirmed' && fence.revision < this.firstRevision) this.firstRevision = fence.revision;
    return fence;
  }

  private async here(): Promise<FenceResult | undefined> {
    return fenceOf(await this.node.readIndex());
  }

  private counted(fence: FenceResult, startedMs: number): FenceResult {
    const { fenceSeconds, fences } = this.metrics;
    fenceSeconds.observe((this.clock.monotonicMs() - startedMs) / 1000);
    (fence.kind === 'confirmed' ? this.confirmed : fences.of({ result: fence.kind })).count++;
    return this.noted(fence);
  }
}

const fenceOf = (outcome: ReadIndexOutcome): FenceResult | undefined =>
  outcome.kind === 'confirmed' ? { kind: 'confirmed', revision: outcome.index } : undefined;

const confirmed = (result: FenceResult): FenceResult | undefined => (result.kind === 'confirmed' ? result : undefined);
