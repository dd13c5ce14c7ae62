import { type HttpClient } from '@tribune/testkit';
import type { Door } from './kv-client';
import { SteadyRequests } from './steady-requests';

/** Writes new keys at a constant rate, each sent once, and records which were acknowledged. */
export class SteadyWriter extends SteadyRequests {
  readonly acknowledged: string[] = [];
  /** Time and duration of each acknowledged write, ms. */
  readonly moments: number[] = [];
  readonly latencies: number[] = [];

  constructor(
    agents: readonly Door[],
    private readonly prefix: string,
    mayAsk?: (agent: number) => boolean,
  ) {
    super(agents, mayAsk);
  }

  /** Longest time without an acknowledged write since `since`. */
  longestPauseMs(since: number): number {
    const moments = [since, ...this.moments.filter((at) => at >= since)];
    return Math.max(0, ...moments.slice(1).map((at, i) => at - moments[i]!));
  }

  /** Number of acknowledged writes. A later call of {@link latenciesSince} starts from here. */
  get mark(): number {
    return this.latencies.length;
  }

  latenciesSince(mark: number): readonly number[] {
    return this.latencies.slice(mark);
  }

  protected async request(http: HttpClient, number: number): Promise<void> {
    const key = `${this.prefix}${number}`;
    const askedMs = performance.now();
    const answer = await http.send('PUT', `/v1/kv/${key}`, key).catch((error: Error) => error);
    if ('status' in answer && answer.status === 200 && answer.text.trim() === 'true') {
      this.acknowledged.push(key);
      this.moments.push(performance.now());
      this.latencies.push(performance.now() - askedMs);
    } else {
      this.failures.push('status' in answer ? `${answer.status} ${answer.text}` : answer.message);
    }
  }
}

/** By nearest rank. */
export function quantile(values: readonly number[], share: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))]!;
}
