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
