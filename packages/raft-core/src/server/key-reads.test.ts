import { UNLIMITED } from '@tribune/acl';
import { harness } from '@tribune/state-store/testing';
import { DEFAULT_TENANT, qualify } from '@tribune/tenancy';
import { readKey, type KeyReadParts } from './key-reads';

test('a key that is read in a batch is charged to the client of the agent', async () => {
  const store = harness();
  store.set('color', 'blue');
  const charge = jest.fn();
  const parts = {
    view: store.machine.view,
    access: { grantOf: () => ({ authorizer: UNLIMITED }) },
    limits: { countsReads: () => false },
    charge,
  } as unknown as KeyReadParts;
  const origin = { node: 'web-1', address: '10.0.0.9' };
  await readKey({ key: qualify(DEFAULT_TENANT, 'color'), token: 'secret', stale: true, ...origin }, parts);
  expect(charge.mock.calls).toMatchObject([[{ token: 'secret', origin, bytes: 4 }]]);
});
