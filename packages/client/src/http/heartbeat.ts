import { setTimeout as sleep } from 'node:timers/promises';
import { withDeadline } from '../transport/deadline';
import { HEARTBEAT } from '../transport/rotation';
import type { Answer } from './answer';
import type { Request } from './request';

/** No agent has this route. Its 404 needs neither a token nor the servers, and stays out of the audit log. */
const PATH = '/v1/heartbeat';
/** An agent sends this header while the client's address uses at most half of its limit of connections. Consul never sends it. */
const ROOM_HEADER = 'x-tribune-keep-connection';
/** An agent without room is asked only this often whether it has room by now. */
const RECHECK_MS = 60_000;
/** If an agent falls silent before its first heartbeat, this many queries are assumed to fit into another one. */
const FEW_QUERIES = 20;

/**
 * A blocking query cannot tell a silent agent from a state that does not change. While queries wait at an agent, one small request
 * for all of them finds that out, as gRPC's keepalive does.
 *
 * Queries move only between agents that have room, because two halves fit into one limit. Elsewhere, they could take the connections
 * that renewals need, and Consul would also count the abandoned ones until their wait ends.
 */
export class Heartbeat {
  private readonly waiting = new Set<(reason: unknown) => void>();
  private isRunning = false;
  /** It is undefined until the agent has responded. */
  private hasRoom: boolean | undefined;

  /**
   * @param send resolves if the agent sends any response
   * @param successor returns the heartbeat of the agent that would get the queries, which is this one if there is no other
   */
  constructor(
    private readonly send: (path: string, request: Request, signal: AbortSignal) => Promise<Answer>,
    private readonly successor: () => Heartbeat,
  ) {}

  /** Rejects with the error of a probe if the query should be repeated elsewhere. */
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
      await sleep(this.hasRoom === false ? RECHECK_MS : HEARTBEAT.intervalMs, undefined, { ref: false });
      if (this.waiting.size === 0) break;
      await this.probe().catch(async (error: unknown) => {
        if (await this.shouldLeave()) for (const reject of this.waiting) reject(error);
      });
    }
    this.isRunning = false;
  }

  /** Resolves with whether the agent has room. Only then does the request keep its connection. */
  private async probe(): Promise<boolean> {
    const request = { closesConnection: !this.hasRoom };
    const answer = await withDeadline(HEARTBEAT.timeoutMs, undefined, (signal) => this.send(PATH, request, signal));
    return (this.hasRoom = answer.headers.has(ROOM_HEADER));
  }

  private async shouldLeave(): Promise<boolean> {
    const [successor, hadRoom] = [this.successor(), this.hasRoom === true];
    if (successor === this) return hadRoom;
    const wouldFit = this.hasRoom ?? this.waiting.size <= FEW_QUERIES;
    // A successor that fails, too, passes the queries on to the next agent.
    return wouldFit && successor.probe().catch(() => hadRoom);
  }
}
