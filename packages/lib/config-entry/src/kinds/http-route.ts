import {
  anything,
  bool,
  duration,
  int,
  jwtRequirement,
  list,
  map,
  nullable,
  omitEmpty,
  optional,
  quoteGo,
  record,
  text,
  uint32,
  unprinted,
  type ValueOf,
} from '@tribune/http-api';
import { firstProblem, head, listOf, meta, metaProblems, nameText, type Kind } from '../kind';
import { routeSecretProblem, serviceTls } from '../settings/gateway-tls';
import { isDomainName } from '../settings/host-name';
import { isHttpMethod } from '../settings/protocol';
import { jwtProblem } from '../settings/permission';
import { gatewayLimits, gatewayLimitsProblem } from './proxy-settings';
import { parentsOrDefault, parentsProblem, reference, status, withStatusOf } from '../settings/resource';

const headerFilters = list(record('HTTPHeaderFilter', { Add: map(text), Remove: list(text), Set: map(text) }));

const filters = record('HTTPFilters', {
  Headers: headerFilters,
  URLRewrite: nullable(record('URLRewrite', { Path: text })),
  RetryFilter: nullable(
    record('RetryFilter', {
      NumRetries: uint32,
      RetryOn: list(text),
      RetryOnStatusCodes: list(uint32),
      RetryOnConnectFailure: bool,
    }),
  ),
  TimeoutFilter: nullable(record('TimeoutFilter', { RequestTimeout: duration, IdleTimeout: duration })),
  /** Tokens that requests must carry. */
  JWT: nullable(jwtRequirement),
  /** Both are not supported. Consul's Go client sends them in each route, also when they are empty. */
  ExtAuthz: unprinted(anything),
  ExtProc: unprinted(list(anything)),
});
type Filters = ValueOf<typeof filters>;
const responseFilters = record('HTTPResponseFilters', { Headers: headerFilters });

const named = { Match: text, Name: text, Value: text };
const match = record('HTTPMatch', {
  Headers: list(record('HTTPHeaderMatch', { ...named, Invert: omitEmpty(bool) })),
  Method: text,
  Path: record('HTTPPathMatch', { Match: text, Value: text }),
  Query: list(record('HTTPQueryMatch', named)),
});
type Match = ValueOf<typeof match>;

const rule = record('HTTPRouteRule', {
  Filters: filters,
  ResponseFilters: responseFilters,
  Matches: list(match),
  Services: list(
    record('HTTPService', {
      ...{ Name: nameText, Weight: int, Filters: filters, ResponseFilters: responseFilters },
      ...{ TLS: optional(serviceTls), Limits: optional(gatewayLimits) },
    }),
  ),
});
type Rule = ValueOf<typeof rule>;

const type = record('HTTPRouteConfigEntry', {
  ...head,
  Parents: list(reference),
  Rules: list(rule),
  Hostnames: list(text),
  ...meta,
  Status: status,
});
export type HttpRoute = ValueOf<typeof type>;

/** Sends the requests of an API gateway to services by path, header, parameter and method. */
export const httpRoute: Kind<HttpRoute> = {
  kind: 'http-route',
  type,
  normalize: (entry) => ({
    ...entry,
    Parents: parentsOrDefault(entry.Parents),
    Rules: entry.Rules?.map(normalizedRule) ?? null,
  }),
  problemOf: ({ Hostnames, Parents, Meta, Rules }) =>
    firstProblem(
      ...(Hostnames ?? []).map((host) => () => hostProblem(host)),
      () => parentsProblem(Parents),
      () => listOf(metaProblems(Meta)),
      () => indexedProblem('Rule', Rules, (rule) => ruleProblem(rule, Hostnames)),
    ),
  replace: withStatusOf,
};

const normalizedRule = (one: Rule): Rule => ({
  ...one,
  Matches: one.Matches?.map(normalizedMatch) ?? null,
  Services: one.Services?.map((service) => ({ ...service, Weight: service.Weight < 0 ? 1 : service.Weight })) ?? null,
});

const normalizedMatch = (one: Match): Match => ({
  ...one,
  Method: one.Method.toUpperCase(),
  Path: one.Path.Match === '' ? { Match: 'prefix', Value: '/' } : one.Path,
});

function hostProblem(host: string): string | undefined {
  if (!isDomainName(host)) return `host ${quoteGo(host)} must be a valid DNS hostname`;
  return host.includes('*') ? `host ${quoteGo(host)} must not be a wildcard` : undefined;
}

/** The first problem of a list's items, after the item's place. */
function indexedProblem<T>(
  title: string,
  items: readonly T[] | null,
  problemOf: (item: T) => string | undefined,
): string | undefined {
  for (const [index, item] of (items ?? []).entries()) {
    const problem = problemOf(item);
    if (problem !== undefined) return `${title}[${index}], ${problem}`;
  }
  return undefined;
}

const ruleProblem = ({ Matches, Services, Filters }: Rule, hosts: readonly string[] | null): string | undefined =>
  jwtProblem(Filters.JWT) ??
  externalProblem(Filters) ??
  indexedProblem('Match', Matches, matchProblem) ??
  indexedProblem('Service', Services, (service) => serviceProblem(service, hosts));

const serviceProblem = (
  { TLS, Limits, Filters }: NonNullable<Rule['Services']>[number],
  hosts: readonly string[] | null,
): string | undefined =>
  secretProblem(TLS, hosts) ??
  gatewayLimitsProblem(Limits) ??
  externalProblem(Filters) ??
  (Filters.JWT?.Providers?.length ? 'JWT belongs into the filters of the rule' : undefined);

/** To ignore them would let requests pass that another process was to judge. */
function externalProblem({ ExtAuthz, ExtProc }: Filters): string | undefined {
  if ((ExtAuthz ?? null) !== null) return 'Filters.ExtAuthz is not supported';
  return ExtProc?.length ? 'Filters.ExtProc is not supported' : undefined;
}

/** A certificate for one service is chosen by the name of the host. */
function secretProblem(tls: ValueOf<typeof serviceTls> | null, hosts: readonly string[] | null): string | undefined {
  if (!tls?.SDS) return undefined;
  return routeSecretProblem(tls) ?? (hosts?.length ? undefined : 'service TLS.SDS requires route hostnames to be set');
}

function matchProblem({ Method, Query, Headers, Path }: Match): string | undefined {
  if (Method !== '' && !isHttpMethod(Method)) return `Method contains an invalid method ${quoteGo(Method)}`;
  return (
    indexedProblem('Query', Query, (one) => namedProblem(one, ['present', 'exact', 'regex'])) ??
    indexedProblem('Headers', Headers, (one) => namedProblem(one, ['present', 'exact', 'prefix', 'suffix', 'regex'])) ??
    pathProblem(Path)
  );
}

function namedProblem(
  { Name, Match: by }: { readonly Name: string; readonly Match: string },
  types: readonly string[],
): string | undefined {
  if (Name === '') return 'missing required Name field';
  return types.includes(by) ? undefined : typeProblem(types);
}

const typeProblem = (types: readonly string[]): string =>
  `match type should be one of ${types.slice(0, -1).join(', ')}, or ${types.at(-1)}`;

function pathProblem({ Match: by, Value }: Match['Path']): string | undefined {
  if (by === 'regex') return undefined;
  if (by !== 'exact' && by !== 'prefix') return `Path, ${typeProblem(['exact', 'prefix', 'regex'])}`;
  return Value.startsWith('/') ? undefined : `Path, ${by} type match doesn't start with '/': ${quoteGo(Value)}`;
}
