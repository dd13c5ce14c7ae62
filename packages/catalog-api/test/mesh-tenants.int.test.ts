import { NAMESPACE, namespaceEntryName, PARTITION, TENANCY } from '@tribune/model';
import { tenant } from '@tribune/tenancy';
import { startHarness, type Harness } from './harness/agent-harness';
import { asking, jsonOf, textOf, type Ask } from './harness/ask';

let harness: Harness;
let ask: Ask;
const get = async (path: string) => jsonOf<Record<string, unknown>[]>(await ask(`GET /v1/${path}`));
async function put(path: string, body: object): Promise<void> {
  const answer = await ask(`PUT /v1/${path}`, body);
  expect([answer.status, textOf(answer).trim()]).toEqual([200, 'true']);
}
const intend = (source: string, destination: string, Action: string) =>
  put(`connect/intentions/exact?source=${source}&destination=${destination}`, { Action });

async function writeIntentions(): Promise<void> {
  await intend('*/*', '*/*', 'deny');
  await intend('a/*', 'b/*', 'allow');
  await intend('default/a/cron', 'b/db', 'deny');
  await intend('eu/a/web', 'db&ns=b', 'allow');
}

const identity = (path: string) => `spiffe://11111111-2222-3333-4444-555555555555.consul${path}/dc/dc1/svc/web`;

beforeEach(async () => {
  harness = await startHarness({ connect: true });
  await harness.authority.rotate();
  ask = asking(harness);
  await put('config', { Kind: 'service-defaults', Name: 'db', Protocol: 'grpc' });
  await get('config/service-defaults');
  const namespaces = [tenant('', 'a'), tenant('', 'b'), tenant('', 'c'), tenant('eu', 'a')];
  const entries = [
    TENANCY,
    { kind: PARTITION, name: 'eu' },
    ...namespaces.map((one) => ({ kind: NAMESPACE, name: namespaceEntryName(one) })),
  ];
  for (const entry of entries) harness.state.apply({ type: 'entry-set', ...entry, value: '{}' });
});
afterEach(() => harness.stop());

test('entries of the same name are separate, and listed by tenant', async () => {
  await put('config?ns=a', { Kind: 'service-defaults', Name: 'db', Protocol: 'http' });
  await put('config?ns=b', { Kind: 'service-defaults', Name: 'db', Protocol: 'tcp', Namespace: 'a', Partition: 'eu' });
  const listed = async (query: string) =>
    (await get(`config/service-defaults?${query}`)).map((one) =>
      [one.Partition, one.Namespace, one.Name, one.Protocol].join(),
    );
  expect(await listed('')).toEqual(['default,default,db,grpc']);
  expect(await listed('ns=*')).toEqual(['default,a,db,http', 'default,default,db,grpc']);
  expect(await listed('ns=*&partition=eu')).toEqual(['eu,a,db,tcp']);
  expect(textOf(await ask('GET /v1/config/service-defaults/db?ns=b'))).toBe(
    'Config entry not found for "service-defaults" / "db"',
  );
  expect((await ask('GET /v1/config/service-defaults/db?ns=*')).status).toBe(400);
  await ask('DELETE /v1/config/service-defaults/db?ns=a&partition=eu');
  expect([await listed('ns=a&partition=eu'), await listed('ns=a')]).toEqual([[], ['default,a,db,http']]);
});

test('a discovery chain crosses namespaces, and takes the defaults of its partition', async () => {
  await put('config?ns=a&partition=eu', { Kind: 'proxy-defaults', Config: { protocol: 'http2' } });
  expect(await get('config/proxy-defaults/global?ns=a&partition=eu')).toMatchObject({ Namespace: 'default' });
  expect(await get('discovery-chain/api?ns=a&partition=eu')).toMatchObject({ Chain: { Protocol: 'http2' } });
  await put('config?ns=b', { Kind: 'service-resolver', Name: 'api', Redirect: { Namespace: 'c' } });
  const SNI = expect.stringMatching(/^api\.c\.dc1\.internal\./);
  expect(await get('discovery-chain/api?ns=b')).toMatchObject({
    Chain: {
      ServiceName: 'api',
      Namespace: 'b',
      Protocol: 'tcp',
      Targets: { 'api.c.default.dc1': { Service: 'api', Namespace: 'c', SNI } },
    },
  });
  const refused = await ask('PUT /v1/config?ns=c', { Kind: 'service-defaults', Name: 'api', Protocol: 'http' });
  expect(textOf(refused)).toMatch(/^discovery chain "api" uses inconsistent protocols; service "api" has/);
});

