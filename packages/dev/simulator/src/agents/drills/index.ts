import { withCluster, type ClusterOptions } from '../cluster';
import { absences } from './absences';
import { authorizations } from './authorizations';
import { bootstrapEntries } from './bootstrap';
import { certificateAlerts, certificateExpiry, certificateRenewal, tokenFiles } from './certificates';
import { crashLoop } from './crash-loop';
import { autopilot, forgottenNode, leaderDuties, newRelease, protectedLease } from './duties';
import { changingAddresses } from './guides/change-address';
import { compromisedClient, compromisedServer } from './guides/compromise';
import { enablingAcls } from './guides/enable-acls';
import { rebuiltCluster, rebuiltComponents } from './guides/rebuild';
import { dualStack, loneServer, oldGossip, onlyIpv6, taggedAddress } from './hosts';
import { idleTime } from './idle-time';
import { lateTenancy } from './late-tenancy';
import { cutOffAgent, tokenlessAgent } from './lone-agent';
import { lostRequests, silentServer } from './lost-requests';
import { dnsNames, openNames } from './names';
import {
  agedAnswers,
  changedAnswers,
  COUNTING_LIMIT,
  deniedAnswers,
  emptyServer,
  formerAnswers,
  mergedAnswers,
  revokedAnswers,
  storedAnswers,
} from './outages';
import { checkResults } from './probes';
import { fullNamespace } from './quotas';
import { deferredRecords } from './records';
import { refusals } from './refusals';
import { localRegistry } from './registry';
import { removedInstances } from './removals';
import { repeatedReads } from './repeated-reads';
import { invisibleRestart, movedRestart, shortPause, visibleShutdown, watchdog } from './restarts';
import { reusedNamespace } from './reused-namespace';
import { providerChanges, vaultLogin, vaultToken } from './vault';
import { canaryWaits, fullReplica } from './waits';

/** With an even seed, these drills run under a rate limit. */
const OUTAGES = {
  storedAnswers,
  revokedAnswers,
  deniedAnswers,
  agedAnswers,
  formerAnswers,
  mergedAnswers,
  changedAnswers,
  emptyServer,
  authorizations,
};

/** `npm run sim -- drills` selects the drills by these names. */
const DRILLS = {
  ...{ invisibleRestart, movedRestart, shortPause, visibleShutdown, watchdog },
  ...OUTAGES,
  ...{ certificateRenewal, certificateExpiry, certificateAlerts, tokenFiles },
  ...{ enablingAcls, changingAddresses, compromisedClient, compromisedServer, rebuiltCluster, rebuiltComponents },
  ...{ taggedAddress, dualStack, onlyIpv6, loneServer, oldGossip },
  ...{ leaderDuties, autopilot, newRelease, forgottenNode, protectedLease, vaultToken, vaultLogin },
  ...{ refusals, localRegistry, dnsNames, openNames, absences, deferredRecords },
  ...{ bootstrapEntries, checkResults, fullNamespace, canaryWaits, fullReplica },
  ...{ idleTime, cutOffAgent, tokenlessAgent, reusedNamespace, repeatedReads },
  ...{ lostRequests, silentServer, removedInstances, crashLoop, providerChanges, lateTenancy },
};

export type DrillName = keyof typeof DRILLS;
export const DRILL_NAMES = Object.keys(DRILLS) as readonly DrillName[];

/** Rejects if the drill finds its promise broken. */
export function runDrill(name: DrillName, options: Pick<ClusterOptions, 'seed' | 'print'>): Promise<void> {
  const { cluster: shape } = DRILLS[name];
  const limit = name in OUTAGES && options.seed % 2 === 0 && { settings: { ...shape.settings, ...COUNTING_LIMIT } };
  return withCluster({ layout: 'combined', ...shape, ...limit, ...options }, (cluster) => DRILLS[name].run(cluster));
}
