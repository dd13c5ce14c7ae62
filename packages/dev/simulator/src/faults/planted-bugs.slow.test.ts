/** Proves that the checkers work: each planted bug must be detected within a thousand seeds. */
import { simulate } from '../simulate';
import { type Bug, bugSeeds, bugProfiles } from './planted-bugs';

const SEEDS_MAX = 1000;
const found = Object.entries(bugSeeds) as [Bug, number][];

const isFound = async (bug: Bug, seed: number): Promise<boolean> =>
  (await simulate(seed, bugProfiles[bug], bug)).kind !== 'passed';

async function isFoundWithin(bug: Bug, recorded: number): Promise<boolean> {
  if (await isFound(bug, recorded)) return true;
  for (let seed = 1; seed <= SEEDS_MAX; seed++) if (await isFound(bug, seed)) return true;
  return false;
}

it('there are at least ten planted bugs', () => expect(found.length).toBeGreaterThanOrEqual(10));

it.each(found)(
  '%s is detected, with seed %i or another',
  async (bug, seed) => {
    expect(await isFoundWithin(bug, seed)).toBe(true);
  },
  600_000,
);

it.each(found)(
  'without %s the same profile has no violation',
  async (bug, seed) => {
    expect(await simulate(seed, bugProfiles[bug])).toMatchObject({ kind: 'passed' });
  },
  60_000,
);
