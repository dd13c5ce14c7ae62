import type { Clock, Logger } from '@tribune/platform';
import type { QueryExecution, QueryResponse, QueryResult } from '@tribune/protocol';
import { CatalogFetch, type FetchLookup } from '../../cache/catalog-fetch';
import type { QueryClient } from './client';

/** What a name of a prepared query leads to: a result, only longer names of other queries, or nothing. */
type QueryOutcome = QueryResult | 'namesBelow' | undefined;
type Execution = Pick<QueryExecution, 'query' | 'clientAddress'>;

export type QueryLookup = (name: string, client?: QueryClient) => ReturnType<FetchLookup<QueryOutcome>>;

/** So many DNS queries per second get an execution of their own. Further ones share a recent result, to protect the servers. */
export const FRESH_PER_SECOND = 50;

/** Executes the prepared queries of one datacenter. */
export class PreparedQueries {
  private readonly byName: CatalogFetch<QueryOutcome>;
  /** Clients choose their subnets, so these results have a separate bound. */
  private readonly byClient: CatalogFetch<QueryOutcome>;
  private second = 0;
  private freshCount = 0;

  constructor(
    execute: (execution: Execution) => Promise<QueryResponse>,
    private readonly collaborators: { readonly clock: Clock; readonly logger: Logger },
  ) {
    this.byName = new CatalogFetch((query) => execute({ query }).then(outcomeOf), collaborators);
    this.byClient = new CatalogFetch((key) => execute(JSON.parse(key) as Execution).then(outcomeOf), collaborators);
  }

  readonly lookup: QueryLookup = (name, client) => {
    if (client && !client.hasRunPreparedQuery) this.begin(name, client);
    const common = this.byName.lookup(name);
    if (!client || common.kind !== 'known' || typeof common.value !== 'object' || !common.value.isNearClient)
      return common;
    const sorted = this.byClient.lookup(keyOf(name, client));
    return sorted.kind === 'failed' ? common : sorted;
  };

  private begin(name: string, client: QueryClient): void {
    client.hasRunPreparedQuery = true;
    const second = Math.floor(this.collaborators.clock.monotonicMs() / 1000);
    this.freshCount = second === this.second ? this.freshCount + 1 : 1;
    this.second = second;
    if (this.freshCount > FRESH_PER_SECOND) return;
    this.byName.forget(name);
    this.byClient.forget(keyOf(name, client));
  }
}

const keyOf = (query: string, { address }: QueryClient): string => JSON.stringify({ query, clientAddress: address });

const outcomeOf = ({ value, hasNamesBelow }: QueryResponse): { readonly value: QueryOutcome } => ({
  value: hasNamesBelow ? 'namesBelow' : value,
});
