import { startHarness, type Harness } from './harness/agent-harness';
import { asking, indexOf, jsonOf, textOf, type Ask } from './harness/ask';
import type { Answer } from './harness/exchange';
import { tokensWith } from './harness/guarded-state';

const access = tokensWith({
  all: 'node_prefix "" { policy = "read" } service_prefix "" { policy = "read" }',
  web: 'node_prefix "" { policy = "read" } service "web" { policy = "read" }',
});

let harness: Harness;
let ask: Ask;
afterEach(() => harness.stop());

async function put(path: string, body: object): Promise<void> {
  expect((await ask(`PUT /v1/${path}`, body)).status).toBe(200);
}

const register = (Node: string, Service: string, Status: string, more: object = {}): Promise<void> =>
  put('catalog/register', {
    ...{ Node, Address: '10.0.0.1', NodeMeta: { 'rack-id': Node } },
    Service: { Service, Port: 80, ...more },
    Check: { Name: `${Service}-up`, ServiceID: Service, Status },
  });

async function start(...given: Parameters<typeof startHarness>): Promise<void> {
  harness = await startHarness(...given);
  ask = asking(harness);
  await register('n1', 'web', 'passing', { Tags: ['v1', 'public'], Meta: { team: 'shop' }, Address: 'fd00::1' });
  await register('n2', 'web', 'critical');
  await register('n1', 'db', 'warning');
  await register('n1', 'api', 'passing');
}

const get = (path: string, token = ''): Promise<Answer> =>
  ask(`GET /v1/health/${path}`, undefined, { 'X-Consul-Token': token });
const cursorOf = ({ headers }: Answer): string => String(headers['x-tribune-cursor']);

/** Each service with its passing, warning and critical instances. */
const listed = (answer: Answer): string[] =>
  jsonOf<any[]>(answer).map(
    ({ Namespace, Name, Passing, Warning, Critical }) =>
      `${Namespace ? `${Namespace}/` : ''}${Name} ${Passing}${Warning}${Critical}`,
  );
const changes = (answer: Answer) => [answer.headers['x-tribune-complete'], ...listed(answer)];

