import { NAMESPACE, TENANCY } from '@tribune/model';
import { qualify, tenant } from '@tribune/tenancy';
import { NODE_NAME, startHarness } from './harness/agent-harness';
import { asking, indexOf, jsonOf, textOf } from './harness/ask';

let harness;
let ask;
const get = async (path, headers?) => jsonOf(await ask(`GET /v1/${path}`, undefined, headers));
const compact = (answer) => [answer.status, textOf(answer).replace(/\s/g, '')];
const status = async (line, body?) => (await ask(line, body)).status;
const create = (name) => harness.state.apply({ type: 'entry-set', kind: NAMESPACE, name, value: '{}' });
const turnSwitchOn = () => harness.state.apply({ type: 'entry-set', ...TENANCY, value: '{}' });

async function fillNamespaces() {
  for (const name of ['a', 'b']) {
    create(name);
    await ask(`PUT /v1/kv/app/color?ns=${name}`, name);
  }
}

beforeEach(async () => {
  harness = await startHarness();
  ask = asking(harness);
  await ask('PUT /v1/kv/app/color', 'plain');
});
afterEach(() => harness.stop());

test('cached responses and waiting queries do not outlast the switch', async () => {
  const before = [await ask('GET /v1/kv/?recurse'), await ask('GET /v1/kv/?recurse'), await ask('GET /v1/kv/?recurse')];
  expect(jsonOf(before[2])[0]).not.toHaveProperty('Namespace');
  const waiting = ask(`GET /v1/kv/?recurse&index=${indexOf(before[2])}&wait=30s`);
  await ask('GET /v1/status/leader');
  turnSwitchOn();
  expect(await get('kv/?recurse')).toMatchObject([{ Namespace: 'default', Partition: 'default' }]);
  await fillNamespaces();
  expect(jsonOf(await waiting)).toMatchObject([{ Key: 'app/color', Namespace: 'default' }]);
});

