import { HttpFailure } from '@tribune/agent-client/failure';
import type { HttpClient } from '@tribune/agent-client/http-client';
import { RESPONSE_MS } from '@tribune/agent-client/time-limits';
import { NAMESPACE, type Fixture } from './fixtures';
import { retry } from './retry';
import { atSite, type Site } from './site';

/** Requests take no abort signal, because an abandoned write could be applied after the clean-up. */
const LIMIT = { silenceMsMax: RESPONSE_MS };

const isTemporary = (error: unknown): boolean =>
  error instanceof HttpFailure && (error.status === undefined || error.status === 429 || error.status >= 500);

/** The nodes, services, prepared queries and namespace of one run. It changes nothing that lacks the run's prefix. */
export class TestData {
  constructor(
    private readonly client: HttpClient,
    private readonly site: Site,
    private readonly timeoutMs: number,
  ) {}

  create([operation, fields]: Fixture): Promise<void> {
    const send = (): Promise<void> =>
      this.client.tell(operation, {}, { ...LIMIT, body: JSON.stringify(atSite(this.site, fields)) });
    return operation.startsWith('PUT') ? this.persist(send) : send();
  }

  removeNode(name: string): Promise<void> {
    return this.persist(() => this.deregister(atSite(this.site, name)));
  }

  /** Asks the cluster what exists, so it also removes what a killed run has left. Returns the number of removed nodes. */
  async removeAll(): Promise<number> {
    let count = 0;
    await this.persist(async () => {
      for (const name of await this.nodes()) await this.deregister(name).then(() => count++);
      await this.removeQueries();
      await this.removeNamespace();
    });
    return count;
  }

  private async nodes(): Promise<readonly string[]> {
    const { prefix } = this.site;
    const filter = `Node matches "^${prefix}"`;
    const nodes = await this.client.ask('GET /v1/catalog/nodes', { filter, consistent: true }, LIMIT);
    return nodes.map(({ Node }) => Node).filter((name) => name.startsWith(prefix));
  }

  private deregister(Node: string): Promise<void> {
    return this.client.tell('PUT /v1/catalog/deregister', {}, { ...LIMIT, body: JSON.stringify({ Node }) });
  }

  private async removeQueries(): Promise<void> {
    for (const { ID = '', Name = '' } of await this.client.ask('GET /v1/query', { consistent: true }, LIMIT))
      if (Name.startsWith(this.site.prefix)) await this.client.tell('DELETE /v1/query/{id}', { id: ID }, LIMIT);
  }

  /** If tenants are off or the token may not read the namespace, the run cannot have created it. */
  private async removeNamespace(): Promise<void> {
    const name = atSite(this.site, NAMESPACE);
    if (await this.client.ask('GET /v1/namespace/{name}', { name }, { ...LIMIT, accepts: [400, 403, 404] }))
      await this.client.tell('DELETE /v1/namespace/{name}', { name }, LIMIT);
  }

  /** Repeats idempotent work through a leader change or a rate limit. */
  private async persist(work: () => Promise<void>): Promise<void> {
    const attempt = (): Promise<Error | void> => work().catch((error: Error) => error);
    const failure = await retry(attempt, (result) => !isTemporary(result), { timeoutMs: this.timeoutMs });
    if (failure) throw failure;
  }
}
