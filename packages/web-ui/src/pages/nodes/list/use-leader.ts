import type { AnswerTo } from '../../../api/request';
import { useAnswer } from '../../../live/answers';

const EVERY_MS = 10_000;

/** The node name of the leader; undefined if there is none or the token may not know it. */
export function useLeader(): string | undefined {
  return leaderIn(useAnswer('GET /v1/operator/autopilot/state', {}, { everyMs: EVERY_MS }).value.data);
}

export const leaderIn = (state: AnswerTo<'GET /v1/operator/autopilot/state'> | undefined): string | undefined =>
  Object.values(state?.Servers ?? {}).find(({ Status }) => Status === 'leader')?.Name;
