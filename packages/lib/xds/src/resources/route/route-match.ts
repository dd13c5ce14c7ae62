import type { Route } from '@tribune/config-entry';
import type { Message } from '../message';
import { headerMatch, methodMatch, stringMatch } from './string-match';

type HttpMatch = NonNullable<NonNullable<Route['Match']>['HTTP']>;

export const ALL_REQUESTS: Message = { prefix: '/' };

/** The requests that a route is for. */
export function routeMatch({ Match }: Route): Message {
  const http = Match?.HTTP;
  if (!http) return ALL_REQUESTS;
  const headers = [
    ...(http.Header ?? []).map(headerMatch),
    ...(http.Methods?.length ? [methodMatch(http.Methods)] : []),
  ];
  return {
    ...pathMatch(http),
    caseSensitive: http.CaseInsensitive ? false : undefined,
    headers: headers.length > 0 ? headers : undefined,
    queryParameters: http.QueryParam?.map(({ Name, ...condition }) => {
      const match = stringMatch(condition);
      return { name: Name, ...(match ? { stringMatch: match } : { presentMatch: true }) };
    }),
  };
}

type PathCondition = Pick<HttpMatch, 'PathExact' | 'PathPrefix' | 'PathRegex'>;

export const isForSomePaths = ({ PathExact, PathPrefix, PathRegex }: PathCondition): boolean =>
  Boolean(PathExact || PathRegex || (PathPrefix && PathPrefix !== '/'));

function pathMatch({ PathExact, PathPrefix, PathRegex }: HttpMatch): Message {
  if (PathExact !== '') return { path: PathExact };
  return PathRegex === '' ? { prefix: PathPrefix || '/' } : { safeRegex: { regex: PathRegex } };
}
