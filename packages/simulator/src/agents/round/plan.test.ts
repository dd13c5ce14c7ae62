import { allPairs, pairsOf, planRound } from '../outside-jest';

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
