import { text, type Read, healthRecord } from '@tribune/consul-data/forms';
import type { CatalogApi } from '@tribune/protocol';
import type { CommunityGuard } from '../community-guard';
import type { Question } from '../http/server-api';
import {
  indexedPreparedQueries,
  preparedQueryExecuteRemoteRequest,
  preparedQueryExecuteRequest,
  preparedQueryExecuteResponse,
  preparedQueryExplainResponse,
  preparedQueryRequest,
  preparedQuerySpecificRequest,
} from '../structures/queries';
import { dcSpecificRequest } from '../structures/catalog';
import { method, read, write, type Methods } from './method';

function queryWrite({ Op, Query: query }: Read<typeof preparedQueryRequest>): Question {
  const path: Question['path'] = Op === 'create' ? ['query'] : ['query', query?.ID ?? ''];
  if (Op === 'delete') return { method: 'DELETE', path };
  return { method: Op === 'create' ? 'POST' : 'PUT', path, body: query };
}

const queries = (found: readonly object[] | null, _: unknown, guard: CommunityGuard): object => ({
  Queries: guard.kept(found),
});

export interface QueryParts {
  /** The catalog of this datacenter, as somebody with this token sees it. */
  readonly catalogFor: (token: () => string) => Pick<CatalogApi, 'executeQuery'>;
}

export const queryMethods = ({ catalogFor }: QueryParts): Methods => ({
  // Another datacenter found no healthy instance, and sends the query that it has.
  'PreparedQuery.ExecuteRemote': method(
    preparedQueryExecuteRemoteRequest,
    preparedQueryExecuteResponse,
    async ({ Query, Limit, Connect, Token, AllowStale }, { state }) => {
      const { value } = await catalogFor(() => Query.Token || Token).executeQuery({
        ...{ query: '', serviceJson: JSON.stringify(Query.Service), limit: Number(Limit), connect: Connect },
        consistency: AllowStale ? 'stale' : 'linearizable',
      });
      const Nodes = (value?.instances ?? []).map(healthRecord);
      const found = { Service: Query.Service.Service, Nodes, DNS: Query.DNS, Datacenter: state.datacenter };
      return { ...found, Index: 1, KnownLeader: true };
    },
  ),
  'PreparedQuery.Execute': read(
    preparedQueryExecuteRequest,
    preparedQueryExecuteResponse,
    ({ QueryIDOrName, Limit, Connect }) => ({
      path: ['query', QueryIDOrName, 'execute'],
      query: { limit: Limit, connect: Connect && 'true' },
      mustExist: true,
    }),
    (result: object, _, guard) => guard.checked(result, 'The prepared query'),
  ),
  'PreparedQuery.Explain': read(
    preparedQueryExecuteRequest,
    preparedQueryExplainResponse,
    ({ QueryIDOrName }) => ({ path: ['query', QueryIDOrName, 'explain'], mustExist: true }),
    (result: object, _, guard) => guard.checked(result, 'The prepared query'),
  ),
  'PreparedQuery.Get': read(
    preparedQuerySpecificRequest,
    indexedPreparedQueries,
    ({ QueryID }) => ({ path: ['query', QueryID], mustExist: true }),
    queries,
  ),
  'PreparedQuery.List': read(dcSpecificRequest, indexedPreparedQueries, () => ({ path: ['query'] }), queries),
  'PreparedQuery.Apply': write(
    preparedQueryRequest,
    text,
    queryWrite,
    (created: { readonly ID?: string } | null, { Query }) => created?.ID ?? Query?.ID,
  ),
});
