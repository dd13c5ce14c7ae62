import type { JsonValue as Json } from '@tribune/http-api/exact-json';
import { sleep } from '@tribune/platform';
import { isUnanswered } from '../failure';
import type { HttpClient } from '../http-client';
import { RenewedSession } from '../session';
import type { LockStore, Snapshot } from './lock-store';
import { lockTiming, MONITOR_RETRY_MS, WAIT_MS, type LockTiming } from './lock-timing';

/** A lock or a semaphore. */
export interface DistributedLock {
  /** The first line of `-verbose`. */
  readonly setup: string;
  /** False after the timeout or an abort. Throws when the lock can never be acquired. */
  acquire(signal: AbortSignal): Promise<boolean>;
  /** Resolves when the lock is lost, when it could be lost unnoticed after the grace period, or when `signal` aborts. */
  untilLost(signal: AbortSignal): Promise<void>;
  release(): Promise<void>;
  /** Deletes the lock's keys, unless others use them. */
  cleanUp(): Promise<'removed' | 'inUse'>;
}

export interface LockOptions {
  readonly name: string;
  /** Without trailing slash. */
  readonly prefix: string;
  /** The key of the lock itself. @default `<prefix>/.lock` */
  readonly key?: string;
  /** Undefined: no limit. */
  readonly timeoutMs: number | undefined;
  readonly monitorRetries: number;
}

/** Duration of the next blocking read; undefined after the timeout. The first read always takes place. */
function nextWaitMs(timeoutMs: number | undefined, passedMs: number, isFirst: boolean): number | undefined {
  if (timeoutMs === undefined) return WAIT_MS;
  if (isFirst) return timeoutMs;
  return passedMs >= timeoutMs ? undefined : timeoutMs - passedMs;
}

/** Result of one attempt. `wait`: wait until the keys change. `again`: try again at once. */
export type Attempt = 'held' | 'wait' | 'again';

/** Common part of locks and semaphores: creates a session and tries until the lock is held or the time is over. */
export abstract class BaseLock implements DistributedLock {
  abstract readonly setup: string;
  protected session: RenewedSession | undefined;
  private readonly timing: LockTiming;

  constructor(
    private readonly client: HttpClient,
    protected readonly store: LockStore,
    protected readonly options: LockOptions,
    /** The members of the session that differ between locks and semaphores. */
    private readonly sessionEntry: Readonly<Record<string, Json>>,
  ) {
    this.timing = lockTiming(options.monitorRetries);
  }

  abstract cleanUp(): Promise<'removed' | 'inUse'>;
  /** Resolves when the keys show that the lock is lost, or cannot be read. */
  protected abstract monitor(session: string, signal: AbortSignal): Promise<void>;
  protected abstract giveUp(session: string): Promise<void>;
  /** Called once, before the first attempt. */
  protected abstract prepare(session: string): Promise<void>;
  /** Reads the lock's keys; with an index it blocks for up to `waitMs`. */
  protected abstract read(index: string | undefined, waitMs: number, signal: AbortSignal): Promise<Snapshot>;
  protected abstract attempt(session: string, seen: Snapshot, waitMs: number, signal: AbortSignal): Promise<Attempt>;

  async acquire(signal: AbortSignal): Promise<boolean> {
    const { timing } = this;
    const entry = { ...this.sessionEntry, Name: this.options.name, LockDelay: `${timing.ttlMs / 1000}s` };
    this.session = await RenewedSession.create(this.client, this.store.clock, entry, timing).catch((error: Error) => {
      throw new Error(`failed to create session: ${error.message}`);
    });
    let isHeld = false;
    try {
      await this.prepare(this.session.id);
      if (!(await this.tryUntilHeld(this.session.id, signal))) return false;
      // Renewals may have failed during the wait, and the work would have to stop at once.
      if (this.session.unconfirmedMs > timing.toleranceMs / 2) await this.session.renew(signal);
      isHeld = true;
    } finally {
      if (!isHeld) await this.session.end();
    }
    return isHeld;
  }

  async untilLost(signal: AbortSignal): Promise<void> {
    const { session } = this;
    if (!session) return;
    const lost = new AbortController();
    const either = AbortSignal.any([signal, lost.signal]);
    await Promise.race([this.monitor(session.id, either), session.untilUnconfirmed(this.timing.toleranceMs, either)]);
    lost.abort();
  }

  async release(): Promise<void> {
    const { session } = this;
    if (!session) return;
    session.abandon();
    await this.giveUp(session.id);
    await session.end();
  }

  /** Undefined after an abort. */
  protected async tryRead(
    index: string | undefined,
    waitMs: number,
    signal: AbortSignal,
  ): Promise<Snapshot | undefined> {
    try {
      return await this.read(index, waitMs, signal);
    } catch (error) {
      if (signal.aborted) return undefined;
      throw error;
    }
  }

  /** The wait for a lock outlasts a restart of the agent, as long as the session does. */
  private async awaitAgent(error: Error, signal: AbortSignal): Promise<'again'> {
    if (!isUnanswered(error.cause) || this.session!.unconfirmedMs > this.timing.ttlMs) throw error;
    await sleep(this.store.clock, MONITOR_RETRY_MS, signal);
    return 'again';
  }

  private async tryUntilHeld(session: string, signal: AbortSignal): Promise<boolean> {
    const { clock } = this.store;
    const startMs = clock.monotonicMs();
    let index: string | undefined;
    for (let attempt = 0; !signal.aborted; attempt++) {
      const waitMs = nextWaitMs(this.options.timeoutMs, clock.monotonicMs() - startMs, attempt === 0);
      if (waitMs === undefined) return false;
      const seen = await this.tryRead(index, waitMs, signal).catch((error: Error) => this.awaitAgent(error, signal));
      if (seen === 'again') continue;
      if (seen === undefined) return false;
      const outcome = await this.attempt(session, seen, waitMs, signal);
      if (outcome === 'held') return true;
      index = outcome === 'wait' ? seen.index : undefined;
    }
    return false;
  }
}
