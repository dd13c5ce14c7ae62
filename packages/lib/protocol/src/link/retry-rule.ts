/**
 * The one rule by which a request is retried. It looks for a server until its hold time has passed, and longer while a server has
 * not been tried. Once a server may have received it, only a request that changes nothing is sent again.
 */

/**
 * How an attempt has failed.
 *
 * - `unreached`: the server does not work, and has executed nothing.
 * - `declined`: the server works, but only another one may be able to serve this request.
 * - `lost`: the server does not work, and may have executed the request.
 * - `refused`: the server's error is the response.
 */
export type Failure = 'unreached' | 'declined' | 'lost' | 'refused';

/** A repeatable request is sent to at most this many servers that then lose it. */
export const SENDS_MAX = 3;
/** Servers that have not been tried get at least this long, whatever the hold time. */
const UNTRIED_MS = 7_000;

/** Returns the average pause after this many failed attempts. */
export const backoffMs = (failures: number): number => Math.min(400, 25 * 2 ** failures);

export class Attempts {
  private readonly tried = new Set<string | undefined>();
  private failures = 0;
  private losses = 0;

  constructor(private readonly holdMs: number) {}

  untried(servers: readonly string[]): readonly string[] {
    return servers.filter((address) => !this.tried.has(address));
  }

  /** Returns the average pause before the next attempt, or undefined if the request fails. */
  pauseAfter(
    failure: Failure,
    address: string | undefined,
    servers: readonly string[],
    elapsedMs: number,
  ): number | undefined {
    this.tried.add(address);
    if (failure === 'refused') return undefined;
    if (failure === 'lost') return ++this.losses < SENDS_MAX ? 0 : undefined;
    const limitMs = this.untried(servers).length > 0 ? Math.max(2 * this.holdMs, UNTRIED_MS) : this.holdMs;
    return elapsedMs < limitMs ? backoffMs(this.failures++) : undefined;
  }
}
