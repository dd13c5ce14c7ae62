import * as discovery from './discovery/simulate-discovery';
import * as agents from './simulate-agents';

/** A seed of `sim agents`, or one of `sim discovery`. */
export type Run = agents.AgentsRun & discovery.DiscoveryRun & { readonly isDiscovery?: boolean | undefined };

/** A fault that Tribune has had, and how to put it back. */
export interface FormerFault extends Omit<Run, 'seed' | 'print'> {
  /** Each is the path of a compiled module below `packages`, a text in it, and what replaces that. */
  readonly edits: readonly (readonly [path: string, text: string, replacement: string])[];
  /** Only such a finding counts. */
  readonly shows: RegExp;
}

export const simulate = (run: Run): Promise<Pick<agents.AgentsResult, 'problems' | 'trace'>> =>
  run.isDiscovery ? discovery.simulateDiscovery(run) : agents.simulateAgents(run);

export const replayOf = (run: Run): string => (run.isDiscovery ? discovery : agents).replayOf(run);
