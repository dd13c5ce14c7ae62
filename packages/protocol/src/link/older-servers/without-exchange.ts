import { systemClock } from '@tribune/platform';
import { isUnimplemented } from '../method';

/** The server is asked again after this time, because it may have been upgraded. */
const RECHECK_MS = 30_000;

/** Remembers a server that lacks `Tunnel.Exchange`. */
export class WithoutExchange {
  private address: string | undefined;
  private untilMs = -Infinity;

  includes(address: string | undefined): boolean {
    return address === this.address && systemClock.monotonicMs() < this.untilMs;
  }

  /** Throws the error again unless it comes from such a server. */
  note(address: string, error: unknown): undefined {
    if (!isUnimplemented(error)) throw error;
    this.address = address;
    this.untilMs = systemClock.monotonicMs() + RECHECK_MS;
  }
}
