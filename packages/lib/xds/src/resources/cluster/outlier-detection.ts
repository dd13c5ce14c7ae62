import type { UpstreamSettings } from '@tribune/mesh';
import { seconds, type Message } from '../message';

/** Instances that answer with errors get no requests for a while. */
export const outlierDetection = (check: UpstreamSettings['PassiveHealthCheck']): Message => ({
  interval: check?.Interval ? seconds(check.Interval) : undefined,
  consecutive5xx: check?.Consecutive5xx ?? (check?.MaxFailures || undefined),
  enforcingConsecutive5xx: check?.EnforcingConsecutive5xx ?? undefined,
  consecutiveGatewayFailure: check?.ConsecutiveGatewayFailure ?? undefined,
  enforcingConsecutiveGatewayFailure: check?.EnforcingConsecutiveGatewayFailure ?? undefined,
  maxEjectionPercent: check?.MaxEjectionPercent ?? undefined,
  baseEjectionTime: typeof check?.BaseEjectionTime === 'number' ? seconds(check.BaseEjectionTime) : undefined,
});

/**
 * The same for the mesh gateways of a peer. Their health says nothing about the services behind them, so Envoy may leave out all of them. As they
 * answer again when the service does, it soon tries again.
 */
export function gatewayDetection(check: UpstreamSettings['PassiveHealthCheck']): Message {
  const { interval = '1s', baseEjectionTime = '5s', ...others } = outlierDetection(check);
  return { ...others, interval, baseEjectionTime, maxEjectionPercent: 100 };
}

export function circuitBreakers(limits: UpstreamSettings['Limits']): Message {
  if (!limits) return {};
  const { MaxConnections, MaxPendingRequests, MaxConcurrentRequests } = limits;
  const threshold = {
    maxConnections: MaxConnections ?? undefined,
    maxPendingRequests: MaxPendingRequests ?? undefined,
    maxRequests: MaxConcurrentRequests ?? undefined,
  };
  return { thresholds: [threshold] };
}
