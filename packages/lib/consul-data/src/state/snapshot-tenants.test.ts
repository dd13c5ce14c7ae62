import { Readable } from 'node:stream';
import { ACL_KINDS, policyOf } from '@tribune/acl';
import { NAMESPACE } from '@tribune/model';
import { hasTenants, namespaceOf, partitionOf, StateMachine } from '@tribune/state-store';
import { qualify, readable, tenant } from '@tribune/tenancy';
import { readConsulArchive } from '../archive/snapshot-archive';
import { exportToConsul } from '../export/consul-export';
import { consulArchiveOf, ENTERPRISE_RECORDS } from '../testing';
import { ConsulRows } from './consul-rows';

async function read(archive) {
  const machine = new StateMachine();
  const builder = machine.restore(50);
  const rows = new ConsulRows((chunk) => builder.push(chunk));
  await readConsulArchive(Readable.from(archive), (record) => rows.add(record));
  await rows.flush();
  builder.finish();
  return { tables: machine.view.tables, inferred: rows.inferred, unsupported: [...rows.unsupported] };
}
const imported = async (records) => read([await consulArchiveOf(records)]);
const team = tenant('', 'team');

test('rows keep their tenants, and missing tenants are inferred and named', async () => {
  const { tables, inferred, unsupported } = await imported(ENTERPRISE_RECORDS);
  expect([hasTenants(tables), inferred, unsupported]).toEqual([true, ['namespace eu/shop'], []]);
  expect([...tables.kv.rows()].map(({ key }) => readable(key))).toEqual([
    'old/left',
    'team/color',
    'eu/shop/color',
    'color',
  ]);
  expect([...tables.services.rows()].map(({ node, id }) => readable(`${node} ${id}`)).sort()).toEqual([
    'eu/default/n1 eu/shop/web',
    'n1 team/web',
    'n1 web',
  ]);
  expect(tables.sessions.dependingOn('n1', qualify(team, 'alive'))).toMatchObject([{ tenant: team }]);
  expect(namespaceOf(tables, team)).toMatchObject({
    Description: 'A team',
    Meta: { owner: 'ann' },
    ACLs: { PolicyDefaults: [expect.any(String)] },
  });
  expect(namespaceOf(tables, tenant('', 'old'))?.DeletedAt).toBe('2025-01-02T00:00:00Z');
  expect(partitionOf(tables, 'eu')).toEqual({ Description: 'Europe', DisableGossip: true });
});

test('records of unknown types are counted, and the tenants are inferred without them', async () => {
  const { tables, inferred, unsupported } = await imported([
    [2, { Key: 'a', Namespace: 'shop', Partition: 'eu' }],
    [64, { Name: 'shop', Licence: 'x' }],
    [65, { Name: 'ambiguous' }],
  ]);
  expect([inferred, unsupported]).toEqual([
    ['partition eu', 'namespace eu/shop'],
    [['objects of Consul Enterprise', 2]],
  ]);
  expect(tables.entries.ofKind(NAMESPACE)).toHaveLength(1);
});

test('a snapshot that uses only the default tenant leaves the switch off, and so do blocks from the community edition', async () => {
  const { tables, unsupported } = await imported([
    [2, { Key: '\x1fa\x1fb\x1fc', Namespace: 'default' }],
    [19, { ID: 'p', Name: 'p', Rules: 'namespace_prefix "" { acl = "write" }' }],
    [64, { Name: 'default', Description: 'Builtin Default Namespace' }],
  ]);
  expect([hasTenants(tables), unsupported, policyOf(tables.entries.get(ACL_KINDS.policy, 'p')!).HasBlocks]).toEqual([
    false,
    [],
    undefined,
  ]);
});

test.each([
  [{ Key: '\x1fdefault\x1fteam\x1fcolor' }, 'U+001F'],
  [{ Key: 'a', Namespace: 'a\x1fb' }, 'Namespace "a\\x1fb" must consist of'],
])('a snapshot with tenants and the key %j is refused', async (key, problem) => {
  await expect(imported([...ENTERPRISE_RECORDS, [2, key]])).rejects.toThrow(problem);
});

test('the export has only the default tenant, without references to others, and names the rest', async () => {
  const denyAll = {
    Kind: 'service-intentions',
    Name: '*',
    Namespace: '*',
    Sources: [{ Name: '*', Namespace: '*', Action: 'deny' }],
  };
  const { tables } = await imported([...ENTERPRISE_RECORDS, [22, denyAll]]);
  const exported = await exportToConsul(tables, 50, 0);
  expect(exported.omissions.map(({ what, name }) => `${what}: ${name}`).sort()).toEqual([
    'auth methods that choose a namespace: sso',
    'configuration entries that refer to other namespaces or partitions: service-resolver/api',
    'intentions from other namespaces or partitions: db',
    'namespaces: old',
    'namespaces: team',
    'objects of another partition or namespace: default/old (1)',
    'objects of another partition or namespace: default/team (9)',
    'objects of another partition or namespace: eu/default (2)',
    'objects of another partition or namespace: eu/shop (2)',
    'partitions: eu',
    'prepared queries for other namespaces or partitions: 77777777-1111-1111-1111-111111111111',
    'the blocks of a policy (its rules for default are kept): discovery',
  ]);
  const { tables: back } = await read(exported.archive());
  const sources = (name: string) =>
    JSON.parse(back.entries.get('service-intentions', name)!.value).Sources.map(({ Name }) => Name);
  expect([hasTenants(back), back.kv.size, back.services.size, back.sessions.size, sources('db'), sources('*')]).toEqual(
    [false, 1, 1, 0, ['api'], ['*']],
  );
  expect(back.entries.ofKind(ACL_KINDS.policy).map((row) => policyOf(row).Rules)).toEqual([
    'node_prefix "" { policy = "read" }\nservice_prefix "" { policy = "read" }',
  ]);
});
