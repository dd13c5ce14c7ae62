import { setTimeout as sleep } from 'node:timers/promises';
import { withDeadline } from '../transport/deadline';
import { HEARTBEAT } from '../transport/rotation';

/**
 * A blocking query cannot tell a silent agent from a state that does not change. While queries wait at an agent, one small request
 * for all of them finds that out, as gRPC's keepalive does.
 */
export class Heartbeat {
  private readonly waiting = new Set<(reason: unknown) => void>();
  private isRunning = false;

  /** @param probe resolves if the agent sends any response */
  constructor(private readonly probe: (signal: AbortSignal) => Promise<unknown>) {}

  /** Rejects with the error of a probe that fails before the query has ended. */
  guard<T>(query: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      this.waiting.add(reject);
      void query.then(resolve, reject).finally(() => this.waiting.delete(reject));
      if (!this.isRunning) void this.run();
    });
  }

  private async run(): Promise<void> {
    this.isRunning = true;
    for (;;) {
      await sleep(HEARTBEAT.intervalMs, undefined, { ref: false });
      if (this.waiting.size === 0) break;
      await withDeadline(HEARTBEAT.timeoutMs, undefined, this.probe).catch((error: unknown) => {
        for (const reject of this.waiting) reject(error);
      });
    }
    this.isRunning = false;
  }
}
