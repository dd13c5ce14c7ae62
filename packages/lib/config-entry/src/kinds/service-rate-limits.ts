import { bool, int, list, omitEmpty, record, text, type ValueOf } from '@tribune/http-api';

const rate = { RequestsPerSecond: int, RequestsMaxBurst: int };
const routeLimit = record('InstanceLevelRouteRateLimits', {
  ...{ PathExact: text, PathPrefix: text, PathRegex: text },
  ...rate,
});
const instanceLevel = record('InstanceLevelRateLimits', {
  ...rate,
  Routes: list(routeLimit),
  /** Not in Consul: requests above the limit are only counted. */
  DryRun: omitEmpty(bool),
});

/** How many requests each instance of a service accepts. */
export const serviceRateLimits = record('RateLimits', { InstanceLevel: instanceLevel });
export type InstanceRateLimits = ValueOf<typeof instanceLevel>;
export type RouteRateLimit = ValueOf<typeof routeLimit>;

type Rate = Pick<RouteRateLimit, 'RequestsPerSecond' | 'RequestsMaxBurst'>;

const RATE_MAX = 2 ** 31 - 1;

export function rateLimitProblems(limits: ValueOf<typeof serviceRateLimits> | null): readonly string[] {
  if (!limits) return [];
  const { InstanceLevel } = limits;
  const routes = InstanceLevel.Routes ?? [];
  const problem =
    InstanceLevel.RequestsMaxBurst === 0 && isUnlimited(InstanceLevel) ? undefined : rateProblem(InstanceLevel);
  return [
    ...(problem ? [`RateLimits.InstanceLevel: ${problem}`] : []),
    ...routes.flatMap((route, place) => {
      const found = pathProblem(route) ?? rateProblem(route);
      return found ? [`RateLimits.InstanceLevel.Routes[${place}]: ${found}`] : [];
    }),
  ];
}

export const isUnlimited = ({ RequestsPerSecond }: Rate): boolean => RequestsPerSecond === 0;

function rateProblem({ RequestsPerSecond, RequestsMaxBurst }: Rate): string | undefined {
  if (RequestsPerSecond < 1 || RequestsPerSecond > RATE_MAX) return 'RequestsPerSecond must be at least 1';
  const isBurst = RequestsMaxBurst === 0 || (RequestsMaxBurst >= RequestsPerSecond && RequestsMaxBurst <= RATE_MAX);
  return isBurst ? undefined : 'RequestsMaxBurst must not be less than RequestsPerSecond';
}

function pathProblem({ PathExact, PathPrefix, PathRegex }: RouteRateLimit): string | undefined {
  if ([PathExact, PathPrefix, PathRegex].filter(Boolean).length !== 1)
    return 'exactly one of PathExact, PathPrefix and PathRegex must be set';
  return PathRegex !== '' || `${PathExact}${PathPrefix}`.startsWith('/') ? undefined : "the path must start with '/'";
}
