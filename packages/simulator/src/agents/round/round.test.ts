import { allPairs, pairsOf, planRound, SEARCHES, simulateAgents, simulateDiscovery } from '../outside-jest';

test.each([1, 2])('round %d covers every pair, with a seed of its own for each run', (seed) => {
  const runs = planRound(seed);
  expect(new Set(runs.flatMap(pairsOf))).toEqual(new Set(allPairs()));
  expect(new Set(runs.map((run) => run.seed)).size).toBe(runs.length);
  expect(runs.length).toBeLessThan(65);
});

test('only impossible pairs are left out', () => {
  const pairs = [...allPairs()];
  expect(pairs).toContain('absent-gossip (discovery) with no-acls');
  expect(pairs).toContain('without no-acls, with no-tenants');
  expect(pairs).not.toContain('absent-gossip (discovery) without apart');
});

// An upgrade needs the build of a release, and separate components take twice as long.
const isCheap = ({ switches }) => !switches.includes('upgrade') && !switches.includes('apart');

test.each([
  ['discovery', simulateDiscovery],
  ['agents', simulateAgents],
])(
  'the first cheap run of %s in round 1 keeps every promise',
  async (search, simulate) => {
    const { seed, switches, faults } = planRound(1).find((run) => run.search === search && isCheap(run));
    const { option, seconds } = SEARCHES[search];
    expect((await simulate({ seed, switches, seconds, [option]: faults })).problems).toEqual([]);
  },
  1_800_000,
);
