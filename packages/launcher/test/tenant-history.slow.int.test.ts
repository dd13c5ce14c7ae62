import { randomUUID } from 'node:crypto';
import { connectKv } from '@tribune/protocol';
import { qualify, tenant } from '@tribune/tenancy';
import { eventually } from '@tribune/testkit';
import { ComposedAgent } from '../src/testing/composed-agent';

const ROOT = '5e2f1c1e-7a53-4f0b-8c55-0d2f6f6f1a01';
const READS_ALL = ['key', 'service', 'node'].map((resource) => `${resource}_prefix "" { policy = "read" }`).join(' ');
/** This is the value, the reason and a part of the names of what must stay hidden. */
const MARKER = /SECRET|U0VDUkVU/;
let server: ComposedAgent;
let withoutTenants: ArrayBuffer;

function send(line: string, body?: unknown, token = ROOT): Promise<Response> {
  const [method, path] = line.split(' ');
  return fetch(`http://127.0.0.1:${server.agent.listening().http}/v1/${path}`, {
    method,
    headers: { 'X-Consul-Token': token },
    body: typeof body === 'object' && !(body instanceof ArrayBuffer) ? JSON.stringify(body) : (body as string),
  });
}

async function ok(...request: Parameters<typeof send>) {
  const response = await send(...request);
  const text = await response.text();
  if (!response.ok) throw new Error(`${request[0]}: ${response.status} ${text}`);
  return text && JSON.parse(text);
}

const read = async (path: string, token: string): Promise<string> =>
  (await send(`GET ${path}`, undefined, token)).text();
const backup = async (): Promise<ArrayBuffer> => (await send('GET snapshot')).arrayBuffer();
const revision = async (): Promise<number> => Number((await send('GET events')).headers.get('x-consul-index'));

/** Creates a namespace or a partition, and returns a token that manages it. */
async function create(kind: 'namespace' | 'partition', name: string): Promise<string> {
  await ok(`PUT ${kind}/${name}`, {});
  const Policies = [{ Name: 'namespace-management' }];
  return (await ok(`PUT acl/token?${kind}=${name}`, { Policies })).SecretID;
}

async function remove(kind: 'namespace' | 'partition', name: string): Promise<void> {
  await ok(`DELETE ${kind}/${name}`);
  await eventually('the end of the deletion', async () => (await send(`GET ${kind}/${name}`)).status === 404);
}

/** Returns what a stream sends before the event of a key that is written after it has begun. */
async function streamed(query: string, token: string, place = ''): Promise<string> {
  const { body } = await send(`GET watch?topic=kv:end&${query}`, undefined, token);
  const end = randomUUID();
  await ok(`PUT kv/end?${place}`, end);
  let text = '';
  for await (const chunk of body!) if ((text += Buffer.from(chunk).toString()).includes(btoa(end))) break;
  return text;
}

beforeAll(async () => {
  const tokens = `tokens { agent = "${ROOT}" initial_management = "${ROOT}" }`;
  server = new ComposedAgent(`acl { enabled = true default_policy = "deny" ${tokens} }`, '-dev', '-node=server');
  await server.agent.start();
  await eventually('the server is ready', async () => (await read('health/node/server', ROOT)).includes('serfHealth'));
  withoutTenants = await backup();
});
afterEach(() => ok('PUT snapshot?acls', withoutTenants));
afterAll(() => server.stop());

