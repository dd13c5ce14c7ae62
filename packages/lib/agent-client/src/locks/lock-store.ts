import { parseWholeJson as parseJson } from '@tribune/http-api/exact-json';
import { sleep, type Clock } from '@tribune/platform';
import { HttpFailure, isUnanswered } from '../failure';
import type { ParametersOf } from '@tribune/http-api';
import { addressOf } from '@tribune/http-api/address';
import type { HttpClient } from '../http-client';
import { longPoll, RESPONSE_MS } from '../time-limits';
import type { KvPair } from '../kv-pair';
import { MONITOR_RETRY_MS, WAIT_MS } from './lock-timing';

export interface Snapshot {
  readonly pairs: readonly KvPair[];
  readonly index: string;
}

interface ReadOptions {
  readonly recurse?: boolean;
  readonly consistent?: boolean;
  readonly index?: string;
  readonly waitMs?: number;
  readonly signal: AbortSignal;
}

type Conditions = Pick<ParametersOf<'PUT /v1/kv/{key}'>, 'acquire' | 'release' | 'cas' | 'flags'>;

/** KV requests of locks and semaphores. */
export class LockStore {
  constructor(
    private readonly client: HttpClient,
    readonly clock: Clock,
  ) {}

  async read(key: string, { recurse, consistent, index, waitMs, signal }: ReadOptions): Promise<Snapshot> {
    const { wait, silenceMsMax } = longPoll(Math.min(waitMs ?? WAIT_MS, WAIT_MS));
    const asked = addressOf('GET /v1/kv/{key}', {
      key,
      recurse: recurse ? true : undefined,
      consistent: consistent ? true : undefined,
      index,
      wait: index === undefined ? undefined : wait,
    });
    const { status, headers, body } = await this.client.request({ ...asked, signal, silenceMsMax, accepts: [404] });
    const pairs = status === 404 ? [] : (parseJson(body.toString()) as readonly KvPair[]);
    return { pairs, index: String(headers['x-consul-index'] ?? '0') };
  }

  put(key: string, conditions: Conditions, body = ''): Promise<boolean> {
    return this.client.ask('PUT /v1/kv/{key}', { key, ...conditions }, { body, silenceMsMax: RESPONSE_MS });
  }

  delete(key: string, conditions: Pick<Conditions, 'cas'> = {}): Promise<boolean> {
    return this.client.ask('DELETE /v1/kv/{key}', { key, ...conditions }, { silenceMsMax: RESPONSE_MS });
  }

  /**
   * Resolves when `isHeld` is false for the key, or after `retries` failed reads in a row: the lock must then be
   * considered lost. Unless retries are disabled, reads without a response do not count: the agent may be restarting, and the
   * renewals of the session decide how long that may take.
   */
  async untilLost(
    key: string,
    isHeld: (pairs: readonly KvPair[]) => boolean,
    { recurse, retries, signal }: { readonly recurse: boolean; readonly retries: number; readonly signal: AbortSignal },
  ): Promise<void> {
    let index: string | undefined;
    let left = retries;
    while (!signal.aborted) {
      try {
        const seen = await this.read(key, { recurse, consistent: true, index, signal });
        if (!isHeld(seen.pairs)) return;
        index = seen.index;
        left = retries;
      } catch (error) {
        const mayPass = error instanceof HttpFailure && error.isTransient;
        if (!mayPass || retries === 0) return;
        if (!isUnanswered(error) && left-- <= 0) return;
        index = undefined;
        await sleep(this.clock, MONITOR_RETRY_MS, signal);
      }
    }
  }
}
