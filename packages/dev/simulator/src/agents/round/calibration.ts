import type { FormerFault, Run } from '../run';
import { planRound } from './plan';
import { SEARCHES } from './searches';

/** Returns the runs of a round that can show a former fault: those with its search, its switches and its kind of incident. The shortest come first. */
export function runsFor(fault: FormerFault, round: number): Run[] {
  const search = fault.isFederation ? 'federation' : fault.isDiscovery ? 'discovery' : 'agents';
  const { option, seconds } = SEARCHES[search];
  return planRound(round)
    .filter((run) => run.search === search && (fault.switches ?? []).every((one) => run.switches.includes(one)))
    .filter((run) => (fault[option] ?? []).every((kind) => run.faults.includes(kind)))
    .toSorted((a, b) => a.faults.length - b.faults.length)
    .map(({ seed, switches, faults }) => ({ ...fault, seed, switches, seconds, [option]: faults }));
}
