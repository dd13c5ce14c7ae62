import { sleep, type Clock } from '@tribune/platform';

/** Holds the response to a change until the catalog has it, so that the caller's next read finds it, as in Consul. */
export class SyncWait {
  /** A sync has outlasted the limit and still runs, so the servers are probably away. */
  private isOverdue = false;

  constructor(
    private readonly limitMs: number,
    private readonly clock: Clock,
    private readonly syncChanges: () => Promise<void> | undefined,
  ) {}

  /** Begins the sync of a change while that is still being stored, instead of waiting for the syncer's timer. */
  begin(): void {
    if (this.limitMs > 0) setImmediate(() => void this.syncChanges());
  }

  async pass(): Promise<void> {
    const synced = this.limitMs === 0 || this.isOverdue ? undefined : this.syncChanges();
    if (!synced) return;
    const ended = new AbortController();
    void synced.then(() => {
      this.isOverdue = false;
      ended.abort();
    });
    await sleep(this.clock, this.limitMs, ended.signal);
    if (!ended.signal.aborted) this.isOverdue = true;
  }
}
