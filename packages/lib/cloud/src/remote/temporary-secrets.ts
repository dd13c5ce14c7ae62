import { BoundedMap } from '@tribune/platform/bounded-map';
import { systemClock } from '@tribune/platform/clock';

export interface Temporary<T> {
  readonly value: T;
  /** The wall time at which it expires. A secret without one (NaN) is not kept. */
  readonly expiresMs: number;
}

/** A secret is renewed this long before it expires, so that an upload can end with it. */
const MARGIN_MS = 300_000;
const SECRETS_MAX = 32;

/** Keeps credentials that a service has issued until shortly before they expire. */
export class TemporarySecrets<T> {
  private readonly kept = new BoundedMap<string, Temporary<T>>({ sizeMax: SECRETS_MAX });

  /** @param source everything that decides which secret `issue` returns */
  async get(source: readonly unknown[], issue: () => Promise<Temporary<T>>): Promise<T> {
    const key = JSON.stringify(source);
    const kept = this.kept.get(key);
    if (kept && systemClock.wallMs() < kept.expiresMs - MARGIN_MS) return kept.value;
    try {
      const issued = await issue();
      this.kept.set(key, issued);
      return issued.value;
    } catch (error) {
      if (kept && systemClock.wallMs() < kept.expiresMs) return kept.value;
      throw error;
    }
  }
}
