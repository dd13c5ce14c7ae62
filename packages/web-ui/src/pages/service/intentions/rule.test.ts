import { decidingRule, isOfHere, ruleSeenFrom } from './rule';

const shop = { partition: 'default', namespace: 'shop' };
const from = (SourceNS, SourceName, SourcePartition = 'default') =>
  ruleSeenFrom(shop, {
    SourceNS,
    SourceName,
    SourcePartition,
    DestinationNS: 'shop',
    DestinationName: 'db',
    DestinationPartition: 'default',
  });
const rules = [from('a', 'web'), from('shop', 'web', 'eu'), from('a', '*'), from('shop', '*'), from('*', '*')];

test.each([
  ['a/web', 'a/web'],
  ['a/api', 'a/*'],
  ['web', '*'],
  ['b/web', '*/*'],
  ['eu/shop/web', 'eu/shop/web'],
  ['eu/a/web', undefined],
])('a call from %s is decided by the rule for %s', (source, name) => {
  expect(decidingRule(rules, source, 'db')?.SourceName).toBe(name);
});

test.each([
  ['cart', 'default/db', true],
  ['a/web', 'db', true],
  ['*/*', 'default/db', true],
  ['a/*', 'default/db', false],
])('%s → %s belongs in the list of this namespace: %s', (SourceName, DestinationName, isListed) => {
  expect(isOfHere({ SourceName, DestinationName })).toBe(isListed);
});
