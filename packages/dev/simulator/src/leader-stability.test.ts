/** `npm run sim -- --links 1000` runs many seeds. */
import { firstSeedOfCommit } from './seeds-of-commit';
import { surveyLinks } from './leader-stability';

const SEEDS = 3;
const SECONDS = 20;
const first = firstSeedOfCommit(SEEDS);

it.each(['leader to one', 'one to leader', 'partial mesh', 'between followers'] as const)(
  `%s: there is no other election, and every write succeeds (seeds from ${first})`,
  async (fault) => {
    for (const servers of [3, 5]) {
      const survey = await surveyLinks(fault, servers, SECONDS, first, SEEDS);
      expect(survey).toMatchObject({ electionsMax: 0, termsMax: 0, availableMin: 1, violations: 0 });
    }
  },
  120_000,
);

it(`hub: the server that is connected with all becomes leader and stays it (seeds from ${first})`, async () => {
  const survey = await surveyLinks('hub', 5, SECONDS, first, SEEDS);
  // Of five servers, four may start an election without success before the hub does.
  expect(survey.availableMin).toBeGreaterThan(0.7);
  expect(survey.violations).toBe(0);
}, 120_000);
