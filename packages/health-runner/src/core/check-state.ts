/**
 * The published state of one check, computed from the results of its probe. Pure.
 *
 *     result passing/warning ──► successes+1, failures=0 ──► published when successes ≥ successBeforePassing
 *     result critical        ──► failures+1, successes=0 ──► published when failures ≥ failuresBeforeCritical,
 *                                                            as `warning` when failures ≥ failuresBeforeWarning
 *
 * So a check that flaps faster than its thresholds keeps its state. They count from the first result, and a failure never improves
 * a status. A result that confirms the status changes the output at once.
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
  /** Successive results of the same kind, up to their threshold. */
  readonly successes: number;
  readonly failures: number;
  /** A success has been published since the check was registered or changed. */
  readonly hasSucceeded: boolean;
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
    successes: 0,
    failures: 0,
    hasSucceeded,
    criticalSinceMs: status === 'critical' ? (startsUntilMs ?? nowMs) : undefined,
    startsUntilMs,
  };
}

/** Returns the state of a check whose probe has changed. It keeps its status and its counters. */
export function redefined(state: CheckState, thresholds: Thresholds, nowMs: number): CheckState {
  const { startsUntilMs } = initialState(state, thresholds, nowMs, state.startsUntilMs === undefined);
  const criticalSinceMs = state.status === 'critical' ? (startsUntilMs ?? state.criticalSinceMs) : undefined;
  return { ...state, hasSucceeded: false, startsUntilMs, criticalSinceMs };
}

/** Whether an early run could end a slow start. A passing check has nothing to gain, and would only use up its thresholds. */
export const isRetriedSooner = ({ hasSucceeded, status }: CheckState): boolean => !hasSucceeded && status !== 'passing';

/** Applies the result of a probe. Returns the same object for a further success that changes nothing. */
export function observe(state: CheckState, thresholds: Thresholds, seen: Observation, nowMs: number): CheckState {
  const isFailure = seen.status === 'critical';
  if (isFailure && nowMs < (state.startsUntilMs ?? -Infinity))
    return { ...state, output: seen.output && STARTING + seen.output };
  return (isFailure ? fail : succeed)(state, thresholds, seen, nowMs);
}

function succeed(state: CheckState, thresholds: Thresholds, seen: Observation, nowMs: number): CheckState {
  const needed = thresholds.successBeforePassing || 1;
  const successes = Math.min(state.successes + 1, needed);
  const isConfirmed = seen.status === state.status;
  if (isConfirmed && state.hasSucceeded && successes === state.successes && seen.output === state.output) return state;
  const counted = { ...state, successes, failures: 0, startsUntilMs: undefined };
  return successes === needed || isConfirmed ? publish({ ...counted, hasSucceeded: true }, seen, nowMs) : counted;
}

function fail(state: CheckState, thresholds: Thresholds, seen: Observation, nowMs: number): CheckState {
  const needed = thresholds.failuresBeforeCritical || 1;
  const failures = Math.min(state.failures + 1, needed);
  const counted = { ...state, failures, successes: 0, startsUntilMs: undefined };
  if (failures === needed || state.status === 'critical') return publish(counted, seen, nowMs);
  // The default warning threshold is the critical one, so that there is no warning before critical.
  const warningAt = thresholds.failuresBeforeWarning || needed;
  return failures >= warningAt ? publish(counted, { ...seen, status: 'warning' }, nowMs) : counted;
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