test('the most exact intention decides, in all forms of names', async () => {
  await writeIntentions();
  const check = async (source: string, destination = 'b/db') =>
    (
      (await get(`connect/intentions/check?source=${source}&destination=${destination}`)) as unknown as {
        Allowed: boolean;
      }
    ).Allowed;
  const sources = ['a/web', 'a/cron', 'c/web', 'web', 'eu/a/web'];
  expect(await Promise.all(sources.map((one) => check(one)))).toEqual([true, false, false, false, true]);
  expect(await check('a/web', 'c/db')).toBe(false);
  const rows = (all: Record<string, unknown>[]) =>
    all.map((one) => [one.SourcePartition, one.SourceNS, one.SourceName, one.DestinationNS, one.Precedence].join());
  expect(rows(await get('connect/intentions?ns=*'))).toEqual([
    'default,a,cron,b,9',
    'eu,a,web,b,9',
    'default,a,*,b,5',
    'default,*,*,*,1',
  ]);
  expect(await get('connect/intentions?ns=a')).toEqual([]);
  expect(await get('connect/intentions?ns=b&filter=SourceName==cron')).toHaveLength(1);
  expect(await get('connect/intentions/match?by=source&name=web&ns=a')).toMatchObject({
    web: [{ Precedence: 5 }, { Precedence: 1 }],
  });
  expect(await get('connect/intentions/exact?source=eu/a/web&destination=b/db')).toMatchObject({
    SourcePartition: 'eu',
  });
  expect(await get('config/service-intentions/*?ns=*')).toMatchObject({ Name: '*', Namespace: '*' });
  expect((await ask('PUT /v1/connect/intentions/exact?source=*/web&destination=db', { Action: 'allow' })).status).toBe(
    400,
  );
});

test('an intention with an id names its namespaces in the body', async () => {
  const body = { SourceNS: 'a', SourceName: 'web', DestinationName: 'old', Action: 'allow' };
  const { ID } = jsonOf<{ ID: string }>(await ask('POST /v1/connect/intentions?ns=c', body));
  expect(await get(`connect/intentions/${ID}`)).toMatchObject({ ...body, DestinationNS: 'c' });
  expect((await ask('POST /v1/connect/intentions?partition=eu', body)).status).toBe(400);
  await ask(`DELETE /v1/connect/intentions/${ID}`);
  expect(await get('connect/intentions?ns=c')).toEqual([]);
});

test('a certificate names its tenant, and another partition needs an export besides the intention', async () => {
  await writeIntentions();
  expect(await get('agent/connect/ca/leaf/web?ns=a')).toMatchObject({ Service: 'web', ServiceURI: identity('/ns/a') });
  const authorized = async (path: string) =>
    jsonOf<{ Authorized: boolean }>(
      await ask('POST /v1/agent/connect/authorize', { Target: 'db', Namespace: 'b', ClientCertURI: identity(path) }),
    ).Authorized;
  expect(await Promise.all(['/ns/a', '/ns/c', '/ns/default', '/ap/eu/ns/a'].map(authorized))).toEqual([
    true,
    false,
    false,
    false,
  ]);
  await put('config', {
    Kind: 'exported-services',
    Name: 'default',
    Services: [{ Name: 'db', Namespace: 'b', Consumers: [{ Partition: 'eu' }] }],
  });
  expect(await authorized('/ap/eu/ns/a')).toBe(true);
  expect(await get('exported-services')).toEqual([
    { Service: 'db', Partition: 'default', Namespace: 'b', Consumers: { Partitions: ['eu'] } },
  ]);
  expect(await get('imported-services?partition=eu')).toEqual([
    { Service: 'db', Partition: 'eu', Namespace: 'b', SourcePartition: 'default' },
  ]);
});

test('an entry has the history of its own tenant, and an undo restores its references', async () => {
  const redirect = (Namespace: string) =>
    put('config?ns=a', { Kind: 'service-resolver', Name: 'past', Redirect: { Namespace } });
  await redirect('b');
  await redirect('c');
  await put('config', { Kind: 'service-resolver', Name: 'past' });
  expect(await get('config/service-resolver/past?ns=a&history')).toMatchObject({
    Versions: ['c', 'b'].map((Namespace) => ({ Entry: { Name: 'past', Namespace: 'a', Redirect: { Namespace } } })),
  });
  expect(jsonOf(await ask('PUT /v1/config/service-resolver/past?ns=a&undo=last'))).toBe(true);
  expect(await get('config/service-resolver/past?ns=a')).toMatchObject({ Redirect: { Namespace: 'b' } });
  expect(await get('config/service-resolver/past')).not.toHaveProperty('Redirect');
});

test('an intention is written and deleted only at the index in ?cas', async () => {
  const path = 'connect/intentions/exact?source=a/web&destination=b/db';
  const status = async (method, cas) =>
    (await ask(`${method} /v1/${path}&cas=${cas}`, method === 'PUT' ? { Action: 'deny' } : undefined)).status;
  await intend('a/other', 'b/db', 'allow');
  await put(`${path}&cas=0`, { Action: 'allow' });
  const { ModifyIndex } = await get(path);
  expect([await status('PUT', 0), await status('PUT', ModifyIndex)]).toEqual([409, 200]);
  expect([await status('PUT', ModifyIndex), await status('DELETE', ModifyIndex)]).toEqual([409, 409]);
  const changed = await get(path);
  expect([await status('DELETE', changed.ModifyIndex), await status('PUT', changed.ModifyIndex)]).toEqual([200, 409]);
});
