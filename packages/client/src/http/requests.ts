import type { ApiPath } from '../api/types';
import { TribuneError } from '../errors';
import type { Settings } from '../settings';
import { Answer } from './answer';
import { Backoff } from './backoff';
import { withDeadline } from './deadline';
import { canRepeat, disconnection, refusal } from './failure';
import { queryOf, type Request, SUPERSEDED } from './request';
import { Slots } from './slots';

const LONGEST_PAUSE_MS = 1_000;
/**
 * At the same time, without renewals and requests that wait for a change. More would not be faster, and agents refuse more than
 * 200 connections from one machine.
 */
const REQUESTS_MAX = 64;

/** Requests to one of several addresses. The one that answered last is asked first. */
export class Transport {
  private current = 0;
  private readonly slots = new Slots(REQUESTS_MAX);

  constructor(readonly settings: Settings) {}

  /** Repeats the request at all addresses while that does no harm and there is time. */
  async send(path: ApiPath, request: Request = {}): Promise<Answer> {
    const { addresses, timeoutMs } = this.settings;
    const { method = 'GET', signal, isRepeatable = method === 'GET' } = request;
    const endMs = performance.now() + timeoutMs + longestWaitMs(request);
    const backoff = new Backoff(LONGEST_PAUSE_MS);
    for (let count = 1; ; count++) {
      try {
        return await this.attempt(path, request);
      } catch (error) {
        signal?.throwIfAborted();
        if (performance.now() >= endMs || !canRepeat(error as TribuneError, isRepeatable)) throw error;
      }
      if (count % addresses.length === 0) await backoff.pause(signal);
    }
  }

  /** One request to one address. If that fails, the next request goes to another. */
  async attempt(path: ApiPath, request: Request): Promise<Answer> {
    if (request.waitMs || request.isUrgent) return this.ask(path, request);
    await this.enter(request.signal);
    try {
      return await this.ask(path, request);
    } finally {
      this.slots.leave();
    }
  }

  private async enter(outer: AbortSignal | undefined): Promise<void> {
    try {
      await withDeadline(this.settings.timeoutMs, outer, (signal) => this.slots.enter(signal));
    } catch {
      outer?.throwIfAborted();
      throw new TribuneError('BUSY', `The request was not sent: ${REQUESTS_MAX} others are in progress`);
    }
  }

  private async ask(path: ApiPath, request: Request): Promise<Answer> {
    const tried = this.current;
    try {
      return await this.exchange(this.settings.addresses[tried]!, path, request);
    } catch (error) {
      const { status = 0 } = error as TribuneError;
      const isFault = error !== SUPERSEDED && (status === 0 || status >= 500);
      // Other requests may have found out before.
      if (isFault && tried === this.current) this.current = (tried + 1) % this.settings.addresses.length;
      throw error;
    }
  }

  private async exchange(address: string, path: ApiPath, request: Request): Promise<Answer> {
    const { addresses, datacenter: dc, namespace: ns, partition, token, timeoutMs } = this.settings;
    const fetch = (request.needsNewConnection && this.settings.fetchOnNewConnection) || this.settings.fetch;
    const { method = 'GET', query, waitMs, body, signal: outer, accepts = [] } = request;
    const url = `${address}${path}${queryOf({ dc, ns, partition, ...query, wait: waitMs && `${waitMs}ms` })}`;
    const headers: Record<string, string> = token ? { 'X-Consul-Token': token } : {};
    // An address that does not answer leaves time for the others.
    const limitMs = timeoutMs / addresses.length + longestWaitMs(request);
    const answer = await withDeadline(limitMs, outer, async (signal) => {
      const response = await fetch(url, { method, headers, body, signal, redirect: 'manual' });
      return new Answer(response.status, response.headers, new Uint8Array(await response.arrayBuffer()));
    }).catch((error: unknown) => {
      outer?.throwIfAborted();
      throw disconnection(address, error);
    });
    if (answer.status < 300 || accepts.includes(answer.status)) return answer;
    throw refusal(answer);
  }
}

/** Servers add up to a sixteenth, so that not all clients return at once. */
const longestWaitMs = ({ waitMs = 0 }: Request): number => (waitMs * 17) / 16;
