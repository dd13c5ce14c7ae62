import type { Clock } from '@tribune/platform';

export type Fetch<T> =
  | { readonly kind: 'known'; readonly value: T }
  | { readonly kind: 'awaited'; readonly until: Promise<void> }
  /** Too many requests are pending. */
  | { readonly kind: 'refused' };

type Entry<T> = { readonly value: T; readonly untilMs: number } | { readonly pending: Promise<void> };

/** Caches data that is not in memory: concurrent queries share one request, and its result is kept for a short time. */
export class Fetched<T> {
  private readonly entries = new Map<string, Entry<T>>();

  constructor(
    private readonly options: { readonly keepMs: number; readonly entriesMax: number },
    private readonly clock: Clock,
  ) {}

  /** `load` must not reject: a failure is a value, and is cached as well. */
  get(key: string, load: () => Promise<T>): Fetch<T> {
    const entry = this.entries.get(key);
    if (entry && 'pending' in entry) return { kind: 'awaited', until: entry.pending };
    if (entry && entry.untilMs > this.clock.monotonicMs()) return { kind: 'known', value: entry.value };
    if (entry) this.entries.delete(key);
    this.dropOld();
    if (this.entries.size >= this.options.entriesMax) return { kind: 'refused' };
    const pending = load().then((value) => {
      this.entries.delete(key);
      this.entries.set(key, { value, untilMs: this.clock.monotonicMs() + this.options.keepMs });
    });
    this.entries.set(key, { pending });
    return { kind: 'awaited', until: pending };
  }

  /** Discards a result. A pending request is still shared. */
  forget(key: string): void {
    const entry = this.entries.get(key);
    if (entry && 'value' in entry) this.entries.delete(key);
  }

  /** Results are in the order of their expiry. Only a full cache is searched beyond a pending request. */
  private dropOld(): void {
    const now = this.clock.monotonicMs();
    const isFull = this.entries.size >= this.options.entriesMax;
    for (const [key, entry] of this.entries) {
      if ('value' in entry && entry.untilMs <= now) this.entries.delete(key);
      else if ('value' in entry || !isFull) return;
    }
  }
}
