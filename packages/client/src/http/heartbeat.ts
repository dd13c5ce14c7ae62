import { setTimeout as sleep } from 'node:timers/promises';
import { withDeadline } from '../transport/deadline';
import { HEARTBEAT } from '../transport/rotation';
import type { Answer } from './answer';
import { failureCodeOf } from './failure';
import type { Request } from './request';

/** No agent has this route. Its 404 needs neither a token nor the servers, and stays out of the audit log. */
const PATH = '/v1/heartbeat';
/** An agent sends this header while the client's address is far from its limit of connections. */
const ROOM_HEADER = 'x-tribune-keep-connection';

/**
 * A blocking query cannot tell a silent agent from a state that does not change. While queries wait at an agent, one small request
 * for all of them finds that out, as gRPC's keepalive does. It keeps its connection only where the agent has room for it, because
 * a machine's watchers would otherwise need twice as many.
 */
export class Heartbeat {
  private readonly waiting = new Set<(reason: unknown) => void>();
  private isRunning = false;
  private hasRoom = false;

  /** @param send resolves if the agent sends any response */
  constructor(private readonly send: (path: string, request: Request, signal: AbortSignal) => Promise<Answer>) {}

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
      await withDeadline(HEARTBEAT.timeoutMs, undefined, (signal) => this.probe(signal)).catch((error: unknown) => {
        // An agent that is at its limit can reset a new connection, although it serves those that it has.
        const mayBeFull = !this.hasRoom && failureCodeOf(error) === 'INTERRUPTED';
        if (!mayBeFull) for (const reject of this.waiting) reject(error);
      });
    }
    this.isRunning = false;
  }

  private async probe(signal: AbortSignal): Promise<void> {
    const { headers } = await this.send(PATH, { closesConnection: !this.hasRoom }, signal);
    this.hasRoom = headers.has(ROOM_HEADER);
  }
}
