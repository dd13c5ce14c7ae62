import { type HttpClient } from '@tribune/testkit';
import type { Door } from './kv-client';
import { SteadyRequests } from './steady-requests';

/** Reads keys at a constant rate with default consistency. Each must exist and contain its own name. */
export class SteadyReader extends SteadyRequests {
  /** Wrong values and missing keys. */
  readonly wrong: string[] = [];
  correct = 0;

  constructor(
    agents: readonly Door[],
    /** Keys whose write was acknowledged. */
    private readonly keys: readonly string[],
    mayAsk?: (agent: number) => boolean,
  ) {
    super(agents, mayAsk);
  }

  /** Half of the reads are of the newest key. */
  protected async request(http: HttpClient): Promise<void> {
    const at = Math.random() < 0.5 ? this.keys.length - 1 : Math.floor(Math.random() * this.keys.length);
    const key = this.keys[at];
    if (key === undefined) return;
    const answer = await http.send('GET', `/v1/kv/${key}?raw`).catch((error: Error) => error);
    if (!('status' in answer)) this.failures.push(answer.message);
    else if (answer.status === 200 && answer.text === key) this.correct++;
    else if (answer.status === 200 || answer.status === 404) this.wrong.push(`${key}: ${answer.status} ${answer.text}`);
    else this.failures.push(`${answer.status} ${answer.text}`);
  }
}