describe('without ACLs', () => {
  beforeEach(() => start());

  test('each service has the instances of its own route, in both layouts', async () => {
    const all = await get('services');
    expect(changes(all)).toEqual(['true', 'api 100', 'consul 100', 'db 010', 'web 101']);
    expect(jsonOf<any[]>(all)[3].Instances).toEqual(jsonOf(await get('service/web')));
    expect(jsonOf(await get('services?pretty'))).toEqual(jsonOf(all));
  });

  test('parameters select services and instances', async () => {
    const filter = encodeURIComponent('Service.Meta.team == "shop"');
    const queries = [
      'service=WEB&service=db&service=none',
      'passing',
      'tag=v1',
      'node-meta=rack-id:n2',
      `filter=${filter}`,
    ];
    const answers = await Promise.all(queries.map((query) => get(`services?${query}`)));
    expect(answers.map(listed)).toEqual([
      ['db 010', 'web 101'],
      ['api 100', 'consul 100', 'web 100'],
      ['web 100'],
      ['web 001'],
      ['web 100'],
    ]);
    for (const path of ['services?service=', 'services?passing=maybe', 'prometheus/metrics?limit=0'])
      expect((await get(path)).status).toBe(400);
  });

  test('a blocking query with a cursor gets only what has changed, and removed services without instances', async () => {
    const first = await get('services');
    const waiting = get(`services?index=${indexOf(first)}&since=${cursorOf(first)}`);
    await register('n2', 'web', 'passing');
    const second = await waiting;
    expect(changes(second)).toEqual(['false', 'web 200']);
    await put('catalog/deregister', { Node: 'n1', ServiceID: 'db' });
    expect(changes(await get(`services?since=${cursorOf(second)}`))).toEqual(['false', 'db 000']);
    expect(changes(await get(`services?since=${cursorOf(first)}`))).toEqual(['false', 'db 000', 'web 200']);
  });

  test('a cursor of other parameters, of the future or of nobody gets everything', async () => {
    const cursor = cursorOf(await get('services'));
    for (const query of [`since=${cursor}&tag=v1`, `since=9${cursor}`, 'since=nonsense'])
      expect(changes(await get(`services?${query}`))).toEqual(
        expect.arrayContaining(['true', expect.stringMatching(/^web/)]),
      );
  });

  test('other services do not change the index of named ones', async () => {
    const first = await get('services?service=web');
    await register('n1', 'db', 'critical');
    expect(indexOf(await get('services?service=web'))).toBe(indexOf(first));
    await register('n1', 'web', 'critical');
    expect(changes(await get(`services?service=web&since=${cursorOf(first)}`))).toEqual(['false', 'web 002']);
  });

  test('a namespace gets only its own changes, and * those of all', async () => {
    await put('operator/tenancy', { Enabled: true });
    const [own, any] = [await get('services?ns=a'), await get('services?ns=*&service=web')];
    for (const Namespace of ['a', 'b']) await register('n1', 'web', 'passing', { Namespace });
    expect(changes(await get(`services?ns=a&since=${cursorOf(own)}`))).toEqual(['false', 'a/web 100']);
    expect(listed(await get(`services?ns=*&service=web&since=${cursorOf(any)}`))).toEqual(['a/web 100', 'b/web 100']);
    expect(textOf(await get('prometheus/metrics?ns=*'))).toContain('{service="web",namespace="b",status="passing"} 1');
  });

  test("Prometheus' targets have the labels of its discovery for Consul", async () => {
    const labels = {
      ...{ address: '10.0.0.1', dc: 'dc1', health: 'passing', namespace: '', partition: '', node: 'n1' },
      ...{ service: 'web', service_address: 'fd00::1', service_id: 'web', service_port: '80', tags: ',v1,public,' },
      ...{ metadata_rack_id: 'n1', service_metadata_team: 'shop' },
    };
    expect(jsonOf(await get('prometheus/targets?tag=public'))).toEqual([
      {
        targets: ['[fd00::1]:80'],
        labels: Object.fromEntries(Object.entries(labels).map(([name, value]) => [`__meta_consul_${name}`, value])),
      },
    ]);
  });

  test('above the limit, the metrics leave out healthy services first', async () => {
    await register('n1', 'odd"\\\n', 'critical');
    const lines = textOf(await get('prometheus/metrics?limit=3')).split('\n');
    expect(lines.filter((line) => / [1-9]$/.test(line))).toEqual([
      'tribune_service_instances{service="db",status="warning"} 1',
      'tribune_service_instances{service="odd\\"\\\\\\n",status="critical"} 1',
      'tribune_service_instances{service="web",status="passing"} 1',
      'tribune_service_instances{service="web",status="critical"} 1',
      'tribune_service_failing_check{service="db",node="n1",check="db-up",status="warning"} 1',
      'tribune_service_failing_check{service="odd\\"\\\\\\n",node="n1",check="odd\\"\\\\\\n-up",status="critical"} 1',
      'tribune_service_failing_check{service="web",node="n2",check="web-up",status="critical"} 1',
      'tribune_service_omitted{kind="services"} 2',
    ]);
  });
});

test('a token learns nothing of the changes of other services, and a cursor is only for its own rules', async () => {
  await start({}, undefined, access);
  const first = await get('services', 'web');
  expect([listed(first), first.headers['x-consul-results-filtered-by-acls']]).toEqual([['web 101'], 'true']);
  await put('catalog/deregister', { Node: 'n1', ServiceID: 'db' });
  await register('n1', 'api', 'critical');
  expect(changes(await get(`services?since=${cursorOf(first)}`, 'web'))).toEqual(['false']);
  expect(changes(await get(`services?since=${cursorOf(first)}`, 'all'))).toEqual([
    'true',
    'api 001',
    'consul 100',
    'web 101',
  ]);
});
