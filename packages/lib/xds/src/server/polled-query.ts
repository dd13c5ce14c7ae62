import { isDeepStrictEqual } from 'node:util';
import { sleep, type Clock } from '@tribune/platform';
import type { CheckServiceNode } from '@tribune/model';
import { INSTANCE_IDS } from '@tribune/protocol';

const PAUSE_MS = 10_000;

/**
 * What a prepared query finds. It is executed again and again, since nobody can wait for a change: its result also depends on other
 * datacenters and on network distances.
 */
export class PolledQuery {
  private found: readonly CheckServiceNode[] | undefined;
  private readonly aborter = new AbortController();

  /** @param changed called when the result is another one */
  constructor(
    private readonly execute: () => Promise<readonly CheckServiceNode[]>,
    private readonly clock: Clock,
    private readonly changed: () => void,
  ) {
    void this.poll();
  }

  /** Undefined before the first result. The last one stays valid while the query fails. */
  current(): readonly CheckServiceNode[] | undefined {
    return this.found;
  }

  stop(): void {
    this.aborter.abort();
  }

  private async poll(): Promise<void> {
    const { signal } = this.aborter;
    while (!signal.aborted) {
      const found = await this.execute().catch(() => undefined);
      if (found && !signal.aborted) this.note([...found].sort(byId));
      await sleep(this.clock, PAUSE_MS, signal);
    }
  }

  private note(found: readonly CheckServiceNode[]): void {
    if (isDeepStrictEqual(found, this.found)) return;
    this.found = found;
    this.changed();
  }
}

/** Their order is random, and means nothing to Envoy. */
const byId = (a: CheckServiceNode, b: CheckServiceNode): number =>
  INSTANCE_IDS.idOf(a) < INSTANCE_IDS.idOf(b) ? -1 : 1;
