import type { FollowerStore, PlacedSnapshot, Reference } from '@tribune/consul-data/follower';
import { messageOf, sleep, type Clock, type Logger, type Security } from '@tribune/platform';
import type { Applier } from './applier';
import { fetchSnapshot } from './consul-snapshot';
import type { Voter } from './voter';

/** Each snapshot costs Consul's leader time. The pause after one is this long, or this many times as long as the comparison. */
const PAUSE_MS = 10_000;
const PAUSE_FACTOR = 10;
const POLL_MS = 100;
const RETRY_MS = 1_000;
/** Consul takes no snapshot between a change of its servers and its next write, which an idle leader makes once a minute. */
const FAILING_MS_MAX = 90_000;
const COMPARISON_MS_MAX = 600_000;
/** Writes and blocking queries wait for the last comparison, and the whole cutover is to take less than 2 s. */
const LAST_COMPARISON_MS_MAX = 750;
/** Consul's leader takes no snapshot until it has learned that it is deposed. */
const NOT_YET_DEPOSED = /leadership transfer in progress/;
const DEPOSED_POLL_MS = 10;
const LOGGED_DIFFERENCES_MAX = 20;
const SUPERSEDED = new Error('the cutover has begun');

export interface VerifierCollaborators {
  readonly store: FollowerStore;
  readonly voter: Voter;
  readonly applier: Applier;
  readonly security: Security;
  readonly clock: Clock;
  readonly logger: Logger;
}

/**
 * Compares the replayed state with fresh snapshots of Consul's leader, and repairs it from them. Consul's log does not say which of
 * its requests were rejected, so only the writes since the last comparison depend on the replay.
 */
export class Verifier {
  /** How long the last comparison took; undefined before the first. */
  private durationMs: number | undefined;
  private failure: { readonly reason: string; readonly sinceMs: number } | undefined;
  private attempt = new AbortController();
  private isBeforeHandover = false;
  private readonly closing = new AbortController();

  constructor(
    private readonly options: { readonly datacenter: string; readonly token: string },
    private readonly collaborators: VerifierCollaborators,
  ) {}

  /** Why no cutover should be planned with this server; undefined if it compares its state successfully. */
  get problem(): string | undefined {
    const { failure, durationMs } = this;
    const failingMs = failure ? this.collaborators.clock.monotonicMs() - failure.sinceMs : 0;
    if (durationMs !== undefined && failingMs < FAILING_MS_MAX) return undefined;
    return failure
      ? `this server cannot compare its state with Consul's: ${failure.reason}`
      : "this server is comparing its state with Consul's";
  }

  /** Resolves after {@link close}. */
  async run(): Promise<void> {
    const { voter, applier, clock } = this.collaborators;
    const { signal } = this.closing;
    while (!signal.aborted) {
      const { leaderAddress } = voter;
      const isPossible = leaderAddress !== undefined && applier.isCurrent && !this.isBeforeHandover;
      await sleep(clock, isPossible && this.isDue ? await this.refresh(leaderAddress) : POLL_MS, signal);
    }
  }

  /** Compares with Consul's deposed leader, whose state is final. The cutover goes on if that fails or takes too long. */
  async beforeHandover(address: string): Promise<void> {
    const { applier, logger } = this.collaborators;
    this.isBeforeHandover = true;
    // A comparison that is running would take time from the cutover.
    this.attempt.abort(SUPERSEDED);
    try {
      await applier.catchUp();
      if (this.isDue && (this.durationMs ?? 0) <= LAST_COMPARISON_MS_MAX)
        await this.compare(address, LAST_COMPARISON_MS_MAX);
    } catch (error) {
      logger.warn('the last comparison with Consul has failed', { reason: messageOf(error) });
    } finally {
      this.isBeforeHandover = false;
    }
  }

  close(): void {
    this.closing.abort();
    this.attempt.abort();
  }

  private get isDue(): boolean {
    return (
      this.durationMs === undefined ||
      this.failure !== undefined ||
      this.collaborators.applier.state.unverified.size > 0
    );
  }

  /** Returns the pause before the next comparison. */
  private async refresh(address: string): Promise<number> {
    const { store, voter, clock, logger } = this.collaborators;
    const startedMs = clock.monotonicMs();
    const pauseMs = (leastMs: number): number => Math.max(leastMs, PAUSE_FACTOR * (clock.monotonicMs() - startedMs));
    try {
      const { base, chunks } = await this.compare(address, COMPARISON_MS_MAX);
      this.durationMs = clock.monotonicMs() - startedMs;
      this.failure = undefined;
      // After a restart, the replay begins at this snapshot.
      if (base.index > store.base.index)
        await voter.inTurn(await store.stageSnapshot({ ...base, peers: store.peersAt(base.index) }, chunks));
      return pauseMs(PAUSE_MS);
    } catch (error) {
      if (error === SUPERSEDED || this.closing.signal.aborted) return RETRY_MS;
      const reason = messageOf(error);
      if (reason !== this.failure?.reason)
        logger.warn('the comparison with Consul has failed, and is repeated', { reason });
      this.failure = { reason, sinceMs: this.failure?.sinceMs ?? startedMs };
      return pauseMs(RETRY_MS);
    }
  }

  private async compare(address: string, limitMs: number): Promise<PlacedSnapshot> {
    const { applier, store, clock } = this.collaborators;
    this.closing.signal.throwIfAborted();
    const attempt = (this.attempt = new AbortController());
    const timer = clock.setTimer(limitMs, () => attempt.abort(new Error(`it took more than ${limitMs} ms`)));
    try {
      const snapshot = await this.fetch(address, attempt.signal);
      // The snapshot can overtake the last entries in it.
      while (store.last.index < snapshot.base.index && !attempt.signal.aborted)
        await sleep(clock, POLL_MS, attempt.signal);
      this.report(snapshot.base.index, await applier.verify(snapshot, attempt.signal));
      return snapshot;
    } catch (error) {
      attempt.signal.throwIfAborted();
      throw error;
    } finally {
      timer.cancel();
    }
  }

  private async fetch(address: string, signal: AbortSignal): Promise<PlacedSnapshot> {
    const { applier, security, clock } = this.collaborators;
    const token = applier.state.serverToken ?? this.options.token;
    for (; ; await sleep(clock, DEPOSED_POLL_MS, signal)) {
      try {
        return await fetchSnapshot({ address, security, datacenter: this.options.datacenter, token }, signal);
      } catch (error) {
        if (signal.aborted || !NOT_YET_DEPOSED.test(messageOf(error))) throw error;
      }
    }
  }

  private report(index: number, differences: Reference['differences']): void {
    const { logger } = this.collaborators;
    if (differences.length === 0) return logger.info("the state is the same as in Consul's snapshot", { index });
    const records = differences.slice(0, LOGGED_DIFFERENCES_MAX).map(({ kind, name }) => `${kind} ${name}`);
    const details = { index, differences: differences.length, records: records.join(', ') };
    logger.warn("the state was different from Consul's snapshot, and was repaired from it", details);
  }
}
