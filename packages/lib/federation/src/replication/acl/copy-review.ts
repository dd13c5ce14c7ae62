import { ACL_KINDS } from '@tribune/acl';
import { messageOf, sleep, timeLimit, type Clock, type Logger, type Random, type Startable } from '@tribune/platform';
import type { Fence } from '@tribune/replica';
import type { PrimaryReplication } from '../primary/primary-replication';
import { ReplicationPaused } from '../source/source';
import type { CopyComparison } from './copy-comparison';
import type { CopyTrust } from './copy-trust';
import { Failures } from './failures';

const PAUSE_MS_MAX = 1_000;
/** Refusals wait for a copy of the roles and policies for this long at most. */
const COPY_MS_MAX = 7_000;
/** A server that starts finds the primary within this time. */
const JOIN_MS = 15_000;

const PAUSED = 'replication is paused, so down_policy applies to the copies of ACL objects';
const UNCONFIRMED = 'the primary datacenter does not confirm the copies of ACL objects, so down_policy applies';
const OUTDATED = 'the tokens of outdated ACL objects are refused until replication works';
const LOCAL = 'local tokens with roles or policies are refused until replication works';

/**
 * Compares the ACL copies with the primary when replication has not confirmed them for half of their TTL. Every server of a secondary
 * runs it, so one that reaches the primary is enough. If none does, `down_policy` decides.
 */
export class CopyReview implements Startable {
  private stopping = new AbortController();
  private running: Promise<unknown> = Promise.resolve();
  private startedMs = 0;
  /** When the last review that reached the primary has ended. */
  private reachedMs = -Infinity;
  private failures: Failures | undefined;
  /** When the primary last failed to respond while local tokens were in doubt. */
  private missedMs = -Infinity;
  private lastWarning = '';
  /** Servers with different policies must not undo each other's decision again and again. */
  private hasTakenOver = false;
  private readonly logger: Logger;

  constructor(
    private readonly options: { readonly downPolicy: string },
    private readonly trust: CopyTrust,
    private readonly comparison: CopyComparison,
    private readonly replication: Pick<PrimaryReplication, 'copyRules' | 'serverToken'>,
    private readonly fence: Fence,
    private readonly clock: Clock,
    private readonly random: Random,
    logger: Logger,
  ) {
    this.logger = logger.child('replication');
  }

  async start(): Promise<void> {
    this.stopping = new AbortController();
    this.startedMs = this.clock.monotonicMs();
    this.running = Promise.all([this.repeat(() => this.review()), this.repeat(() => this.settleDoubt())]);
  }

  async stop(): Promise<void> {
    this.stopping.abort();
    await this.running;
  }

  private get isDue(): boolean {
    return this.trust.ageMs >= this.trust.ttlMs / 2;
  }

  /** A server that restarts beside a working replication has yet to find the primary, so its failures prove nothing. */
  private get isJoining(): boolean {
    const isNew = this.clock.monotonicMs() - this.startedMs < JOIN_MS;
    return isNew && this.reachedMs === -Infinity && this.trust.hasReplicatedRecently;
  }

  private async repeat(step: () => Promise<void>): Promise<void> {
    const { trust, clock, random, logger } = this;
    const { signal } = this.stopping;
    while (!signal.aborted) {
      await step().catch((error: unknown) => logger.debug('ACL copies not reviewed', { reason: messageOf(error) }));
      // The servers wake at different times, so the first one usually spares the others the work.
      await sleep(clock, Math.min(PAUSE_MS_MAX, trust.periodMs / 2) * (0.5 + random.next()), signal);
    }
  }

  private async review(): Promise<void> {
    if (!this.isDue) {
      this.failures = undefined;
      if (!this.trust.distrustsAny) this.lastWarning = '';
      return;
    }
    await this.fence.pass();
    if (!this.isDue) return;
    const startedMs = this.clock.wallMs();
    const found = await this.comparison
      .run(() => this.reviewLocalTokens())
      .catch((error: unknown) => this.applyDownPolicy(error));
    if (!found) return;
    this.reachedMs = this.clock.monotonicMs();
    this.failures = undefined;
    const isRepaired = found.outdated.length > 0 && (await this.copyRules());
    const outdated = found.outdated.filter(({ kind }) => !isRepaired || kind === ACL_KINDS.token);
    await this.replication.serverToken.follow();
    await this.trust.confirm(startedMs, { ...found, outdated });
    if (outdated.length > 0) this.warn(OUTDATED, { objects: outdated.length });
    else this.warnOfLocalTokens();
  }

  private async reviewLocalTokens(): Promise<void> {
    const deadlineMs = this.trust.deadlineMs(this.clock.monotonicMs() - this.reachedMs);
    await ((await this.copyRules()) ? this.trust.trustLocalTokens() : this.trust.doubtLocalTokens(deadlineMs));
  }

  /** While local tokens are in doubt, every server tries its own replication token. This waits for no review and no replication. */
  private async settleDoubt(): Promise<void> {
    const { trust, clock } = this;
    if (!trust.doubtsLocalTokens) return;
    await this.fence.pass();
    await this.comparison.reach().catch((error: unknown) => {
      this.missedMs = clock.monotonicMs();
      throw error;
    });
    if (await this.copyRules()) return trust.trustLocalTokens();
    // After an outage, the other servers get a chance first.
    if (clock.monotonicMs() - this.missedMs >= trust.periodMs) await trust.refuseOverdueLocalTokens();
    this.warnOfLocalTokens();
  }

  /** The replicating server may be down or hang, so this one tries its own replication token. */
  private async copyRules(): Promise<boolean> {
    const { signal, end } = timeLimit(this.stopping.signal, COPY_MS_MAX);
    try {
      await this.replication.copyRules(signal);
      return true;
    } catch (error) {
      this.stopping.signal.throwIfAborted();
      this.logger.debug('roles and policies not copied', { reason: messageOf(error) });
      return false;
    } finally {
      end();
    }
  }

  private warnOfLocalTokens(): void {
    if (this.trust.refusesLocalTokens) this.warn(LOCAL, { reason: 'the primary datacenter cannot confirm them' });
  }

  private async applyDownPolicy(error: unknown): Promise<undefined> {
    const { trust, clock } = this;
    const { downPolicy } = this.options;
    this.failures ??= new Failures(clock);
    if (!this.failures.proveOutage(error) || trust.ageMs < trust.ttlMs || this.isJoining) return;
    const isDenying = downPolicy === 'deny';
    // A server that has just started has yet to find the primary.
    if (isDenying || clock.monotonicMs() - this.startedMs >= trust.ttlMs)
      this.warn(error instanceof ReplicationPaused ? PAUSED : UNCONFIRMED, { downPolicy, reason: messageOf(error) });
    if (isDenying || !this.hasTakenOver) await trust.setExpired(isDenying);
    this.hasTakenOver = true;
  }

  private warn(message: string, fields: Parameters<Logger['warn']>[1]): void {
    if (message !== this.lastWarning) this.logger.warn(message, fields);
    this.lastWarning = message;
  }
}
