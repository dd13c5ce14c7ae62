import type { Entry, Value } from '../kv/entry';
import { KeyValues } from '../kv/key-values';
import { Backoff } from '../transport/backoff';
import { retried } from '../transport/retry';
import type { Transport } from '../transport/transport';
import { type Claim, tryAll } from './claim';
import { untilTakenAway } from './holding';
import { Session } from './session';

export interface LockOptions {
  /** Ends the wait for the lock: the promise is rejected. `AbortSignal.timeout()` limits it. */
  readonly signal?: AbortSignal;
  /** Stored while the lock is held, for example who holds it. */
  readonly value?: Value;
  /** If this process dies, others get the lock after this time or later. 10 s to 24 h; default: 15 s. */
  readonly ttlMs?: number;
}

const TTL_MS = 15_000;
/** After a holder was lost, servers refuse a lock for some seconds. Nothing tells when these are over. */
const LONGEST_PAUSE_MS = 1_000;

/** A lock, or a place of a semaphore, that this process holds. */
export class Lock {
  /** Aborted when somebody else may get the lock soon. Then stop the work for which it is needed. */
  readonly lost: AbortSignal;
  private readonly loss = new AbortController();
  private readonly releasing = new AbortController();

  private constructor(
    private readonly transport: Transport,
    private readonly claim: Claim,
    private readonly session: Session,
    /** Larger than that of every earlier holder, so that a store can refuse what a former holder still writes. */
    readonly fencingToken: number,
  ) {
    this.lost = AbortSignal.any([session.lost, this.loss.signal]);
    void this.observe();
  }

  /** Resolves when this process holds the lock. */
  static async acquire(transport: Transport, claim: Claim, options: LockOptions): Promise<Lock> {
    const { signal, ttlMs = TTL_MS } = options;
    const session = await Session.create(transport, { name: claim.prefix, behavior: claim.behavior, ttlMs }, signal);
    const waiting = signal ? AbortSignal.any([signal, session.lost]) : session.lost;
    try {
      return new Lock(transport, claim, session, await take(new KeyValues(transport), claim, session.id, waiting));
    } catch (error) {
      await session.end().catch(() => undefined);
      throw error;
    }
  }

  /** Lets others have the lock at once. */
  async release(): Promise<void> {
    this.releasing.abort();
    const operations = this.claim.releasing(this.session.id);
    // A late copy does nothing, because the session is not used again. If all fail, its end frees the lock after the lock delay.
    const { settings, kv } = this.transport;
    if (operations.length > 0)
      await retried(settings, () => kv.transact(operations), { isRepeatable: true }).catch(settings.onWarning);
    await this.session.end();
  }

  private async observe(): Promise<void> {
    const { claim, session, releasing } = this;
    const kv = new KeyValues(this.transport);
    const reason = await untilTakenAway(kv, claim, session.id, releasing.signal).catch((error: unknown) => error);
    if (reason) this.loss.abort(reason);
  }
}

/** Resolves with the fencing token. An attempt whose response was lost may have succeeded, which the entries then show. */
async function take(kv: KeyValues, claim: Claim, session: string, signal: AbortSignal): Promise<number> {
  for (const backoff = new Backoff(LONGEST_PAUSE_MS); ; await backoff.pause(signal)) {
    const entries = await untilAvailable(kv, claim, session, signal, () => backoff.reset());
    const token = claim.fencingTokenOf(session, entries) ?? (await tryAll(kv, claim.taking(session, entries), signal));
    if (token !== undefined) return token;
  }
}

/** Resolves with the entries when the claim is free, or belongs to the session. */
async function untilAvailable(
  kv: KeyValues,
  claim: Claim,
  session: string,
  signal: AbortSignal,
  onWait: () => void,
): Promise<readonly Entry[]> {
  for await (const entries of kv.watch(claim.prefix, { signal })) {
    if (claim.isFree(entries) || claim.fencingTokenOf(session, entries) !== undefined) return entries;
    onWait();
  }
  throw signal.reason;
}
