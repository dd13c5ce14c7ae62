import { withCluster, type ClusterOptions } from '../cluster';
import { certificateExpiry, certificateRenewal, tokenFiles } from './certificates';
import { loneServer, oldGossip, taggedAddress } from './hosts';
import { agedAnswers, deniedAnswers, storedAnswers } from './outages';
import { invisibleRestart, visibleShutdown } from './restarts';

/** The manual refers to the drills by these names. */
const DRILLS = {
  ...{ invisibleRestart, visibleShutdown, storedAnswers, deniedAnswers, agedAnswers },
  ...{ certificateRenewal, certificateExpiry, tokenFiles, taggedAddress, loneServer, oldGossip },
};

export type DrillName = keyof typeof DRILLS;
export const DRILL_NAMES = Object.keys(DRILLS) as readonly DrillName[];

/** Rejects if the drill finds its promise broken. */
export const runDrill = (name: DrillName, options: Pick<ClusterOptions, 'seed' | 'print'>): Promise<void> =>
  withCluster({ ...DRILLS[name].cluster, ...options }, (cluster) => DRILLS[name].run(cluster));
