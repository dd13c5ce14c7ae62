import { DISASTER_NAMES } from '../disasters';
import { OF_COMPONENTS } from '../discovery/incidents/of-components';
import { INCIDENT_NAMES } from '../discovery/simulate-discovery';
import { FAULT_NAMES, isOfComponent } from '../faults';
import { INCIDENTS } from '../federation/incidents';
import type { Switch } from '../variation/switches';

/** A run has at most `perRun` faults of one group. */
export interface FaultGroup {
  readonly kinds: readonly string[];
  readonly perRun: number;
}

export interface PlannedSearch {
  /** The option that names a run's faults. */
  readonly option: string;
  readonly seconds: number;
  readonly groups: readonly FaultGroup[];
  /** Returns whether this kind of fault can happen with these switches. */
  isPossible(kind: string, switches: readonly Switch[]): boolean;
}

export const SEARCHES = {
  discovery: {
    option: 'incidents',
    seconds: 10,
    groups: [{ kinds: INCIDENT_NAMES, perRun: 3 }],
    isPossible: (kind, switches) => switches.includes('apart') || !(kind in OF_COMPONENTS),
  },
  federation: {
    option: 'events',
    seconds: 10,
    groups: [{ kinds: Object.keys(INCIDENTS), perRun: 3 }],
    isPossible: (kind, switches) =>
      !switches.includes('no-tls') && !(kind.endsWith('-token') && switches.includes('no-acls')),
  },
  agents: {
    option: 'faults',
    seconds: 40,
    groups: [
      { kinds: DISASTER_NAMES, perRun: 1 },
      { kinds: FAULT_NAMES, perRun: 4 },
    ],
    isPossible: (kind, switches) => switches.includes('apart') || !isOfComponent(kind),
  },
} satisfies Record<string, PlannedSearch>;

export type SearchName = keyof typeof SEARCHES;
