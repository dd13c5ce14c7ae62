import { setTimeout as sleep } from 'node:timers/promises';
import { withDeadline } from '../transport/deadline';
import { HEARTBEAT } from '../transport/rotation';
import type { Answer } from './answer';
import { failureCodeOf } from './failure';
import type { Request } from './request';

/** No agent has this route. Its 404 needs neither a token nor the servers, and stays out of the audit log. */
const PATH = '/v1/heartbeat';
/** An agent sends this header while the client's machine uses at most half of its limit of connections. Consul never sends it. */
const ROOM_HEADER = 'x-tribune-room';
/** An agent without room is asked only this often whether it has room by now. */
const RECHECK_MS = 60_000;

/** These are the connections of the client's machine at an agent. Both numbers are infinite if the agent has no limit. */
interface Room {
  readonly used: number;
  /** This many more would still leave half of the limit free. */
  readonly spare: number;
}

/**
 * A blocking query cannot tell a silent agent from a state that does not change. While queries wait at an agent, one small request
 * for all of them finds that out, as gRPC's keepalive does.
 *
 * The queries move only if the next agent has room for all connections of their machine, whose other processes move at the same time.
 * Otherwise they could take the connections that renewals need. Consul would also count the abandoned ones until their wait ends.
 */
export class Heartbeat {
  private readonly waiting = new Set<(reason: unknown) => void>();
  private isRunning = false;
  private room: Room | 'none' | 'unknown' = 'unknown';

  /**
   * @param send resolves if the agent sends any response
   * @param successors returns the heartbeats of the other agents, in the order in which the queries would try them
   */
  constructor(
    private readonly send: (path: string, request: Request, signal: AbortSignal) => Promise<Answer>,
    private readonly successors: () => readonly Heartbeat[],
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
      await sleep(this.room === 'none' ? RECHECK_MS : HEARTBEAT.intervalMs, undefined, { ref: false });
      if (this.waiting.size === 0) break;
      await this.probe().catch(async (error: unknown) => {
        if (await this.shouldLeave()) for (const reject of this.waiting) reject(error);
      });
    }
    this.isRunning = false;
  }

  /** Resolves with the number of spare connections. The request keeps its own only if the agent had room. */
  private async probe(): Promise<number> {
    const request = { closesConnection: typeof this.room === 'string' };
    const answer = await withDeadline(HEARTBEAT.timeoutMs, undefined, (signal) => this.send(PATH, request, signal));
    this.room = roomIn(answer);
    return this.room === 'none' ? 0 : this.room.spare;
  }

  private async shouldLeave(): Promise<boolean> {
    const [{ room }, successors] = [this, this.successors()];
    if (room === 'none') return false;
    // Another agent may have taken over the only address.
    if (successors.length === 0) return room !== 'unknown';
    const needed = Math.max(this.waiting.size, room === 'unknown' ? 1 : room.used);
    for (const successor of successors) {
      try {
        return needed <= (await successor.probe());
      } catch (error) {
        // The queries pass an agent that is down, but would wait at a silent one whose room is unknown.
        if (failureCodeOf(error) !== 'UNREACHABLE') return false;
      }
    }
    return false;
  }
}

function roomIn({ headers }: Answer): Room | 'none' {
  const [, used, spare] = /^used=(\w+), spare=(\w+)/.exec(headers.get(ROOM_HEADER) ?? '') ?? [];
  return used === undefined ? 'none' : { used: Number(used), spare: Number(spare) };
}
