import type { AnswerTo } from '../../../api/request';
import type { HealthState } from '../../../parts/health';
import { healthOfStatus, overrideKindOf } from '../instance';

export type Timeline = AnswerTo<'GET /v1/health/timeline/service/{service}'>;
export type CheckTimeline = Timeline['Instances'][number]['Checks'][number];
/** `Status` is that of a check after the change; before it if the check was removed. */
export type Change = CheckTimeline['Changes'][number];

/** A time in which a check had the same state. `absent`: it was not registered. */
export interface Stretch {
  readonly state: HealthState | 'absent';
  readonly fromMs: number;
  readonly toMs: number;
}

const isRemoval = ({ Action }: Change): boolean => /^(removed|maintenance off|drain off|node left)/.test(Action);

/** From the start of the timeline until now, without gaps. */
export function stretchesOf(
  { CheckID, AtStart, Changes }: CheckTimeline,
  startMs: number,
  nowMs: number,
): readonly Stretch[] {
  const stateOf = (status: string): Stretch['state'] =>
    status === '' ? 'absent' : overrideKindOf({ CheckID }) ? 'maintenance' : healthOfStatus(status);
  const stretches: Stretch[] = [];
  let state = stateOf(AtStart);
  let fromMs = startMs;
  for (const change of Changes) {
    const next = stateOf(isRemoval(change) ? '' : (change.Status ?? ''));
    if (next === state) continue;
    const atMs = Date.parse(change.Time);
    if (atMs > fromMs) stretches.push({ state, fromMs, toMs: atMs });
    [state, fromMs] = [next, Math.max(fromMs, atMs)];
  }
  return [...stretches, { state, fromMs, toMs: Math.max(nowMs, fromMs) }];
}
