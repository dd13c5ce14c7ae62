import * as discovery from './discovery/simulate-discovery';
import * as federation from './federation/simulate-federation';
import * as agents from './simulate-agents';
import * as years from './years/simulate-years';

/** A seed of `sim agents`, `sim discovery`, `sim federation` or `sim years`. */
export type Run = agents.AgentsRun &
  discovery.DiscoveryRun &
  federation.FederationRun &
  years.YearsRun & {
    readonly isDiscovery?: boolean | undefined;
    readonly isYears?: boolean | undefined;
    readonly isFederation?: boolean | undefined;
  };

/** A fault that Tribune has had, and how to put it back. */
export interface FormerFault extends Omit<Run, 'seed' | 'print'> {
  /** Each is the path of a compiled module below `packages`, a text in it, and what replaces that. */
  readonly edits: readonly (readonly [path: string, text: string, replacement: string])[];
  /** Only such a finding counts. */
  readonly shows: RegExp;
}

export function simulate(run: Run): Promise<Pick<agents.AgentsResult, 'problems' | 'trace' | 'exceededSizes'>> {
  if (run.isYears) return years.simulateYears(run);
  if (run.isFederation) return federation.simulateFederation(run);
  return run.isDiscovery ? discovery.simulateDiscovery(run) : agents.simulateAgents(run);
}

export function replayOf(run: Run): string {
  if (run.isYears) return years.replayOf(run);
  if (run.isFederation) return federation.replayOf(run);
  return (run.isDiscovery ? discovery : agents).replayOf(run);
}
