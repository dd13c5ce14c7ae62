/**
 * Says when the catalog gets the new output of a check that is not passing. Pure. A new reason is written at once, but some outputs
 * differ in every run, so the pause after each write doubles.
 */
export interface ReasonPace {
  readonly writtenAtMs: number;
  readonly pauseMs: number;
}

const PAUSE_MS = { min: 2_000, max: 60_000 };

export const reasonDelayMs = (pace: ReasonPace | undefined, nowMs: number): number =>
  pace ? Math.max(0, pace.writtenAtMs + pace.pauseMs - nowMs) : 0;

/** Returns the pace after a further write. It begins again when the output has been steady for a while. */
export function paceAfterWrite(pace: ReasonPace | undefined, nowMs: number): ReasonPace {
  const isSteady = !pace || nowMs - pace.writtenAtMs > 2 * PAUSE_MS.max;
  return { writtenAtMs: nowMs, pauseMs: isSteady ? PAUSE_MS.min : Math.min(2 * pace.pauseMs, PAUSE_MS.max) };
}
