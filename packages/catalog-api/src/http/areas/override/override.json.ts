import { formatTime, OverrideRequest, parseGoDuration, parseTime } from '@tribune/http-api';
import { badRequest } from '@tribune/platform/http-error';
import { weightsProblem, type Override } from '@tribune/model';
import type { OverrideCommand } from '@tribune/state-store';
import { REASON_MAX } from '../../../core/catalog/registration';

/** What the request sets; 400 for a value that cannot be set. */
export function changesOf(request: OverrideRequest, nowMs: number): Omit<OverrideCommand, 'type' | 'node'> {
  const { Maintenance, Drain, DrainUntil, Weight, Reason } = request;
  if (Object.values(request).every((value) => value === undefined))
    throw badRequest('Nothing to set: give Maintenance, Drain, DrainUntil, Weight or Reason');
  const problem = Weight == null ? undefined : weightsProblem({ passing: Weight, warning: 0 });
  if (problem !== undefined)
    throw badRequest(`Invalid Weight: it must be between 1 and 65535; Drain stops new requests`);
  if (Reason && Reason.length > REASON_MAX) throw badRequest(`Invalid Reason: more than ${REASON_MAX} characters`);
  if (DrainUntil && !Drain) throw badRequest('Invalid DrainUntil: it needs "Drain": true');
  return {
    maintenance: Maintenance,
    drain: Drain,
    // A new drain without an end has none, whatever the last one had.
    drainUntilMs: DrainUntil ? endOf(DrainUntil, nowMs) : Drain ? null : undefined,
    weight: Weight,
    reason: Reason,
  };
}

function endOf(text: string, nowMs: number): number {
  const lengthNs = parseGoDuration(text);
  const endMs = lengthNs === undefined ? parseTime(text) : Math.ceil(nowMs + lengthNs / 1e6);
  if (endMs !== undefined && endMs > nowMs && Number.isSafeInteger(endMs)) return endMs;
  throw badRequest('Invalid DrainUntil: it must be a time in the future, as in RFC 3339, or a duration such as 30m');
}

/** Everything returns to what the agent says. */
export const NOTHING_SET = {
  ...{ maintenance: null, drain: null, drainUntilMs: null, weight: null, reason: null },
  removed: false,
} as const;

export const overrideJson = (serviceId: string, override: Override): Record<string, unknown> => ({
  ServiceID: serviceId,
  Maintenance: override.maintenance ?? null,
  Drain: override.drain ?? false,
  DrainUntil: override.drainUntilMs === undefined ? '' : formatTime(override.drainUntilMs),
  Weight: override.weight ?? null,
  Reason: override.reason ?? '',
  Removed: override.removed ?? false,
});
