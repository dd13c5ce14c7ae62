import type { Grant } from '@tribune/acl';
import type { Clock } from '@tribune/platform';
import type { StoredName } from '@tribune/tenancy';
import type { Caller } from './caller';
import type { GrantedWaits } from './granted-waits';
import type { GrantedRead } from './read';
import { TokenGuard, type GuardedAccess } from './token-guard';

/** A handler's wait for something else than a cached query, such as the next certificate. */
export interface Wait<Result> extends GuardedAccess {
  /** @default `until` ends by itself */
  readonly timeoutMs?: number;
  /** Resolves with the awaited result, or with the latest one when `signal` aborts. */
  until(signal: AbortSignal, grant: Grant): Promise<Result>;
}

/** Every handler that waits or streams does so through the guards of its pipeline. */
export class Guards {
  constructor(
    private readonly waits: GrantedWaits,
    private readonly clock: Clock,
  ) {}

  /** Throws unless the caller has this access now. */
  admit(caller: Caller, access: GuardedAccess): Promise<TokenGuard> {
    return TokenGuard.admit(this.waits, caller, access);
  }

  /** Returns the guard of a read that has passed the stages. It ends with any change of the token's permissions. */
  of({ operation, grant, permit }: GrantedRead, keys?: readonly StoredName[]): TokenGuard {
    return new TokenGuard(this.waits, operation.caller, grant, { isFiltered: true, keys }, permit);
  }

  /** Throws as soon as the token loses its access. A filtered wait whose permissions change starts again, for the remaining time. */
  async wait<Result>(caller: Caller, disconnected: AbortSignal, wait: Wait<Result>): Promise<Result> {
    const late = new AbortController();
    const timer = wait.timeoutMs === undefined ? undefined : this.clock.setTimer(wait.timeoutMs, () => late.abort());
    try {
      for (;;) {
        const guard = await this.admit(caller, wait);
        const outcome = await attempt(guard, wait, [disconnected, late.signal]);
        if (outcome) return outcome.result;
        if (guard.refusal) throw guard.refusal;
      }
    } finally {
      timer?.cancel();
    }
  }
}

/** Returns undefined if the guard has ended. */
async function attempt<Result>(
  guard: TokenGuard,
  wait: Wait<Result>,
  signals: readonly AbortSignal[],
): Promise<{ readonly result: Result } | undefined> {
  const over = new AbortController();
  guard.watch(() => over.abort());
  try {
    const result = await wait.until(AbortSignal.any([...signals, over.signal]), guard.grant);
    return (await guard.recheck()) ? { result } : undefined;
  } catch (error) {
    if (guard.hasEnded) return undefined;
    throw error;
  } finally {
    guard.release();
    over.abort();
  }
}
