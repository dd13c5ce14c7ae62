import { BoundedMap } from '@tribune/platform';

/** Handshakes that end within this time of each other count as one attempt. */
const BURST_MS = 1_000;
/** An agent that refuses a server tries again sooner than this. */
const PAUSE_MS_MAX = 30_000;
const ATTEMPTS_MIN = 3;
const CLIENTS_MAX = 256;

/**
 * Tells clients that refuse this side's certificate from those that have given up waiting. Both close the connection without a
 * word. But after a stall all such connections are found at once and the next one works, whereas a refusal repeats.
 */
export class Abandonments {
  private readonly clients = new BoundedMap<string, { readonly attempts: number; readonly lastMs: number }>({
    sizeMax: CLIENTS_MAX,
  });

  /** Counts a handshake that the client has ended, and returns whether it keeps doing so. */
  repeats(client: string, nowMs: number): boolean {
    const { attempts = 0, lastMs = -Infinity } = this.clients.get(client) ?? {};
    if (nowMs - lastMs < BURST_MS) return attempts >= ATTEMPTS_MIN;
    const counted = nowMs - lastMs > PAUSE_MS_MAX ? 1 : attempts + 1;
    this.clients.set(client, { attempts: counted, lastMs: nowMs });
    return counted >= ATTEMPTS_MIN;
  }
}
