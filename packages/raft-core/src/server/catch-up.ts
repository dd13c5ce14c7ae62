import { sleep, type Clock, type Readiness } from '@tribune/platform';
import type { View } from '@tribune/state-store';
import type { AwaitedServers } from './awaited-servers';
import type { ReadFence } from './read-fence';

const RETRY_MS = 100;
/** Servers that start together have this long to find each other, before a missing leader is worth a warning. */
const QUIET_MS = 30_000;

/**
 * A server is ready when it has caught up with the leader once since its start, so that a rolling restart can continue with the next
 * server. It stays ready without a leader, because it still answers stale reads.
 */
export class CatchUp {
  private state: Readiness | undefined;
  private readonly stopping = new AbortController();

  constructor(
    private readonly fence: ReadFence,
    private readonly view: View,
    private readonly clock: Clock,
    private readonly awaited: AwaitedServers,
  ) {}

  readiness(): Readiness {
    return this.state ?? { ready: false, reason: this.awaited.reason() };
  }

  get isReady(): boolean {
    return this.state?.ready ?? false;
  }

  start(): void {
    void this.run();
  }

  stop(): void {
    this.stopping.abort();
  }

  private async run(): Promise<void> {
    const { signal } = this.stopping;
    const quietUntilMs = this.clock.monotonicMs() + QUIET_MS;
    while (!signal.aborted) {
      const fence = await this.fence.get();
      if (fence.kind === 'confirmed') {
        this.state = { ready: false, reason: 'this server is catching up with the leader' };
        await this.view.atLeast(fence.revision);
        this.state = { ready: true };
        return this.awaited.leaderFound();
      }
      if (signal.aborted) return;
      if (this.clock.monotonicMs() >= quietUntilMs) this.awaited.log();
      await sleep(this.clock, RETRY_MS, signal);
    }
  }
}
