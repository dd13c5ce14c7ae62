import { messageOf } from '@tribune/platform';
import type { IncidentName } from '../agents/discovery/simulate-discovery';
import { runDrill, type DrillName } from '../agents/drills';
import { simulate, type Run } from '../agents/run';
import type { Switch } from '../agents/variation/switches';

/** One run of the simulator. Returns the first promise that it finds broken. */
type Trial = () => Promise<string | undefined>;

const running =
  (run: Run): Trial =>
  async () =>
    (await simulate(run)).problems[0];

const discovery = (seed: number, seconds: number, switches: readonly Switch[], ...incidents: IncidentName[]): Trial =>
  running({ isDiscovery: true, seed, seconds, switches, incidents });

const drills = (...names: DrillName[]): Record<string, Trial> =>
  Object.fromEntries(names.map((name) => [name, () => runDrill(name, { seed: 1 }).then(() => undefined, messageOf)]));

/** A mutant has to survive all of these. Those that find the most for their CPU time come first. */
export const TRIALS: Readonly<Record<string, Trial>> = {
  ...drills('localRegistry', 'dnsNames', 'absences', 'deferredRecords'),
  ...drills('checkResults', 'fullNamespace', 'authorizations', 'canaryWaits', 'openNames', 'bootstrapEntries'),
  ...drills('idleTime', 'cutOffAgent', 'tokenlessAgent', 'reusedNamespace'),
  ...drills('lostRequests', 'silentServer', 'removedInstances', 'crashLoop', 'providerChanges', 'lateTenancy'),
  everyday: discovery(7, 50, []),
  ...drills(
    'refusals',
    'leaderDuties',
    'autopilot',
    'newRelease',
    'forgottenNode',
    'protectedLease',
    'invisibleRestart',
    'visibleShutdown',
  ),
  ...drills('storedAnswers', 'revokedAnswers', 'deniedAnswers', 'agedAnswers', 'formerAnswers'),
  ...drills('changedAnswers', 'emptyServer', 'vaultToken', 'fullReplica'),
  restarts: discovery(2, 8, ['apart', 'no-tls'], 'sick-node', 'restore', 'tokenless-agent', 'rolling-restart'),
  rebuild: discovery(6, 15, ['no-tls'], 'rebuild'),
  bare: discovery(4, 12, ['no-acls', 'no-tls'], 'deregistered-node', 'outage'),
  deaths: discovery(1, 8, [], 'dead-machine', 'dead-leader'),
  agents: running({ seed: 1, seconds: 30, faults: ['minority', 'crash', 'lost-disk', 'pause'] }),
};
