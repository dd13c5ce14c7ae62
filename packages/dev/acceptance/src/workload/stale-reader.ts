import { type HttpClient } from '@tribune/testkit';
import type { Door } from './kv-client';
import { SteadyRequests } from './steady-requests';

/** Reads an existing key with `?stale` at a constant rate. */
export class StaleReader extends SteadyRequests {
  constructor(
    agents: readonly Door[],
    private readonly key: string,
    mayAsk?: (agent: number) => boolean,
  ) {
    super(agents, mayAsk);
  }

  protected async request(http: HttpClient): Promise<void> {
    const answer = await http.send('GET', `/v1/kv/${this.key}?stale`).catch((error: Error) => error);
    if (!('status' in answer)) this.failures.push(answer.message);
    else if (answer.status !== 200) this.failures.push(`${answer.status} ${answer.text}`);
  }
}
