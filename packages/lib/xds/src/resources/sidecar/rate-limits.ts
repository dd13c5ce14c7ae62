import { isUnlimited, type InstanceRateLimits, type RouteRateLimit } from '@tribune/config-entry';
import type { Sidecar } from '@tribune/mesh';
import { FILTERS } from '../listener/http-connection-manager';
import { extension, typed, type Message } from '../message';
import { ALL_REQUESTS } from '../route/route-match';

const FILTER = 'envoy.filters.http.local_ratelimit';
const TYPE = `${FILTERS}.local_ratelimit.v3.LocalRateLimit`;
/** Statistics are `inbound_rate_limit.http_local_rate_limit.*`. */
const STAT_PREFIX = 'inbound_rate_limit';

/** Without a limit of its own: the routes have them. */
export const rateLimitFilter = ({ rateLimits }: Pick<Sidecar, 'rateLimits'>): readonly Message[] =>
  rateLimits ? [extension(FILTER, TYPE, { statPrefix: STAT_PREFIX })] : [];

/** The first path that matches decides about a request; all others share the limit of the instance. */
export function limitedRoutes(limits: InstanceRateLimits, route: Message): readonly Message[] {
  return [
    ...(limits.Routes ?? []).map((one) => ({ ...route, match: pathMatch(one), ...limited(one, limits) })),
    { ...route, match: ALL_REQUESTS, ...(isUnlimited(limits) ? {} : limited(limits, limits)) },
  ];
}

const limited = (
  { RequestsPerSecond, RequestsMaxBurst }: Pick<RouteRateLimit, 'RequestsPerSecond' | 'RequestsMaxBurst'>,
  { DryRun }: InstanceRateLimits,
): Message => ({
  typedPerFilterConfig: {
    [FILTER]: typed(TYPE, {
      statPrefix: STAT_PREFIX,
      tokenBucket: {
        maxTokens: Math.max(RequestsMaxBurst, RequestsPerSecond),
        tokensPerFill: RequestsPerSecond,
        fillInterval: '1s',
      },
      filterEnabled: share(100),
      filterEnforced: share(DryRun ? 0 : 100),
    }),
  },
});

const share = (numerator: number): Message => ({ defaultValue: { numerator, denominator: 'HUNDRED' } });

function pathMatch({ PathExact, PathPrefix, PathRegex }: RouteRateLimit): Message {
  if (PathExact !== '') return { path: PathExact };
  return PathRegex === '' ? { prefix: PathPrefix } : { safeRegex: { regex: PathRegex } };
}
