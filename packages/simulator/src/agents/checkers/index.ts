import type { History } from '../history';
import { convergence, noHangs, noMissedChanges } from './changes';
import { noEarlyExpiry, noLeaks, noRemovals, oneLockHolder } from './cluster';
import { linearizableReads, noFalseAnswers, revocation, risingIndexes } from './reads';

/** The manual refers to the checkers by these names. */
export const CHECKERS = {
  ...{ linearizableReads, risingIndexes, noFalseAnswers, revocation, noMissedChanges, noHangs },
  ...{ oneLockHolder, noEarlyExpiry, noRemovals, noLeaks, convergence },
};

const SHOWN_MAX = 3;

/** The first findings of each checker, each after the checker's name. */
export const check = (history: History): string[] =>
  Object.entries(CHECKERS).flatMap(([name, checker]) =>
    [...checker(history)].slice(0, SHOWN_MAX).map((finding) => `${name}: ${finding}`),
  );
