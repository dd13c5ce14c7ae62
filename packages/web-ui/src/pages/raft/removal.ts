import type { ServerState } from '../../live/autopilot';

/** Most voters must agree on each write. */
const majorityOf = (voters: number): number => Math.floor(voters / 2) + 1;

export interface Remaining {
  readonly voters: number;
  readonly working: number;
  /** How many more may fail. Negative: there is no quorum. */
  readonly tolerance: number;
}

/** Counts the voters that remain without one server. */
export function remainingWithout(id: string, servers: readonly ServerState[]): Remaining {
  const voters = servers.filter(({ ID, Status }) => ID !== id && Status !== 'non-voter');
  const working = voters.filter(({ Healthy }) => Healthy).length;
  return { voters: voters.length, working, tolerance: working - majorityOf(voters.length) };
}
