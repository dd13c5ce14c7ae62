import { DISASTER_NAMES, DISASTER_STAGES } from '../disasters';
import { OF_COMPONENTS } from '../discovery/incidents/of-components';
import { INCIDENT_NAMES } from '../discovery/simulate-discovery';
import { FAULT_NAMES, isOfComponent, stallsWrites } from '../faults';
import { OF_DATACENTERS, OF_REPLICATION } from '../federation/incidents';
import { PROCEDURES } from '../federation/procedures';
import type { Switch } from '../variation/switches';

/** The option that names a run's faults, and the value of its `--seconds`. */
export const SEARCHES = {
  discovery: { option: 'incidents', seconds: 5 },
  federation: { option: 'events', seconds: 5 },
  agents: { option: 'faults', seconds: 30 },
} as const;

export type SearchName = keyof typeof SEARCHES;

/** Kinds of fault that can happen in the same clusters. */
export interface Family {
  readonly search: SearchName;
  /** Each list is dealt evenly into `parts`. The start of a run costs about as much as one fault, so a part has several. */
  readonly lists: readonly (readonly string[])[];
  readonly parts: number;
  /** Each of these ends one run. */
  readonly endings?: readonly string[];
  /** These faults need such a switch to be on, or off. */
  readonly fixed?: Readonly<Partial<Record<Switch, boolean>>>;
}

const isOrdinary = (name: string): boolean => !isOfComponent(name) && !stallsWrites(name);

/** The longest runs come first, so that all cores finish together. */
export const FAMILIES: readonly Family[] = [
  { search: 'discovery', lists: [Object.keys(OF_COMPONENTS)], parts: 2, fixed: { apart: true } },
  { search: 'discovery', lists: [INCIDENT_NAMES.filter((name) => !(name in OF_COMPONENTS))], parts: 2 },
  { search: 'agents', lists: [...DISASTER_STAGES, FAULT_NAMES].map((names) => names.filter(isOrdinary)), parts: 3 },
  {
    search: 'agents',
    lists: [[...DISASTER_NAMES, ...FAULT_NAMES].filter(stallsWrites)],
    parts: 1,
    fixed: { upgrade: false },
  },
  {
    search: 'federation',
    lists: [OF_DATACENTERS],
    parts: 2,
    endings: Object.keys(PROCEDURES),
    fixed: { 'no-tls': false },
  },
  {
    search: 'federation',
    lists: [Object.keys(OF_REPLICATION)],
    parts: 1,
    fixed: { 'no-tls': false, 'no-acls': false },
  },
  { search: 'agents', lists: [FAULT_NAMES.filter(isOfComponent)], parts: 1, fixed: { apart: true } },
  // In the other families, the run with ACLs is also the one with `down-deny`, which serves no stored answers.
  {
    search: 'discovery',
    lists: [['outage', 'rebuild']],
    parts: 1,
    fixed: { 'no-acls': false, 'down-deny': false, 'no-stored-answers': false },
  },
];
