import { PEERING } from '@tribune/model';
import { Tables } from '@tribune/state-store';
import { peeringRecords } from './peering-records';

test('a secret that is not a UUID is named and left out, because Consul would not start with it', () => {
  const [ID, active] = ['11111111-2222-3333-4444-555555555555', '99999999-2222-3333-4444-555555555555'];
  const peering = {
    ID,
    Name: 'west',
    State: 'ACTIVE',
    Remote: {},
    secret: 'ab'.repeat(32),
    stream: { secret: active },
  };
  const tables = new Tables();
  const row = { kind: PEERING, name: 'west', session: '', createIndex: 1, modifyIndex: 1 };
  tables.entries.put({ ...row, value: JSON.stringify(peering) });
  const [, secrets, ...omissions] = [...peeringRecords(tables)];
  expect([String(secrets).includes(active), String(secrets).includes('abab')]).toEqual([true, false]);
  expect(omissions).toEqual([{ what: 'unused peering tokens (generate a new one)', name: 'west' }]);
});
