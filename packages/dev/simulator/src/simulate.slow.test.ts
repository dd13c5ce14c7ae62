import { profileOf, profiles, rotatedProfiles, type ProfileName } from './faults/profiles';
import knownSeeds from './seeds.json';
import { firstSeedOfCommit } from './seeds-of-commit';
import { simulate } from './simulate';

/** SIM_SEEDS and SIM_FIRST select other seeds; `npm run sim` searches for hours. */
const SEEDS = Number(process.env['SIM_SEEDS'] ?? 27);
const PER_PROFILE = Math.ceil(SEEDS / rotatedProfiles.length);
const FIRST = Number(process.env['SIM_FIRST'] ?? firstSeedOfCommit(PER_PROFILE));

async function replay(seed: number, profile: ProfileName): Promise<void> {
  const outcome = await simulate(seed, profileOf(profile));
  if (outcome.kind === 'passed') return;
  throw new Error(`npm run sim -- --seed ${seed} --profile ${profile}: ${outcome.kind}: ${outcome.what}`);
}

describe.each(rotatedProfiles)('a cluster of production nodes, profile %s', (name) => {
  it(`is correct with ${PER_PROFILE} seeds from ${FIRST} on`, async () => {
    for (let seed = FIRST; seed < FIRST + PER_PROFILE; seed++) await replay(seed, name);
  }, 240_000);
});

it('is correct with seeds that failed before', async () => {
  for (const { seed, profile } of knownSeeds) await replay(seed, profile as ProfileName);
}, 240_000);

it('the same seed gives the same history', async () => {
  const [one, other] = [await simulate(3, profiles.everything), await simulate(3, profiles.everything)];
  expect(one).toMatchObject({ kind: 'passed', operations: expect.any(Number) as number });
  expect(other).toEqual(one);
}, 60_000);
