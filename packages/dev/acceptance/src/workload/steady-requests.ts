import { HttpClient } from '@tribune/testkit';
import type { Door } from './kv-client';

/** Sends requests at a constant rate to several agents in turn, without waiting for earlier answers. */
export abstract class SteadyRequests {
  readonly failures: string[] = [];
  private readonly http: readonly HttpClient[];
  private readonly open = new Set<Promise<void>>();
  private timer: NodeJS.Timeout | undefined;
  private sent = 0;

  constructor(
    agents: readonly Door[],
    /** The agents that can receive requests now. */
    private readonly mayAsk: (agent: number) => boolean = () => true,
  ) {
    this.http = agents.map(({ host, ports }) => new HttpClient(ports.http, undefined, host));
  }

  start(perSecond: number): this {
    this.timer = setInterval(() => {
      const request = this.request(this.nextAgent(), this.sent).finally(() => this.open.delete(request));
      this.open.add(request);
    }, 1000 / perSecond).unref();
    return this;
  }

  /** Resolves when the requests that were sent until now are answered. */
  async answered(): Promise<void> {
    await Promise.all(this.open);
  }

  /** Resolves when every request is answered. */
  async stop(): Promise<void> {
    clearInterval(this.timer);
    await this.answered();
    for (const http of this.http) http.close();
  }

  get total(): number {
    return this.sent;
  }

  /** Sends one request, and adds to `failures` if it fails. `number` is different each time. */
  protected abstract request(http: HttpClient, number: number): Promise<void>;

  private nextAgent(): HttpClient {
    for (let tries = 0; tries < this.http.length; tries++) {
      const agent = this.sent++ % this.http.length;
      if (this.mayAsk(agent)) return this.http[agent]!;
    }
    throw new Error('no agent can receive requests now');
  }
}
