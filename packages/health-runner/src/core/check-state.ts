/**
 * The published state of one check, computed from the results of its probe. Pure.
 *
 *     result passing/warning ──► successes+1, failures=0 ──► published when successes ≥ successBeforePassing
 *     result critical        ──► failures+1, successes=0 ──► published when failures ≥ failuresBeforeCritical,
 *                                                            as `warning` when failures ≥ failuresBeforeWarning
 *
 * So a check that flaps faster than its thresholds keeps its state. The first result is published at once, so that a
 * healthy service need not wait for its thresholds (Consul, "Success/Failures before passing/warning/critical").
 *
 * `criticalSinceMs` is the time since which the published status is critical; the reaper compares it with
 * `deregister_critical_service_after`. A change of output does not reset it.
 *
 * In the start period, a failure changes only the output. The first success ends the period.
 */
export interface Thresholds {
  /** Successive successes before passing or warning is published; 0 and 1 both mean the first. */
  readonly successBeforePassing: number;
  /** Successive failures before warning is published; never above `failuresBeforeCritical`. */
  readonly failuresBeforeWarning: number;
  /** Successive failures before critical is published; 0 and 1 both mean the first. */
  readonly failuresBeforeCritical: number;
  /** Failures before the first success do not count for this long. */
  readonly startPeriodNs?: number | undefined;
}

export interface CheckState {
  readonly status: string;
  readonly output: string;
  /** Successive results of the same kind. */
  readonly successes: number;
  readonly failures: number;
  /** Monotonic milliseconds; undefined while the status is not critical. */
  readonly criticalSinceMs: number | undefined;
  /** The end of the start period; undefined without one, and after the first result that counts. */
  readonly startsUntilMs?: number | undefined;
}

export interface Observation {
  readonly status: string;
  readonly output: string;
}

export const NO_THRESHOLDS: Thresholds = {
  successBeforePassing: 0,
  failuresBeforeWarning: 0,
  failuresBeforeCritical: 0,
};

const STARTING = 'In the start period, this failure does not count: ';

/** Whether an output is that of a failure in the start period. */
export const isStarting = (output: string): boolean => output.startsWith(STARTING);

/**
 * @param hasResult whether the status is the result of an earlier run. A check that has succeeded there gets no start period,
 * which would hide that its service has died meanwhile.
 */
export function initialState(
  { status, output }: Observation,
  thresholds: Thresholds,
  nowMs: number,
  hasResult = output !== '',
): CheckState {
  const hasSucceeded = hasResult && status !== 'critical' && !isStarting(output);
  const { startPeriodNs } = thresholds;
  const startsUntilMs = startPeriodNs && !hasSucceeded ? nowMs + startPeriodNs / 1e6 : undefined;
  return {
    status,
    output,
    successes: thresholds.successBeforePassing,
    failures: thresholds.failuresBeforeCritical,
    criticalSinceMs: status === 'critical' ? (startsUntilMs ?? nowMs) : undefined,
    startsUntilMs,
  };
}

/**
 * Continues a status from before a restart or a handover: it changes only after as many results as its thresholds ask for. A critical
 * check keeps its failures, or it would pass through `warning` again.
 */
export function resumed(state: CheckState): CheckState {
  if (isStarting(state.output)) return state;
  return { ...state, successes: 0, failures: state.status === 'critical' ? state.failures : 0 };
}

/** Applies the result of a probe. If the published status and output stay the same, the catalog is not updated. */
export function observe(state: CheckState, thresholds: Thresholds, seen: Observation, nowMs: number): CheckState {
  const isFailure = seen.status === 'critical';
  if (isFailure && nowMs < (state.startsUntilMs ?? -Infinity))
    return { ...state, output: seen.output && STARTING + seen.output };
  return (isFailure ? fail : succeed)({ ...state, startsUntilMs: undefined }, thresholds, seen, nowMs);
}

function succeed(state: CheckState, thresholds: Thresholds, seen: Observation, nowMs: number): CheckState {
  const counted = { ...state, successes: state.successes + 1, failures: 0 };
  return counted.successes >= thresholds.successBeforePassing ? publish(counted, seen, nowMs) : counted;
}

function fail(state: CheckState, thresholds: Thresholds, seen: Observation, nowMs: number): CheckState {
  const counted = { ...state, failures: state.failures + 1, successes: 0 };
  if (counted.failures >= thresholds.failuresBeforeCritical) return publish(counted, seen, nowMs);
  // The default warning threshold is the critical one, so that there is no warning before critical.
  const warningAt = thresholds.failuresBeforeWarning || thresholds.failuresBeforeCritical;
  return counted.failures >= warningAt ? publish(counted, { ...seen, status: 'warning' }, nowMs) : counted;
}

/** Sets the status without thresholds: TTL updates, expiry, aliases, maintenance. */
export function publish(state: CheckState, seen: Observation, nowMs: number): CheckState {
  const critical = seen.status === 'critical';
  return {
    ...state,
    status: seen.status,
    output: seen.output,
    criticalSinceMs: critical ? (state.criticalSinceMs ?? nowMs) : undefined,
  };
}

/** Whether the check has been critical for the whole period; a period of 0 means never. */
export function isOverdue(state: CheckState, periodMs: number, nowMs: number): boolean {
  return periodMs > 0 && state.criticalSinceMs !== undefined && nowMs - state.criticalSinceMs >= periodMs;
}
