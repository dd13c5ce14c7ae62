import { bool, int, list, optional, record, text, type ValueOf } from '@tribune/http-api';
import { listOf } from '../kind';
import { checkOf, present } from './arguments';
import { grpcService, headerValues, placeProblems, target, targetProblems } from './target';

const matchers = list(
  record('StringMatcher', {
    Contains: text,
    Exact: text,
    IgnoreCase: bool,
    Prefix: text,
    SafeRegex: text,
    Suffix: text,
  }),
);
type Matchers = ValueOf<typeof matchers>;

const httpService = record('HttpService', {
  Target: optional(target),
  PathPrefix: text,
  AuthorizationRequest: optional(
    record('AuthorizationRequest', { AllowedHeaders: matchers, HeadersToAdd: headerValues }),
  ),
  AuthorizationResponse: optional(
    record('AuthorizationResponse', {
      AllowedUpstreamHeaders: matchers,
      AllowedUpstreamHeadersToAppend: matchers,
      AllowedClientHeaders: matchers,
      AllowedClientHeadersOnSuccess: matchers,
      DynamicMetadataFromHeaders: matchers,
    }),
  ),
});

const config = record('extAuthzConfig', {
  BootstrapMetadataLabelsKey: text,
  ClearRouteCache: optional(bool),
  GrpcService: optional(grpcService),
  HttpService: optional(httpService),
  IncludePeerCertificate: optional(bool),
  MetadataContextNamespaces: list(text),
  StatusOnError: optional(int),
  StatPrefix: text,
  WithRequestBody: optional(
    record('BufferSettings', {
      MaxRequestBytes: optional(int),
      AllowPartialMessage: optional(bool),
      PackAsBytes: optional(bool),
    }),
  ),
});

/** Asks a service whether a request may pass. */
export const extAuthz = record('extAuthz', {
  ProxyType: text,
  InsertOptions: record('InsertOptions', { Location: text, FilterName: text }),
  ListenerType: text,
  Config: config,
});

export const extAuthzProblem = checkOf(
  extAuthz,
  (given) => listOf([...placeProblems(given), ...configProblems(given.Config)]),
  '',
);

function configProblems({ GrpcService, HttpService, StatusOnError }: ValueOf<typeof config>): readonly string[] {
  const inner = HttpService
    ? listOf(httpProblems(HttpService))
    : GrpcService && listOf(targetProblems('GrpcService', GrpcService.Target));
  return present([
    Boolean(GrpcService) === Boolean(HttpService) && 'exactly one of GrpcService or HttpService must be set',
    inner && `failed to validate Config.${HttpService ? 'HttpService' : 'GrpcService'}: ${inner}`,
    StatusOnError !== null &&
      !isEnvoyStatus(StatusOnError) &&
      `failed to validate Config.StatusOnError:status code ${StatusOnError} is not supported by Envoy, please refer to the Envoy documentation for supported status codes`,
  ]);
}

function httpProblems({
  Target,
  AuthorizationRequest,
  AuthorizationResponse,
}: ValueOf<typeof httpService>): readonly string[] {
  return [
    ...targetProblems('HttpService', Target),
    ...matchersProblems('AuthorizationRequest', { AllowedHeaders: AuthorizationRequest?.AllowedHeaders ?? null }),
    ...matchersProblems('AuthorizationResponse', AuthorizationResponse ?? {}),
  ];
}

function matchersProblems(owner: string, lists: Readonly<Record<string, Matchers>>): readonly string[] {
  return Object.entries(lists).flatMap(([name, given]) => {
    const problem = listOf(
      (given ?? []).flatMap(({ Contains, Exact, Prefix, SafeRegex, Suffix }, index) =>
        [Contains, Exact, Prefix, SafeRegex, Suffix].filter(Boolean).length === 1
          ? []
          : [
              `validation failed for matcher at index ${index}: exactly one of Contains, Exact, Prefix, SafeRegex or Suffix must be set`,
            ],
      ),
    );
    return problem === undefined ? [] : [`validation failed for ${owner}.${name}: ${problem}`];
  });
}

/** The status codes that Envoy can send, as ranges. */
const STATUSES = [
  [0, 0],
  [100, 100],
  [200, 208],
  [226, 226],
  [300, 305],
  [307, 308],
  [400, 417],
  [421, 424],
  [426, 426],
  [428, 429],
  [431, 431],
  [500, 508],
  [510, 511],
] as const;

const isEnvoyStatus = (status: number): boolean => STATUSES.some(([from, to]) => status >= from && status <= to);
