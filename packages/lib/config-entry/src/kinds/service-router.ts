import { bool, durationText, list, omitEmpty, optional, record, text, uint32, type ValueOf } from '@tribune/http-api';
import { firstProblem, head, listOf, meta, metaProblems, nameText, type Kind } from '../kind';
import { methodsProblem } from '../settings/protocol';
import { headerModifiers } from './proxy-settings';

const header = record('ServiceRouteHTTPMatchHeader', {
  Name: text,
  Present: omitEmpty(bool),
  Exact: omitEmpty(text),
  Prefix: omitEmpty(text),
  Suffix: omitEmpty(text),
  Regex: omitEmpty(text),
  Invert: omitEmpty(bool),
});

const queryParameter = record('ServiceRouteHTTPMatchQueryParam', {
  Name: text,
  Present: omitEmpty(bool),
  Exact: omitEmpty(text),
  Regex: omitEmpty(text),
});

const httpMatch = record('ServiceRouteHTTPMatch', {
  PathExact: omitEmpty(text),
  PathPrefix: omitEmpty(text),
  PathRegex: omitEmpty(text),
  CaseInsensitive: omitEmpty(bool),
  Header: omitEmpty(list(header)),
  QueryParam: omitEmpty(list(queryParameter)),
  Methods: omitEmpty(list(text)),
});
type HttpMatch = ValueOf<typeof httpMatch>;

const destination = record('ServiceRouteDestination', {
  Service: omitEmpty(nameText),
  ServiceSubset: omitEmpty(text),
  Namespace: omitEmpty(text),
  Partition: omitEmpty(text),
  PrefixRewrite: omitEmpty(text),
  RequestTimeout: durationText,
  IdleTimeout: durationText,
  NumRetries: omitEmpty(uint32),
  RetryOnConnectFailure: omitEmpty(bool),
  RetryOn: omitEmpty(list(text)),
  RetryOnStatusCodes: omitEmpty(list(uint32)),
  RequestHeaders: optional(headerModifiers),
  ResponseHeaders: optional(headerModifiers),
});

export const route = record('ServiceRoute', {
  Match: optional(record('ServiceRouteMatch', { HTTP: omitEmpty(optional(httpMatch)) })),
  Destination: optional(destination),
});
export type Route = ValueOf<typeof route>;

const type = record('ServiceRouterConfigEntry', { ...head, Routes: list(route), ...meta });
export type ServiceRouter = ValueOf<typeof type>;

/** Sends HTTP requests to services by path, header, parameter and method. */
export const serviceRouter: Kind<ServiceRouter> = {
  kind: 'service-router',
  type,
  normalize: (entry) => ({ ...entry, Routes: entry.Routes?.map(withUpperCaseMethods) ?? null }),
  problemOf: (entry) =>
    firstProblem(
      () => (entry.Name === '' ? 'Name is required' : undefined),
      () => listOf(metaProblems(entry.Meta)),
      () => routesProblem(entry.Routes ?? []),
    ),
  // Requests that no route matches go to the service itself.
  relatedServices: ({ Name, Routes }) => [
    Name,
    ...(Routes ?? []).flatMap(({ Destination }) => (Destination ? [Destination.Service || Name] : [])),
  ],
};

function withUpperCaseMethods(one: Route): Route {
  const http = one.Match?.HTTP;
  if (!http?.Methods) return one;
  return { ...one, Match: { HTTP: { ...http, Methods: http.Methods.map((method) => method.toUpperCase()) } } };
}

function routesProblem(routes: readonly Route[]): string | undefined {
  for (const [index, one] of routes.entries()) {
    const http = one.Match?.HTTP;
    const problem = (http && matchProblem(http)) ?? destinationProblem(one);
    if (problem !== undefined) return `Route[${index}] ${problem}`;
  }
  return undefined;
}

function matchProblem(http: HttpMatch): string | undefined {
  return firstProblem(
    () => pathProblem(http),
    () => headersProblem(http.Header ?? []),
    () => parametersProblem(http.QueryParam ?? []),
    () => methodsProblem(http.Methods ?? []),
  );
}

function pathProblem({ PathExact, PathPrefix, PathRegex }: HttpMatch): string | undefined {
  if (PathExact !== '' && !PathExact.startsWith('/'))
    return `PathExact doesn't start with '/': ${JSON.stringify(PathExact)}`;
  if (PathPrefix !== '' && !PathPrefix.startsWith('/'))
    return `PathPrefix doesn't start with '/': ${JSON.stringify(PathPrefix)}`;
  return given(PathExact, PathPrefix, PathRegex) > 1
    ? 'should only contain at most one of PathExact, PathPrefix, or PathRegex'
    : undefined;
}

const given = (...values: readonly (string | boolean)[]): number => values.filter(Boolean).length;

function headersProblem(headers: NonNullable<HttpMatch['Header']>): string | undefined {
  for (const [index, { Name, Present, Exact, Regex, Prefix, Suffix }] of headers.entries()) {
    if (Name === '') return `Header[${index}] missing required Name field`;
    if (given(Present, Exact, Regex, Prefix, Suffix) !== 1)
      return `Header[${index}] should only contain one of Present, Exact, Prefix, Suffix, or Regex`;
  }
  return undefined;
}

function parametersProblem(parameters: NonNullable<HttpMatch['QueryParam']>): string | undefined {
  for (const [index, { Name, Present, Exact, Regex }] of parameters.entries()) {
    if (Name === '') return `QueryParam[${index}] missing required Name field`;
    if (given(Present, Exact, Regex) !== 1)
      return `QueryParam[${index}] should only contain one of Present, Exact, or Regex`;
  }
  return undefined;
}

const RETRY_CONDITIONS = [
  '5xx',
  'gateway-error',
  'reset',
  'connect-failure',
  'envoy-ratelimited',
  'retriable-4xx',
  'refused-stream',
  'cancelled',
  'deadline-exceeded',
  'internal',
  'resource-exhausted',
  'unavailable',
];

function destinationProblem({ Match, Destination }: Route): string | undefined {
  if (!Destination) return undefined;
  const http = Match?.HTTP;
  if (Destination.PrefixRewrite !== '' && !http?.PathExact && !http?.PathPrefix)
    return 'cannot make use of PrefixRewrite without configuring either PathExact or PathPrefix';
  const unknown = (Destination.RetryOn ?? []).find((condition) => !RETRY_CONDITIONS.includes(condition));
  return unknown === undefined ? undefined : `contains an invalid retry condition: ${JSON.stringify(unknown)}`;
}
