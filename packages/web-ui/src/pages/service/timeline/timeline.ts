import type { AnswerTo } from '../../../api/request';
import type { HealthState } from '../../../parts/health';
import { healthOfStatus, overrideKindOf, type Check } from '../instance';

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

/** The longest span of a timeline. */
export const WEEK = '7d';

export const isRemoval = ({ Action }: Change): boolean => /^(removed|maintenance off|drain off|node left)/.test(Action);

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

/** When a check got its present status. Undefined if that was before the timeline, or if the timeline does not have it yet. */
export function failingSince(
  { Start, Nodes, Instances }: Timeline,
  { Node, CheckID, Status }: Pick<Check, 'Node' | 'CheckID' | 'Status'>,
): number | undefined {
  const checks = [...Nodes, ...Instances].flatMap((owner) => (owner.Node === Node ? owner.Checks : []));
  const lane = checks.find((one) => one.CheckID === CheckID);
  const startMs = Date.parse(Start);
  const last = lane && stretchesOf(lane, startMs, startMs).at(-1)!;
  return last?.state === healthOfStatus(Status) && last.fromMs > startMs ? last.fromMs : undefined;
}
