import { generateKeyPairSync } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { eventually } from '@tribune/testkit';
import { run } from '../src/run';
import { FakeTerminal } from './fake-terminal';
import { CliAgent } from './cli-agent';

const TOKEN = 'e95b599e-166e-7d80-08ad-aee76e7ddf19';

let agent;
beforeAll(async () => {
  const acl = `acl { enabled = true default_policy = "deny" tokens { initial_management = "${TOKEN}" agent = "${TOKEN}" } }`;
  agent = await CliAgent.start(acl, TOKEN);
});
beforeEach(() => tribune('operator tenancy enable'));
afterEach(async () => {
  for (const kind of ['partition', 'namespace']) {
    const others = async () => (await json(`${kind} list -format=json`)).filter(({ Name }) => Name !== 'default');
    for (const { Name } of await others()) await tribune(`${kind} delete ${Name}`);
    await eventually(async () => (await others()).length === 0);
  }
  await tribune('kv delete old');
});
afterAll(() => agent.stop());

/** Returns the output of a command that must succeed. Words with spaces follow the line. */
async function tribune(line, ...more) {
  const { code, stdout, stderr } = await agent.run(...line.split(' '), ...more);
  expect({ line, code, stderr }).toEqual({ line, code: 0, stderr: '' });
  return stdout;
}
const json = async (line, ...more) => JSON.parse(await tribune(line, ...more));
const refusal = async (line, ...more) => (await agent.run(...line.split(' '), ...more)).stderr;

function file(name, text) {
  writeFileSync(agent.path(name), text);
  return agent.path(name);
}

const TWELVE_KEYS = Array.from({ length: 12 }, (_, at) => ({ key: `k${at + 10}`, value: 'MQ==', namespace: 'shop' }));

async function createNamespaces() {
  await tribune('namespace create -name=shop -quota-keys=20 -quota-sessions=5');
  await tribune('namespace create -name=copy');
}
const fillCopy = () => tribune('kv import -namespace=copy', JSON.stringify(TWELVE_KEYS));

test('the version has +ent only with TRIBUNE_TENANCY', async () => {
  const firstLine = async (env) => {
    const terminal = new FakeTerminal({ env });
    await run(['version'], terminal);
    return terminal.stdout.split('\n')[0];
  };
  expect(await firstLine({ TRIBUNE_TENANCY: '1' })).toBe(`${await firstLine({})}+ent`);
});

test('commands say how to enable namespaces, and keys have no tenant until then', async () => {
  await tribune('operator tenancy disable');
  expect(await tribune('operator tenancy show')).toBe('Namespaces and admin partitions are disabled.\n');
  for (const line of ['namespace list', 'namespace read shop', 'partition create -name=eu'])
    expect(await refusal(line)).toContain('Enable them with: tribune operator tenancy enable');
  await tribune('kv put old 1');
  expect(await json('kv export')).toEqual([{ key: 'old', flags: 0, value: 'MQ==' }]);
  await tribune('operator tenancy enable');
  expect(await json('operator tenancy show -format=json')).toEqual({ Enabled: true });
  expect(await json('kv export')).toMatchObject([{ key: 'old', namespace: 'default', partition: 'default' }]);
});

test('an update of a namespace changes only what its flags name', async () => {
  const { ID } = await json('acl policy create -format=json -name=one -rules=acl="read"');
  await tribune('acl policy create -name=two -rules=acl="read"');
  const flags = '-description=Orders -meta=team=a -default-policy-name=one -quota-keys=20 -quota-bytes=1MB';
  await tribune(`namespace create -name=shop ${flags}`);
  expect(await tribune('namespace update -name=shop -quota-bytes=0 -quota-sessions=5')).toBe(`Name: shop
Description:
   Orders
Partition: default
ACLs:
   Default Policies:
      ${ID} / one
Meta:
   team = a
Quota:
   Keys: 20
   Sessions: 5
`);
  const updated = await json('namespace update -format=json -name=shop -merge-acls -default-policy-name=two -meta=b=c');
  expect([updated.ACLs.PolicyDefaults.map(({ Name }) => Name), updated.Meta]).toEqual([['one', 'two'], { b: 'c' }]);
  expect(await refusal('namespace update -name=shop -quota-bytes=much')).toContain('a size such as 64MB');
  expect(await refusal('namespace delete shopp')).toBe('Error reading namespace "shopp": it does not exist\n');
});

test('namespaces and partitions are written from files, also from their own output', async () => {
  await tribune('partition write', file('eu.hcl', 'name = "eu"\ndisable_gossip = true'));
  expect(await tribune('partition update -name=eu -description=Europe')).toBe(
    'Name: eu\nDescription:\n   Europe\nDisable Gossip: true\n',
  );
  const text = 'name = "shop"\npartition = "eu"\nmeta { a = "b" }\nquota { requests_per_second = 500 }';
  const written = await tribune('namespace write -format=json', file('shop.hcl', text));
  const wanted = { Name: 'shop', Partition: 'eu', Meta: { a: 'b' }, Quota: { RequestsPerSecond: 500 } };
  expect(await json('namespace write -format=json', file('shop.json', written))).toMatchObject(wanted);
  expect(await tribune('namespace list -partition=eu')).toMatch(/^default:\n[^]*\nshop:\n/);
  expect(await refusal('namespace write', file('typo.hcl', 'name = "a"\nquota { key = 1 }'))).toMatch(
    /typo\.hcl: unknown key "Quota\.key"/,
  );
  await tribune('partition delete eu');
  await eventually(async () => (await json('partition list -format=json')).length === 1);
});

