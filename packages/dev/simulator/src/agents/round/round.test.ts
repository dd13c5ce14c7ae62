import { allPairs, clusterOptionsOf, pairsOf, planRound } from '../outside-jest';

test.each([1, 2])('round %d covers every pair, with a seed of its own for each run', (seed) => {
  const runs = planRound(seed);
  const covered = new Set(runs.flatMap(pairsOf));
  expect([...allPairs()].filter((pair) => !covered.has(pair))).toEqual([]);
  expect(new Set(runs.map((run) => run.seed)).size).toBe(runs.length);
  expect(runs.length).toBeLessThan(65);
});

test('every kind of fault meets a cluster in which a setting has its effect', () => {
  const runs = planRound(1).map((run) => ({ ...run, ...clusterOptionsOf({ ...run, builds: { previous: '/' } }, {}) }));
  const kindsWhere = (holds) => new Set(runs.filter(holds).flatMap(({ faults }) => faults));
  const procedures = ['promotion', 'new-primary', 'retired-secondary', 'retired-peer'];
  const all = [...kindsWhere(() => true)];
  expect(all).toEqual(expect.arrayContaining([...procedures, 'rebuilt-primary', 'rebuilt-secondary']));
  for (const key of ['down_policy', 'token_ttl']) {
    const met = kindsWhere(({ hasAcls, acl }) => hasAcls && key in acl);
    expect(all.filter((kind) => !met.has(kind) && !procedures.includes(kind))).toEqual([]);
  }
  const storesAnswers = ({ hasAcls, acl, settings }) => hasAcls && !acl.down_policy && settings.stored_answers.services;
  expect([...kindsWhere((run) => storesAnswers(run) && run.serverSettings.limits)]).toContain('outage');
});

test('only impossible pairs are left out', () => {
  const pairs = [...allPairs()];
  expect(pairs).toContain('absent-gossip (discovery) with no-acls');
  expect(pairs).toContain('without no-acls, with no-tenants');
  expect(pairs).not.toContain('absent-gossip (discovery) without apart');
});
