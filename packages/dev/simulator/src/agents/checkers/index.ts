import type { History } from '../history';
import { completeStreams, convergence, majorityServes, noHangs, noMissedChanges } from './changes';
import {
  eventualLeader,
  lastingClients,
  noEarlyExpiry,
  noLeaks,
  noRemovals,
  oneLockHolder,
  validCertificates,
} from './cluster';
import { steadyCommits, trueHealth } from './progress';
import { linearizableReads, noFalseAnswers, revocation, risingIndexes } from './reads';
import { completeRestores, stillPromised } from './rollbacks';

/** The manual refers to the checkers by these names. */
export const CHECKERS = {
  ...{ linearizableReads, risingIndexes, noFalseAnswers, revocation, noMissedChanges, noHangs, majorityServes },
  ...{ oneLockHolder, noEarlyExpiry, noRemovals, noLeaks, validCertificates, completeRestores, convergence },
  ...{ completeStreams, eventualLeader, lastingClients, steadyCommits, trueHealth },
};

const SHOWN_MAX = 3;

/** The first findings of each checker, each after the checker's name. */
export function check(history: History): string[] {
  const promised = stillPromised(history);
  return Object.entries(CHECKERS).flatMap(([name, checker]) =>
    [...checker(promised)].slice(0, SHOWN_MAX).map((finding) => `${name}: ${finding}`),
  );
}