test.each(['disabled', 'restored'])('the history of namespaces stays hidden when tenancy is %s', async (how) => {
  await ok('PUT acl/policy', { Name: how, Rules: READS_ALL });
  const { SecretID: reader } = await ok('PUT acl/token', { Policies: [{ Name: how }] });
  const plain = await backup();
  await ok('PUT operator/tenancy', { Enabled: true });
  const bank = await create('namespace', 'bank');
  const before = await revision();
  await ok('PUT kv/deal?message=SECRET', 'SECRET', bank);
  const during = await revision();
  if (how === 'restored') await ok('PUT snapshot?acls', plain);
  else await remove('namespace', 'bank').then(() => ok('PUT operator/tenancy', { Enabled: false }));

  const prefix = qualify(tenant('', 'bank'), '');
  const kv = connectKv({
    security: 'plain',
    address: `127.0.0.1:${server.agent.listening().grpc}`,
    token: () => reader,
  });
  const watch = kv.watch(prefix, { fromRevision: before }, AbortSignal.timeout(60_000))[Symbol.asyncIterator]();
  expect(await kv.history({ key: `${prefix}deal` })).toMatchObject({ versions: [] });
  expect((await watch.next()).value).toMatchObject({ kind: 'snapshot', items: [] });
  await watch.return?.();
  kv.close();
  for (const path of ['events', 'events?subject=key/', `kv/?recurse&revision=${during}`])
    expect(await read(path, reader)).not.toMatch(MARKER);
  const topics = `topic=events&topic=kv:${encodeURIComponent(prefix)}`;
  expect(await streamed(`${topics}&since=${before}`, reader)).not.toMatch(MARKER);
});

test.each(['namespace', 'partition'] as const)(
  'a restored %s has nothing of a later one with its name',
  async (kind) => {
    await ok('PUT operator/tenancy', { Enabled: true });
    const register = (Status: string): Promise<unknown> =>
      ok(`PUT catalog/register?${kind}=app`, {
        ...{ Node: 'far', Address: '192.0.2.1', Service: { Service: 'db' } },
        Check: { CheckID: 'up', ServiceID: 'db', Status },
      });
    const first = await create(kind, 'app');
    await ok('PUT kv/deal', 'first', first);
    await register('passing');
    const earlier = await backup();
    await remove(kind, 'app');
    const second = await create(kind, 'app');
    await ok('PUT kv/deal?message=SECRET', 'SECRET', second);
    await ok('PUT kv/SECRET', '', second);
    await register('critical');
    const during = await revision();
    expect(JSON.parse(await read('health/timeline/services', second)).Services.db).toContain('c');
    await ok('PUT snapshot?acls', earlier);

    const expectNothing = async (token: string): Promise<void> => {
      const paths = ['events', 'kv/deal?history', `kv/deal?revision=${during}`, `kv/?recurse&revision=${during}`];
      for (const path of [...paths, 'health/timeline/service/db', 'health/timeline/node/far'])
        expect([path, await read(path, token)]).toEqual([path, expect.not.stringMatching(/SECRET|U0VDUkVU|critical/)]);
      expect(JSON.parse(await read('health/timeline/services', token)).Services.db ?? '').not.toContain('c');
      expect(JSON.parse(await read('health/timeline/instances', token)).Critical).not.toContain(1);
      expect(await streamed(`topic=events&topic=kv:&since=${during - 3}`, token, `${kind}=app`)).not.toMatch(MARKER);
      await send(`PUT kv/?recurse&restore=${during}`, undefined, token);
      expect(await read('kv/?recurse', token)).not.toMatch(MARKER);
    };
    await expectNothing(first);
    await remove(kind, 'app');
    if (kind === 'partition') return;
    await ok('PUT namespace-restore/app');
    await expectNothing((await ok('PUT acl/token?ns=app', { Policies: [{ Name: 'namespace-management' }] })).SecretID);
  },
);

test('a namespace that has always had its name keeps its history across a restore', async () => {
  await ok('PUT operator/tenancy', { Enabled: true });
  const team = await create('namespace', 'steady');
  await ok('PUT kv/color', 'red', team);
  const earlier = await backup();
  await ok('PUT kv/color', 'blue', team);
  await ok('PUT namespace/steady', { Description: 'changed' });
  await ok('PUT snapshot', earlier);
  const { Versions } = await ok('GET kv/color?history', undefined, team);
  expect(Versions.map(({ Value }: { Value: string }) => atob(Value))).toEqual(['red', 'blue', 'red']);
});
