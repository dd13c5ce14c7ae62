import { setTimeout as pause } from 'node:timers/promises';
import { RENEW_MS } from '../plan';

export interface SessionCalls {
  /** Returns the id, or undefined after a failure. */
  create(): Promise<string | undefined>;
  renew(id: string): Promise<'renewed' | 'unknown' | 'failed'>;
}

const RETRY_MS = 1_000;

/** Keeps a session as Consul's lock does: it renews it after half of its TTL, and every second after a failure. */
export class HeldSession {
  id: string | undefined;
  losses = 0;

  async keep(calls: SessionCalls): Promise<never> {
    for (;;) {
      this.id ??= await calls.create();
      const outcome = this.id === undefined ? 'failed' : await calls.renew(this.id);
      if (outcome === 'unknown') {
        this.losses++;
        this.id = undefined;
      }
      await pause(outcome === 'renewed' ? RENEW_MS : RETRY_MS);
    }
  }
}
