import type { ApiGateway } from '@tribune/config-entry';
import type { UpstreamSettings } from '../registration/settings';
import type { UpstreamLimits } from '../upstream/upstream';

type Defaults = ApiGateway['Defaults'];

/** Limits and passive health checks of a service, completed with those of the whole gateway. */
export function gatewayLimits(service: Defaults, defaults: Defaults): UpstreamLimits {
  const limit = (name: 'MaxConnections' | 'MaxPendingRequests' | 'MaxConcurrentRequests'): number | null =>
    service?.[name] || defaults?.[name] || null;
  const Limits = {
    MaxConnections: limit('MaxConnections'),
    MaxPendingRequests: limit('MaxPendingRequests'),
    MaxConcurrentRequests: limit('MaxConcurrentRequests'),
  };
  const hasLimits = Object.values(Limits).some((value) => value !== null);
  return {
    Limits: hasLimits ? Limits : null,
    PassiveHealthCheck: passiveHealthCheck(service?.PassiveHealthCheck ?? null, defaults?.PassiveHealthCheck ?? null),
  };
}

type Check = UpstreamSettings['PassiveHealthCheck'];

function passiveHealthCheck(own: Check, defaults: Check): Check {
  if (!own || !defaults) return own ?? defaults;
  return {
    Interval: own.Interval || defaults.Interval,
    MaxFailures: own.MaxFailures || defaults.MaxFailures,
    EnforcingConsecutive5xx: own.EnforcingConsecutive5xx ?? defaults.EnforcingConsecutive5xx,
    EnforcingConsecutiveGatewayFailure:
      own.EnforcingConsecutiveGatewayFailure ?? defaults.EnforcingConsecutiveGatewayFailure,
    Consecutive5xx: own.Consecutive5xx ?? defaults.Consecutive5xx,
    ConsecutiveGatewayFailure: own.ConsecutiveGatewayFailure ?? defaults.ConsecutiveGatewayFailure,
    MaxEjectionPercent: own.MaxEjectionPercent ?? defaults.MaxEjectionPercent,
    BaseEjectionTime: own.BaseEjectionTime ?? defaults.BaseEjectionTime,
  };
}
