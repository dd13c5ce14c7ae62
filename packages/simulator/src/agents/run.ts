import * as discovery from './discovery/simulate-discovery';
import * as federation from './federation/simulate-federation';
import * as agents from './simulate-agents';

/** A seed of `sim agents`, `sim discovery` or `sim federation`. */
export type Run = agents.AgentsRun &
  discovery.DiscoveryRun &
  federation.FederationRun & {
    readonly isDiscovery?: boolean | undefined;
    readonly isFederation?: boolean | undefined;
  };

/** A fault that Tribune has had, and how to put it back. */
export interface FormerFault extends Omit<Run, 'seed' | 'print'> {
  /** Each is the path of a compiled module below `packages`, a text in it, and what replaces that. */
  readonly edits: readonly (readonly [path: string, text: string, replacement: string])[];
  /** Only such a finding counts. */
  readonly shows: RegExp;
}

export function simulate(run: Run): Promise<Pick<agents.AgentsResult, 'problems' | 'trace'>> {
  if (run.isFederation) return federation.simulateFederation(run);
  return run.isDiscovery ? discovery.simulateDiscovery(run) : agents.simulateAgents(run);
}

export function replayOf(run: Run): string {
  if (run.isFederation) return federation.replayOf(run);
  return (run.isDiscovery ? discovery : agents).replayOf(run);
}