test('an export returns to its namespace, unless the import names another', async () => {
  await createNamespaces();
  await tribune('kv put old 1');
  await tribune('kv import', JSON.stringify(TWELVE_KEYS));
  expect(await tribune('kv get -namespace=shop -detailed k21')).toMatch(
    /Partition +default\nNamespace +shop\nValue +1/,
  );
  await tribune('kv import -namespace=copy', await tribune('kv export -namespace=shop'));
  expect(await tribune('kv get -keys')).toBe('old\n');
  expect((await tribune('kv get -namespace=* -recurse k21')).split('\n').sort()).toEqual([
    '',
    'copy/k21:1',
    'shop/k21:1',
  ]);
  expect(await refusal('kv import -namespace=copy', await tribune('kv export -namespace=*'))).toContain(
    'keys of 3 namespaces, which would overwrite each other',
  );
  expect(await tribune('namespace usage shop')).toMatch(/\nshop +12 of 20 +\d+B +0 +0 of 5 +no limit\n$/);
});

test('a deleted namespace comes back with its keys', async () => {
  await createNamespaces();
  await fillCopy();
  await tribune('namespace delete copy');
  expect(await tribune('namespace restore copy')).toMatch(/Keys: +12\n/);
  expect(await tribune('kv get -namespace=copy k10')).toBe('1\n');
});

test('snapshot inspect counts namespaces and partitions by their own names', async () => {
  await createNamespaces();
  await tribune('partition create -name=us -disable-gossip');
  await tribune('snapshot save', agent.path('tenants.snap'));
  const { Stats } = await json('snapshot inspect -format=json', agent.path('tenants.snap'));
  const counts = Object.fromEntries(Stats.map(({ Name, Count }) => [Name, Count]));
  expect(counts).toMatchObject({ Namespace: 2, Partition: 1, Tenancy: 1 });
});

test('locks, watches and the history work in a namespace', async () => {
  await createNamespaces();
  await fillCopy();
  await tribune('lock -namespace=copy job true');
  expect(await json('watch -namespace=copy -type=key -key=k10')).toMatchObject({ Key: 'k10', Namespace: 'copy' });
  await tribune('kv put -namespace=copy k10 2');
  await tribune('kv restore -namespace=copy -undo k10');
  expect(await tribune('kv get -namespace=copy k10')).toBe('1\n');
});

test('an auth method keeps its namespace rules until others are given', async () => {
  await createNamespaces();
  const key = generateKeyPairSync('ec', { namedCurve: 'P-256' }).publicKey.export({ type: 'spki', format: 'pem' });
  const config = JSON.stringify({ JWTValidationPubKeys: [key], ClaimMappings: { team: 'team' } });
  const rules = '-namespace-rule-selector=value.team==a -namespace-rule-bind-namespace=shop';
  await tribune(`acl auth-method create -type=jwt -name=ci ${rules} -config`, config);
  expect(await tribune('acl auth-method update -name=ci -description=CI')).toContain(
    'NamespaceRules:\n   Selector:      value.team==a\n   BindNamespace: shop\n',
  );
  await tribune('acl auth-method delete -name=ci');
});

test('intentions and config entries name services of other namespaces', async () => {
  await createNamespaces();
  expect(await tribune('intention create copy/web shop/db')).toBe('Created: copy/web => shop/db (allow)\n');
  await tribune('intention create -replace -deny copy/web shop/db');
  expect(await tribune('intention list -namespace=shop')).toMatch(/copy\/web +deny +shop\/db/);
  const entry = 'Kind = "service-resolver"\nName = "db"\nNamespace = "copy"\nRedirect { Namespace = "shop" }';
  await tribune('config write', file('db.hcl', entry));
  expect(await tribune('config list -kind=service-resolver -namespace=*')).toBe('copy/db\n');
  expect(await json('config read -kind=service-resolver -name=db -namespace=copy')).toMatchObject({
    Redirect: { Namespace: 'shop' },
  });
});

test('Envoy is told the namespace of its proxy, and a file deregisters its own service', async () => {
  await createNamespaces();
  const service = file(
    'web.hcl',
    'service { name = "web" namespace = "shop" port = 80 connect { sidecar_service {} } }',
  );
  await tribune('services register', service);
  const { node } = await json('connect envoy -bootstrap -grpc-addr=127.0.0.1:1 -namespace=shop -sidecar-for=web');
  expect(node).toMatchObject({ id: 'web-sidecar-proxy', metadata: { namespace: 'shop', partition: 'default' } });
  await tribune('services deregister', service);
  expect(await agent.get('/v1/agent/services?ns=shop')).not.toContain('web');
});

test.each([
  [9090, 8080, 0],
  [8443, 8080, 1],
  [8443, 8443, 0],
])(
  'without -gateway, an ingress gateway on port %d that serves %d has %d readiness listeners',
  async (port, Port, count) => {
    const entry = { Kind: 'ingress-gateway', Name: 'edge', Listeners: [{ Port, Services: [{ Name: 'behind-edge' }] }] };
    await tribune('config write', file('edge.json', JSON.stringify(entry)));
    await tribune(
      'services register',
      file('edge.hcl', `service { name = "edge" kind = "ingress-gateway" port = ${port} }`),
    );
    const listeners = async (flags: string) =>
      (await json(`connect envoy -bootstrap -grpc-addr=127.0.0.1:1 ${flags}`)).static_resources.listeners ?? [];
    expect(await listeners('-proxy-id=edge')).toHaveLength(count);
    expect(await listeners('-proxy-id=edge -gateway=ingress')).toHaveLength(1);
    await tribune('services deregister -id=edge');
    await tribune('config delete -kind=ingress-gateway -name=edge');
  },
);
