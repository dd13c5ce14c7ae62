import { chosenAddress, deregistration, keyWrite, registration, sessionWrite, transaction } from './catalog-writes';
import { entryWrite, intentionWrite } from './entry-writes';
import { aclWrite, operatorWrite, queryWrite } from './operator-writes';
import type { Dice, Write } from './write';

const WEIGHTS: readonly (readonly [generate: (dice: Dice) => Write, weight: number])[] = [
  [registration, 8],
  [deregistration, 6],
  [keyWrite, 4],
  [sessionWrite, 2],
  [transaction, 5],
  [chosenAddress, 1],
  [entryWrite, 16],
  [intentionWrite, 2],
  [queryWrite, 3],
  [aclWrite, 6],
  [operatorWrite, 1],
];
const GENERATORS = WEIGHTS.flatMap(([generate, weight]) => Array.from({ length: weight }, () => generate));

/** Returns a write of any kind. About a third of them are invalid, by themselves or because of earlier ones. */
export const randomWrite = (dice: Dice): Write => dice.pick(...GENERATORS)(dice);
