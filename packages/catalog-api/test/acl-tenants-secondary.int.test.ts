import { NAMESPACE, PARTITION, TENANCY } from '@tribune/model';
import { eventually } from '@tribune/testkit';
import { jsonOf } from './harness/ask';
import { FederatedDatacenter } from './harness/federated-datacenter';

const SECRET = '99999999-1111-2222-3333-444444444444';
const READ = 'key_prefix "" { policy = "read" }';

let primary: FederatedDatacenter;
let secondary: FederatedDatacenter;

const create = async (line: string, body: object): Promise<any> => jsonOf(await primary.ask(line, body));
const set = (kind: string, name: string, value = {}) =>
  primary.state.apply({ type: 'entry-set', kind, name, value: JSON.stringify(value) });

beforeAll(async () => {
  primary = await new FederatedDatacenter('dc1', { managementToken: SECRET }).start();
  set(TENANCY.kind, TENANCY.name);
  const { ID } = await create('PUT /v1/acl/policy', { Name: 'shared', Rules: `namespace "other" { ${READ} }` });
  set(NAMESPACE, 'team', { ACLs: { PolicyDefaults: [ID] } });
  set(NAMESPACE, 'other');
  set(PARTITION, 'eu');
  await create('PUT /v1/acl/policy?ns=team', { Name: 'own', Rules: READ });
});
afterEach(() => secondary.stop());
afterAll(() => primary.stop());

test.each([true, false])(
  'a token of a namespace has the same permissions in a secondary datacenter (token replication: %s)',
  async (replicatesTokens) => {
    const ofTeam = await create('PUT /v1/acl/token?ns=team', { Policies: [{ Name: 'own' }] });
    const ofPartition = await create('PUT /v1/acl/token?partition=eu', {});
    const options = {
      primaryDatacenter: 'dc1',
      managementToken: SECRET,
      replicationToken: SECRET,
      api: { replicatesTokens },
    };
    secondary = await new FederatedDatacenter('dc2', options).start();
    secondary.knows(primary);
    await eventually('the namespace', () => secondary.state.view.tables.entries.get(NAMESPACE, 'team'));
    const status = async (query: string, { SecretID }) =>
      (await secondary.ask(`GET /v1/kv/a${query}`, undefined, SecretID)).status;
    await eventually('the defaults of the namespace', async () => (await status('?ns=other', ofTeam)) === 404);
    await eventually('the own policy', async () => (await status('', ofTeam)) === 404);
    expect(await status('?ns=default', ofTeam)).toBe(403);
    expect((await secondary.ask('GET /v1/acl/token/self', undefined, ofPartition.SecretID)).status).toBe(403);
  },
);
