import { messageOf } from '@tribune/platform';
import type { IncidentName } from '../agents/discovery/simulate-discovery';
import { DRILL_NAMES, runDrill } from '../agents/drills';
import { simulate, type Run } from '../agents/run';

/** One run of the simulator. Returns the first promise that it finds broken. */
type Trial = () => Promise<string | undefined>;

const running =
  (run: Run): Trial =>
  async () =>
    (await simulate(run)).problems[0];

const discovery = (seed: number, seconds: number, ...incidents: IncidentName[]): Trial =>
  running({ isDiscovery: true, seed, seconds, incidents });

const drills = DRILL_NAMES.map((name): [string, Trial] => [
  name,
  () => runDrill(name, { seed: 1 }).then(() => undefined, messageOf),
]);

/** What a mutant has to survive, the most deadly first. */
export const TRIALS: Readonly<Record<string, Trial>> = {
  everyday: discovery(8, 35),
  restarts: discovery(2, 12, 'agent-restart', 'restore', 'rolling-restart'),
  operators: discovery(3, 8, 'deregistered-node', 'tokenless-agent', 'drained-node'),
  deaths: discovery(4, 8, 'dead-machine', 'dead-leader'),
  partitions: discovery(5, 15, 'isolated-agent', 'isolated-leader'),
  rebuild: discovery(6, 15, 'rebuild'),
  outage: discovery(1, 110, 'outage'),
  agents: running({ seed: 1, seconds: 30, faults: ['minority', 'crash', 'lost-disk', 'pause'] }),
  ...Object.fromEntries(drills),
};
