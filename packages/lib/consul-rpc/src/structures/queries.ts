import { formOf, membersOf, flag, integer, list, optional, structure, text, texts } from '@tribune/consul-data/forms';
import * as api from '@tribune/http-api';
import { META, READ } from './read-options';
import { checkServiceNode, querySource } from './catalog';

/** Consul's structures for prepared queries. Records have the members that the HTTP API describes. */

export const preparedQueryExecuteRequest = structure({
  ...texts('Datacenter', 'QueryIDOrName'),
  Connect: flag,
  Limit: integer,
  Source: querySource,
  Agent: querySource,
  ...READ,
});

export const queryDNSOptions = membersOf(api.preparedQuery).DNS;

export const preparedQueryExecuteResponse = structure({
  ...texts('Service', 'Datacenter', 'PeerName'),
  Failovers: integer,
  Nodes: list(checkServiceNode),
  DNS: queryDNSOptions,
  ...META,
});

export const preparedQuerySpecificRequest = structure({ ...texts('Datacenter', 'QueryID'), ...READ });

export const preparedQuery = formOf(api.preparedQuery);

export const preparedQueryExecuteRemoteRequest = structure({
  Datacenter: text,
  Query: preparedQuery,
  Limit: integer,
  Connect: flag,
  ...READ,
});

export const preparedQueryRequest = structure({
  ...texts('Datacenter', 'Op', 'Token'),
  Query: optional(preparedQuery),
});

export const indexedPreparedQueries = structure({ Queries: list(optional(preparedQuery)), ...META });

export const preparedQueryExplainResponse = structure({ Query: preparedQuery, ...META });
