import type { QueryResponse, QueryResult } from '@tribune/protocol';

/** What a name of a prepared query leads to: a result, only longer names of other queries, or nothing. */
export type QueryOutcome = QueryResult | 'namesBelow' | undefined;

export const outcomeOf = ({ value, hasNamesBelow }: QueryResponse): { readonly value: QueryOutcome } => ({
  value: hasNamesBelow ? 'namesBelow' : value,
});
