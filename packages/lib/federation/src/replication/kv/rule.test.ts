import { qualify, tenant } from '@tribune/tenancy';
import { keyRule } from '../../testing/replication-rule';
import { nameIn } from './rule';

const ofTeam = qualify(tenant('', 'team'), 'key');

test('a rule for all keys does not copy those of other tenants', () => {
  expect(['key', ofTeam].map((key) => nameIn(key, '', keyRule({})))).toEqual(['key', undefined]);
});

test('a copy cannot become a key of another tenant by losing its prefix', () => {
  const rule = keyRule({ prefix: 'shared/', destination: '' });
  expect(nameIn(`shared/${ofTeam}`, 'shared/', rule)).toBeUndefined();
});

test('no rule copies the record of a directory, or makes one', () => {
  expect(nameIn('tribune/apply/shop', '', keyRule({}))).toBeUndefined();
  expect(nameIn('app/apply/shop', 'app/', keyRule({ prefix: 'app/', destination: 'tribune/' }))).toBeUndefined();
});
