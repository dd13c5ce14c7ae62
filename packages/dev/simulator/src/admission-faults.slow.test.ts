import { simulateAdmission } from './admission-faults';

it('no write gets around a deleted token, a schema or an approval', async () => {
  const sum = { deletions: 0, rules: 0, approvals: 0, accepted: 0, refused: 0, elections: 0 };
  for (let seed = 1; seed <= 4; seed++) {
    const { outcome, counts } = await simulateAdmission(seed);
    expect({ seed, ...outcome }).toMatchObject({ seed, kind: 'passed' });
    const all = { ...counts, elections: 'elections' in outcome ? outcome.elections : 0 };
    for (const name of Object.keys(sum) as (keyof typeof sum)[]) sum[name] += all[name];
  }
  expect(Math.min(...Object.values(sum))).toBeGreaterThan(10);
});

it.each([
  ['admitsByOldTables', 1, /was written with a deleted token/],
  ['admitsByOldTables', 1, /breaks a rule for keys/],
  ['ignoresUnappliedWrites', 1, /undoes an approved value/],
  ['deniesWithoutQuorum', 1, /was denied, although its token existed/],
] as const)('the planted bug %s is detected, with seed %i or a later one', async (bug, first, what) => {
  let found = '';
  for (let seed = first; seed < first + 300 && !what.test(found); seed++) {
    const { outcome } = await simulateAdmission(seed, bug);
    if (outcome.kind === 'unsafe') found = outcome.what;
  }
  expect(found).toMatch(what);
});
