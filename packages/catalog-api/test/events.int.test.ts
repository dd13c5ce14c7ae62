import { startHarness, type Harness } from './harness/agent-harness';
import { asking, indexOf, jsonOf, textOf, type Ask } from './harness/ask';
import { guarded, tokensWith } from './harness/guarded-state';

interface Event {
  readonly Revision: number;
  readonly Kind: string;
  readonly Subject: string;
  readonly Action: string;
  readonly Output?: string;
}
interface Events {
  readonly Events: readonly Event[];
  readonly Next?: string;
}

const access = tokensWith({
  management:
    'operator = "write" node_prefix "" { policy = "write" } service_prefix "" { policy = "write" } key_prefix "" { policy = "write" }',
  web: 'node_prefix "" { policy = "read" } service "web" { policy = "read" } key_prefix "web/" { policy = "read" }',
});

let harness: Harness;
let ask: Ask;
const as = (token: string, line: string, body?: string | object) => ask(line, body, { 'X-Consul-Token': token });
const events = async (query = '', token = 'management'): Promise<Events> =>
  jsonOf<Events>(await as(token, `GET /v1/events?${query}`));
const words = ({ Events }: Events): readonly string[] => Events.map(({ Subject, Action }) => `${Subject} ${Action}`);

const check = (service: string, Status: string, Output: string) =>
  as('management', 'PUT /v1/catalog/register', {
    Node: 'n1',
    Address: '10.0.0.1',
    Check: { CheckID: service, Name: 'alive', ServiceID: service, Status, Output },
  });

async function start(): Promise<void> {
  harness = await startHarness({}, (state) => guarded(state, access), access);
  ask = asking(harness);
  for (const service of ['web', 'db']) {
    const Service = { Service: service, Port: 80 };
    await as('management', 'PUT /v1/catalog/register', { Node: 'n1', Address: '10.0.0.1', Service });
    await check(service, 'passing', 'ok');
    await check(service, 'critical', 'connection refused');
    await as('management', `PUT /v1/kv/${service}/color`, 'blue');
  }
}
beforeAll(start);
afterAll(() => harness.stop());

test('the newest change is first, and says in words what it was', async () => {
  const found = await events('limit=4');
  expect(words(found)).toEqual([
    'key/db/color created',
    'service/db passing → critical',
    'service/db registered, passing',
    'service/db registered',
  ]);
  expect(found.Events[1]).toMatchObject({ Kind: 'check', Name: 'alive', Node: 'n1', Output: 'connection refused' });
});

test.each([
  ['kind=kv', ['key/db/color created', 'key/web/color created']],
  ['subject=key/web/', ['key/web/color created']],
  ['subject=service/web&kind=check', ['service/web passing → critical', 'service/web registered, passing']],
  ['subject=node/n1&kind=node', ['node/n1 registered']],
  ['kind=kv&until=1h', []],
  ['kind=kv&since=1h&limit=1', ['key/db/color created']],
])('%s', async (query, expected) => {
  expect(words(await events(query))).toEqual(expected);
});

test('pages follow each other without gaps', async () => {
  const all = await events('limit=1000');
  const found: Event[] = [];
  for (let cursor = ''; ;) {
    const page = await events(`limit=3&cursor=${cursor}`);
    found.push(...page.Events);
    if (page.Next === undefined) break;
    cursor = encodeURIComponent(page.Next);
  }
  expect(found).toEqual(all.Events);
});

test('a blocking query ends with the next change that fits, and not with others', async () => {
  const index = indexOf(await as('management', 'GET /v1/events'));
  const next = as('management', `GET /v1/events?kind=check&limit=1&index=${index}&wait=60s`);
  await as('management', 'PUT /v1/kv/web/color', 'red');
  await check('web', 'passing', 'ok again');
  const answer = await next;
  expect(jsonOf<Events>(answer).Events[0]).toMatchObject({ Action: 'critical → passing', Output: 'ok again' });
  expect(indexOf(answer)).toBeGreaterThan(index + 1);
  // The other tests expect the first history.
  await harness.stop();
  await start();
});

test('a blocking query without a change ends after its time', async () => {
  const answer = await as('management', `GET /v1/events?index=${harness.state.view.revision}&wait=50ms`);
  expect(answer.status).toBe(200);
});

test('a token finds what it may read', async () => {
  const found = words(await events('limit=1000', 'web'));
  expect(found).toContain('key/web/color created');
  expect(found).toContain('service/web passing → critical');
  expect(found.filter((text) => text.includes('db'))).toEqual([]);
  expect((await events('', 'nobody')).Events).toEqual([]);
});

test('mistakes are named', async () => {
  const answer = await as('management', 'GET /v1/events?kind=keys');
  expect([answer.status, textOf(answer)]).toEqual([
    400,
    expect.stringMatching(/^Invalid kind "keys": it must be one of kv, node, service/),
  ]);
});

test('a server that stops answers those who wait', async () => {
  const stopping = await startHarness();
  const askIt = asking(stopping);
  const waiting = askIt(`GET /v1/events?kind=acl&index=${stopping.state.view.revision}&wait=10m`);
  // By then the first request is there, too.
  await askIt('GET /v1/events');
  await stopping.stop();
  expect((await waiting).status).toBe(200);
});
