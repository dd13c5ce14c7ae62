import { TestLog } from '../testing/consul-log';
import { compareStates } from './compare-states';

async function stateWith(Node, ServiceTags, Status = 'passing') {
  const Check = { Node, CheckID: 'alive', ServiceID: 'web', ServiceTags, Status };
  const records = [{ Node: 'db' }, { Node, Service: { ID: 'web', Service: 'web' } }, { Node, Check }];
  return (await TestLog.after(...records.map((record) => [0, record]))).tables;
}

test("what Consul's snapshots and restores do not keep is no difference", async () => {
  const first = await stateWith('DB', ['old']);
  expect(compareStates(first, await stateWith('db', ['new']), true).differences).toEqual([]);
  expect(compareStates(first, await stateWith('db', ['new'], 'critical'), true).differences).toMatchObject([
    { kind: 'check', name: 'db/alive', fields: ['status'] },
  ]);
});
