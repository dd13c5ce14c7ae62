import { setTimeout as sleep } from 'node:timers/promises';
import { TribuneError } from '../errors';
import { withDeadline } from '../transport/deadline';
import { HEARTBEAT } from '../transport/rotation';
import type { Answer } from './answer';
import { failureCodeOf, refusal } from './failure';
import type { Request } from './request';

/** No agent has this route. Its 404 needs neither a token nor the servers, and stays out of the audit log. */
const PATH = '/v1/heartbeat';
/** An agent sends this header while the client's address is far from its limit of connections. Consul never sends it. */
const ROOM_HEADER = 'x-tribune-keep-connection';
/** No session has this ID. The read needs no permission, but it reaches the leader, as a blocking query does. */
const READ_PATH = '/v1/session/info/00000000-0000-0000-0000-000000000000';
/** An agent that the client would not leave is asked only this often whether it has room by now. */
const RECHECK_MS = 60_000;
/** More queries than a tenth of the default limit of connections move only to an agent that has room. */
const FEW_QUERIES = 20;

/**
 * A blocking query cannot tell a silent agent from a state that does not change. While queries wait at an agent, one small request
 * for all of them finds that out, as gRPC's keepalive does. Unless the agent has room, this must not double the connections of a
 * machine's watchers: the request then closes its connection, and the queries are given up only for another agent that can serve them.
 */
export class Heartbeat {
  private readonly waiting = new Set<(reason: unknown) => void>();
  private isRunning = false;
  /** It is undefined until the agent has responded. */
  private hasRoom: boolean | undefined;

  /**
   * @param send resolves if the agent sends any response
   * @param others returns the heartbeats of the client's other agents
   */
  constructor(
    private readonly send: (path: string, request: Request, signal: AbortSignal) => Promise<Answer>,
    private readonly others: () => readonly Heartbeat[],
  ) {}

  /** Rejects with the error of a probe that fails before the query has ended. */
  guard<T>(query: Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      this.waiting.add(reject);
      void query.then(resolve, reject).finally(() => this.waiting.delete(reject));
      if (!this.isRunning) void this.run();
    });
  }

  /** Rejects unless this agent can serve the queries of a silent one. */
  async admit(areFew: boolean): Promise<void> {
    const [answer] = await Promise.all([this.ask(READ_PATH), areFew || this.probe()]);
    if (answer.status === 429 || answer.status >= 500) throw refusal(answer);
    if (!areFew && !this.hasRoom) throw new TribuneError('BUSY', 'The agent has no room for that many queries');
  }

  private async run(): Promise<void> {
    this.isRunning = true;
    for (;;) {
      const staysAnyway = this.hasRoom === false && this.others().length === 0;
      await sleep(staysAnyway ? RECHECK_MS : HEARTBEAT.intervalMs, undefined, { ref: false });
      if (this.waiting.size === 0) break;
      await this.probe().catch(async (error: unknown) => {
        if (await this.shouldLeave(error)) for (const reject of this.waiting) reject(error);
      });
    }
    this.isRunning = false;
  }

  private async probe(): Promise<void> {
    const { headers } = await this.ask(PATH);
    this.hasRoom = headers.has(ROOM_HEADER);
  }

  private async shouldLeave(error: unknown): Promise<boolean> {
    const [others, areFew] = [this.others(), this.waiting.size <= FEW_QUERIES];
    if (this.hasRoom && (areFew || others.length === 0)) return true;
    // An agent that is at its limit can reset a new connection, although it serves those that it has.
    if (!this.hasRoom && failureCodeOf(error) === 'INTERRUPTED') return false;
    // Consul counts an abandoned query until its wait ends, so queries that came back after a stall could exceed its limit.
    return Promise.any(others.map((other) => other.admit(areFew))).then(
      () => true,
      () => false,
    );
  }

  private ask(path: string): Promise<Answer> {
    const request = { closesConnection: !this.hasRoom };
    return withDeadline(HEARTBEAT.timeoutMs, undefined, (signal) => this.send(path, request, signal));
  }
}
