import {
  DEFAULT_TENANT,
  inPartition,
  isInTenant,
  isUnder,
  localName,
  qualify,
  qualifyLike,
  readable,
  tenant,
  tenantNameProblem,
  tenantOf,
} from './tenant';

const team = tenant('', 'Team');
const shop = tenant('eu', 'shop');

test('names of the default tenant are stored as they are', () => {
  expect([qualify(DEFAULT_TENANT, 'web'), inPartition('default', 'n1')]).toEqual(['web', 'n1']);
});

test.each(['web', '', 'a/b', 'inner\x1fmarker'])('the stored form of %j keeps its tenant and local name', (name) => {
  for (const one of [DEFAULT_TENANT, team, shop]) {
    const stored = qualify(one, name);
    expect([tenantOf(stored), localName(stored), qualifyLike(stored, 'db')]).toEqual([one, name, qualify(one, 'db')]);
  }
});

test('an empty prefix covers one tenant, and a wildcard one partition', () => {
  const keys = [DEFAULT_TENANT, team, tenant('', 'team-b'), shop].map((of) => qualify(of, 'k'));
  expect(keys.map((key) => isUnder('', key))).toEqual([true, false, false, false]);
  expect(keys.map((key) => isUnder(qualify(team, ''), key))).toEqual([false, true, false, false]);
  expect(keys.map((key) => isInTenant(tenant('', '*'), key))).toEqual([true, true, true, false]);
});

test('messages name tenants in the form of intentions', () => {
  expect(readable(`"${qualify(team, 'web')}" calls "${qualify(shop, 'db')}"`)).toBe('"team/web" calls "eu/shop/db"');
});

test('names of tenants are DNS labels', () => {
  const valid = ['a', 'Team-1', '-a', 'a-', 'a_b', '*', 'a\x1fb', 'a\n', 'a'.repeat(65)].filter(
    (name) => !tenantNameProblem(name),
  );
  expect(valid).toEqual(['a', 'Team-1']);
});