describe('with namespaces', () => {
  beforeEach(() => {
    turnSwitchOn();
    return fillNamespaces();
  });

  test('the same URL has another response for each namespace in a header', async () => {
    const values = [];
    for (const ns of ['a', 'a', 'a', undefined, undefined, undefined, 'b'])
      values.push(textOf(await ask('GET /v1/kv/app/color?raw', undefined, ns && { 'X-Consul-Namespace': ns })));
    expect(values).toEqual(['a', 'a', 'a', 'plain', 'plain', 'plain', 'b']);
  });

  test('lists accept all namespaces, and wait for a change in any of them', async () => {
    const all = await ask('GET /v1/kv/app/?recurse&ns=*');
    expect(jsonOf(all).map(({ Namespace }) => Namespace)).toEqual(['a', 'b', 'default']);
    expect(await get('kv/?keys&separator=/&ns=*')).toEqual(['app/']);
    const waiting = ask(`GET /v1/kv/app/?keys&ns=*&index=${indexOf(all)}&wait=30s`);
    await ask('PUT /v1/kv/app/size?ns=b', '1');
    expect(jsonOf(await waiting)).toEqual(['app/color', 'app/size']);
    for (const line of ['GET /v1/kv/app/color?ns=*', 'DELETE /v1/kv/?recurse&ns=*', 'GET /v1/kv/?keys&ns=*&at=1s'])
      expect(await status(line)).toBe(400);
  });

  test('a streamed list has the entries of the plain one', async () => {
    for (const key of ['app', 'app/', 'app0', 'b/app/x'])
      for (const ns of ['default', 'a']) await ask(`PUT /v1/kv/${key}?ns=${ns}`, ns);
    for (const prefix of ['', 'app', 'app/', 'none'])
      for (const ns of ['default', 'a', '*']) {
        const [plain, streamed] = await Promise.all(
          ['', '&stream'].map((how) => ask(`GET /v1/kv/${prefix}?recurse&ns=${ns}${how}`)),
        );
        expect(compact(streamed)).toEqual(compact(plain));
      }
  });

  test('a session exists only in its namespace', async () => {
    const { ID } = jsonOf(await ask('PUT /v1/session/create', { Namespace: 'a', Checks: [], TTL: '1m' }));
    expect(await get('session/list?ns=*')).toMatchObject([{ ID, Node: NODE_NAME, Namespace: 'a' }]);
    expect([await get('session/list'), await get(`session/info/${ID}?ns=b`)]).toEqual([[], []]);
    expect([await status(`PUT /v1/session/renew/${ID}`), await status(`PUT /v1/kv/lock?acquire=${ID}`)]).toEqual([
      404, 500,
    ]);
    await ask(`PUT /v1/session/destroy/${ID}?ns=b`);
    expect(jsonOf(await ask(`PUT /v1/kv/lock?acquire=${ID}&ns=a`))).toBe(true);
    expect((await get('session/locks?ns=a')).Locks).toEqual([{ Session: ID, Key: 'lock' }]);
    expect((await get(`session/locks/${NODE_NAME}`)).Locks).toEqual([]);
    await ask(`PUT /v1/session/destroy/${ID}?ns=a`);
    expect(await get('session/list?ns=a')).toEqual([]);
  });

  test('each operation of a transaction has its own namespace, or that of the request', async () => {
    const read = (more) => ({ KV: { Verb: 'get', Key: 'app/color', ...more } });
    const { Results } = jsonOf(await ask('PUT /v1/txn?ns=a', [read({}), read({ Namespace: 'b' })]));
    expect(Results.map(({ KV }) => [KV.Key, KV.Namespace, atob(KV.Value)].join())).toEqual([
      'app/color,a,a',
      'app/color,b,b',
    ]);
    const { Errors } = jsonOf(await ask('PUT /v1/txn?ns=a', [read({ Key: 'missing' })]));
    expect(Errors).toEqual([{ OpIndex: 0, What: 'key "missing" doesn\'t exist' }]);
    expect(await status('PUT /v1/txn', [read({ Key: qualify(tenant('', 'a'), 'app/color') })])).toBe(400);
  });

  test('a transaction reaches the services and checks of its namespace only', async () => {
    const service = (Verb, Namespace) => ({
      Service: { Verb, Node: 'n9', Service: { ID: 'web', Service: 'web', Namespace } },
    });
    const check = (Verb, more) => ({
      Check: { Verb, Check: { Node: 'n9', CheckID: 'up', Status: 'passing', ...more } },
    });
    const node = { Node: { Verb: 'set', Node: { Node: 'n9', Address: '127.0.0.9' } } };
    const written = [
      node,
      ...['a', 'default'].flatMap((ns) => [service('set', ns), check('set', { ServiceID: 'web', Namespace: ns })]),
    ];
    expect(await status('PUT /v1/txn', written)).toBe(200);
    expect(jsonOf(await ask('PUT /v1/txn?ns=a', [service('get'), check('get')])).Results).toMatchObject([
      { Service: { ID: 'web', Namespace: 'a' } },
      { Check: { CheckID: 'up', ServiceID: 'web', Namespace: 'a' } },
    ]);
    await ask('PUT /v1/txn?ns=b', [service('delete'), check('delete')]);
    expect(await get('health/checks/web')).toHaveLength(1);
  });

  test('a canary value is for the key of one namespace', async () => {
    await ask(`PUT /v1/key-change/propose/app/color?ns=a&first=node=${NODE_NAME}`, 'canary');
    const values = jsonOf(await ask('GET /v1/kv/app/color?recurse&ns=*')).map(({ Value }) => atob(Value));
    expect(values).toEqual(['canary', 'b', 'plain']);
    expect([await get('key-changes'), await get('key-changes?ns=a')]).toMatchObject([[], [{ Key: 'app/color' }]]);
    await ask('PUT /v1/key-change/withdraw/app/color?ns=a');
  });

  test('undoing the deletion of all keys concerns one namespace', async () => {
    await ask('PUT /v1/kv/app/size?ns=b', '1');
    await ask('DELETE /v1/kv/?recurse');
    await ask('DELETE /v1/kv/?recurse&ns=b');
    expect(jsonOf(await ask('PUT /v1/kv/?recurse&undo=last')).Changes).toEqual([
      { Key: 'app/color', Action: 'create' },
    ]);
    expect(await get('kv/?keys&ns=b')).toEqual([]);
    expect(jsonOf(await ask('PUT /v1/kv/?recurse&undo=last&ns=b')).Changes).toHaveLength(2);
  });

  test('events and search have one namespace, or all', async () => {
    await ask('PUT /v1/kv/app/size?ns=b', '1');
    const namespacesIn = (rows) => [...new Set(rows.map(({ Namespace }) => Namespace))].sort();
    const found = async (ns) => [
      namespacesIn((await get(`events?subject=key/&ns=${ns}`)).Events),
      namespacesIn((await get(`search?q=color&ns=${ns}`)).Results),
    ];
    for (const ns of ['default', 'a']) expect(await found(ns)).toEqual([[ns], [ns]]);
    expect(await found('*')).toEqual(Array(2).fill(['a', 'b', 'default']));
    expect((await get('events?subject=key/app/size&ns=b')).Events[0].Subject).toBe('key/app/size');
  });

  test('timelines have the health of one namespace or of all, and not that of a deleted one', async () => {
    const register = (Status) =>
      ask('PUT /v1/catalog/register?ns=c', {
        Node: 'n8',
        Address: '127.0.0.8',
        Service: { Service: 'db' },
        Check: { CheckID: 'up', ServiceID: 'db', Status },
      });
    const failures = async (ns) => [
      (await get(`health/timeline/services?ns=${ns}`)).Services.db?.includes('c') ?? false,
      (await get(`health/timeline/instances?ns=${ns}`)).Critical.includes(1),
      textOf(await ask(`GET /v1/health/timeline/service/db?ns=${ns}`)).includes('critical'),
      textOf(await ask(`GET /v1/health/timeline/node/n8?ns=${ns}`)).includes('critical'),
    ];
    const inAll = async () => [
      (await get('health/timeline/services?ns=*')).Services['c/db'].includes('c'),
      (await get('health/timeline/instances?ns=*')).Critical.includes(1),
    ];
    create('c');
    await register('critical');
    expect(await inAll()).toEqual([true, true]);
    expect([await failures('c'), await failures('a')]).toEqual([Array(4).fill(true), Array(4).fill(false)]);
    await ask('PUT /v1/catalog/deregister?ns=c', { Node: 'n8', ServiceID: 'db' });
    harness.state.apply({ type: 'entry-delete', kind: NAMESPACE, name: 'c' });
    create('c');
    await register('passing');
    expect(await failures('c')).toEqual(Array(4).fill(false));
    expect(await inAll()).toEqual([false, false]);
  });

  test('a new namespace does not have the history of a deleted one of its name', async () => {
    const revision = harness.state.view.revision;
    await ask('DELETE /v1/kv/?recurse&ns=b');
    harness.state.apply({ type: 'entry-delete', kind: NAMESPACE, name: 'b' });
    create('b');
    await ask('PUT /v1/kv/app/color?ns=b', 'new');
    expect((await get('kv/app/color?history&ns=b')).Versions.map(({ Value }) => atob(Value))).toEqual(['new']);
    expect((await get('events?kind=kv&ns=b')).Events).toHaveLength(1);
    expect(await status(`GET /v1/kv/?recurse&revision=${revision}&ns=b`)).toBe(404);
  });
});
