import { isDeepStrictEqual } from 'node:util';
import { serverTokenCommand } from '@tribune/acl';
import { eventually } from '@tribune/testkit';
import { startHarness, type Harness } from './harness/agent-harness';
import { asking, jsonOf, type Ask } from './harness/ask';
import { guarded, tokensWith } from './harness/guarded-state';

const ALL = 'operator = "write" node_prefix "" { policy = "write" } service_prefix "" { policy = "write" }';
const access = tokensWith({
  management: ALL,
  servers: ALL,
  web: 'node_prefix "" { policy = "read" } service "web" { policy = "read" }',
  blind: 'service_prefix "" { policy = "read" }',
});

let harness: Harness;
let ask: Ask;
/** Moves the clock of the whole process. */
let now: number;

beforeEach(async () => {
  now = Date.now();
  jest.spyOn(Date, 'now').mockImplementation(() => now);
  harness = await startHarness({}, (state) => guarded(state, access), access);
  harness.state.apply(serverTokenCommand('servers'));
  ask = asking(harness);
});
afterEach(async () => {
  await harness.stop();
  jest.restoreAllMocks();
});

const as = (token: string, line: string, body?: object) => ask(line, body, { 'X-Consul-Token': token });
const minutes = (count: number): void => void (now += count * 60_000);

const register = (node: string, service: string, checks: Readonly<Record<string, string>> = {}) =>
  as('management', 'PUT /v1/catalog/register', {
    Node: node,
    Address: '10.0.0.1',
    ...(service !== '' && { Service: { ID: `${service}1`, Service: service } }),
    Checks: Object.entries(checks).map(([CheckID, Status]) => ({
      ...{ CheckID, Name: CheckID, Status, Output: `is ${Status}` },
      ...(service !== '' && { ServiceID: `${service}1` }),
    })),
  });

interface Lane {
  readonly AtStart: string;
  readonly Changes: readonly { readonly Time: string; readonly Action: string; readonly Output?: string }[];
}
interface Place extends Lane {
  readonly Node: string;
  readonly ServiceID?: string;
  readonly Checks: readonly (Lane & { readonly CheckID: string })[];
}
interface Timeline {
  readonly Start: string;
  readonly Nodes: readonly Place[];
  readonly Instances: readonly Place[];
}

const timeline = async (path: string, token = 'management'): Promise<Timeline> =>
  jsonOf<Timeline>(await as(token, `GET /v1/health/timeline/${path}`));
const actions = ({ AtStart, Changes }: Lane): readonly string[] => [AtStart, ...Changes.map(({ Action }) => Action)];

describe('of a service', () => {
  test('shows each check with its output and times, and what it was at the start', async () => {
    await register('n1', 'web', { alive: 'passing', disk: 'warning' });
    minutes(120);
    const failed = new Date(now).toISOString();
    await register('n1', 'web', { alive: 'critical' });
    minutes(5);
    const recovered = new Date(now).toISOString();
    await register('n1', 'web', { alive: 'passing' });
    const { Instances } = await timeline('service/web?span=1h');
    expect(Instances).toMatchObject([
      {
        Node: 'n1',
        ServiceID: 'web1',
        AtStart: 'registered',
        Changes: [],
        Checks: [
          {
            CheckID: 'alive',
            AtStart: 'passing',
            Changes: [
              { Time: failed, Action: 'passing → critical', Output: 'is critical' },
              { Time: recovered, Action: 'critical → passing', Output: 'is passing' },
            ],
          },
          { CheckID: 'disk', AtStart: 'warning', Changes: [] },
        ],
      },
    ]);
  });

  test('shows failures of its nodes, maintenance, and instances that are gone', async () => {
    await register('n1', 'web');
    await register('n2', 'web');
    minutes(120);
    await register('n1', '', { serfHealth: 'critical', other: 'passing' });
    await register('n2', 'web', { '_service_maintenance:web1': 'critical' });
    await as('management', 'PUT /v1/catalog/deregister', { Node: 'n2', ServiceID: 'web1' });
    const { Nodes, Instances } = await timeline('service/web?span=1h');
    expect(Nodes.map(({ Node, Checks }) => [Node, ...Checks.map(actions)])).toEqual([
      ['n1', ['', 'registered, passing'], ['', 'node failed']],
      ['n2'],
    ]);
    expect(Instances.map(actions)).toEqual([['registered'], ['registered', 'removed']]);
    expect(Instances[1]!.Checks.map(actions)).toEqual([['', 'maintenance on', 'maintenance off']]);
  });
});

test('of a node: everything on it', async () => {
  await register('n1', 'web', { alive: 'passing' });
  await register('n1', 'db', { alive2: 'critical' });
  await register('n2', 'db');
  const { Nodes, Instances } = await timeline('node/n1');
  expect(Nodes.map(actions)).toEqual([['', 'registered']]);
  expect(Instances.map(({ ServiceID, Node }) => [ServiceID, Node])).toEqual([
    ['db1', 'n1'],
    ['web1', 'n1'],
  ]);
});

test.each(['span=30s', 'span=8d', 'span=x'])('%s is refused', async (span) => {
  expect((await as('management', `GET /v1/health/timeline/service/web?${span}`)).status).toBe(400);
});

type Pulses = Readonly<Record<string, string>>;
const pulses = async (list: 'services' | 'nodes', token = 'management'): Promise<Pulses> => {
  const { Services, Nodes } = jsonOf<{ readonly Services?: Pulses; readonly Nodes?: Pulses }>(
    await as(token, `GET /v1/health/timeline/${list}`),
  );
  return (Services ?? Nodes)!;
};

describe('the last hour of all', () => {
  test('has those that have changed, from the journal and from then on', async () => {
    await register('n1', 'web', { alive: 'passing' });
    await register('n2', 'db', { alive: 'passing' });
    minutes(120);
    await register('n1', 'web', { alive: 'critical' });
    minutes(10);
    await register('n1', 'web', { alive: 'passing' });
    minutes(5);
    expect(await pulses('services')).toEqual({ web: 'p45c11p' });
    expect(await pulses('nodes')).toEqual({ n1: 'p45c11p' });
    await register('n2', 'db', { alive: 'warning' });
    expect(await pulses('services')).toEqual({ web: 'p45c11p', db: 'p60w' });
    for (let repeated = 0; repeated < 3; repeated++) await pulses('services');
    minutes(70);
    expect(await pulses('services')).toEqual({});
    await register('n3', 'cache');
    expect(await pulses('services')).toEqual({ cache: '-60p' });
  });

  test('of the others, the last change is known for a week', async () => {
    await register('n1', 'web', { alive: 'passing' });
    await register('n2', 'db', { alive: 'critical' });
    minutes(8 * 24 * 60);
    await register('n1', 'web', { alive: 'critical' });
    minutes(10);
    await register('n1', 'web', { alive: 'passing' });
    minutes(180);
    const calm = async (): Promise<unknown> =>
      jsonOf<{ readonly CalmFor: unknown }>(await as('management', 'GET /v1/health/timeline/services')).CalmFor;
    await eventually('the week before', async () => isDeepStrictEqual(await calm(), { web: 120 }));
    await register('n2', 'db', { alive: 'passing' });
    await calm();
    minutes(5);
    expect([await pulses('services'), await calm()]).toEqual([{ db: 'c56p' }, { web: 125 }]);
    minutes(60);
    expect([await pulses('services'), await calm()]).toEqual([{}, { web: 185, db: 4 }]);
  });

  test('a drained node that fails is down', async () => {
    for (const node of ['n1', 'n2']) await register(node, 'web');
    minutes(120);
    for (const node of ['n1', 'n2']) await as('management', `PUT /v1/catalog/node/${node}`, { Drain: true });
    await register('n1', '', { serfHealth: 'critical' });
    expect(await pulses('nodes')).toEqual({ n1: 'p60c', n2: 'p60m' });
  });

  test('a failed node is a failure of its services, and maintenance is none', async () => {
    for (const node of ['n1', 'n2']) await register(node, 'web');
    await register('n3', 'db');
    minutes(120);
    await register('n1', '', { serfHealth: 'critical' });
    await register('n3', 'db', { '_service_maintenance:db1': 'critical' });
    expect(await pulses('services')).toEqual({ web: 'p60c', db: 'p60m' });
    expect(await pulses('nodes')).toEqual({ n1: 'p60c', n3: 'p60m' });
  });

  test('hides what the token may not read', async () => {
    for (const service of ['web', 'db']) await register(`${service}-node`, service);
    const all = ['web', 'db'];
    expect(Object.keys(await pulses('services')).filter((name) => all.includes(name))).toHaveLength(2);
    expect(Object.keys(await pulses('services', 'web'))).toEqual(['web']);
    expect(await pulses('services', 'blind')).toEqual({});
    expect(Object.keys(await pulses('nodes', 'web'))).not.toContain('db-node');
    const { Nodes, Instances } = await timeline('service/db', 'web');
    expect([Nodes, Instances]).toEqual([[], []]);
  });
});

interface Trouble {
  readonly Start: string;
  readonly StepSeconds: number;
  readonly Critical: readonly number[];
  readonly Warning: readonly number[];
  readonly FailedNodes: readonly { readonly Time: string; readonly Node: string }[];
}
const trouble = async (span: string, token = 'management'): Promise<Trouble> =>
  jsonOf<Trouble>(await as(token, `GET /v1/health/timeline/instances?span=${span}`));
/** `90x0 1x2`: ninety steps without, and one with two. */
const runs = (counts: readonly number[]): string =>
  counts.join(' ').replace(/\b(\d+)( \1\b)*/g, (run, count: string) => `${run.split(' ').length}x${count}`);

describe('the number of instances that are not passing', () => {
  beforeEach(() => {
    // The beginning of a step of both spans.
    now = Math.ceil(now / 5_400_000) * 5_400_000;
  });

  test('is known from the journal, and from then on with each look', async () => {
    await register('n1', 'web', { alive: 'passing' });
    await register('n2', 'web', { alive: 'passing' });
    await register('n2', 'db', { alive2: 'passing' });
    minutes(60);
    await register('n1', 'web', { alive: 'critical' });
    minutes(10);
    const failed = new Date(now).toISOString();
    await register('n2', '', { serfHealth: 'critical' });
    minutes(4);
    await register('n2', '', { serfHealth: 'passing' });
    await register('n2', 'db', { alive2: 'warning' });
    minutes(16);
    for (const look of ['the first', 'the next']) {
      const { Critical, Warning, StepSeconds, FailedNodes } = await trouble('90m');
      expect([look, StepSeconds, runs(Critical), runs(Warning)]).toEqual([look, 60, '59x0 10x1 4x3 17x1', '73x0 17x1']);
      expect(FailedNodes).toEqual([{ Time: failed, Node: 'n2' }]);
    }
    await register('n1', 'web', { alive: 'passing' });
    minutes(2);
    const { Critical, Warning } = await trouble('90m');
    expect([runs(Critical), runs(Warning)]).toEqual(['57x0 10x1 4x3 17x1 2x0', '71x0 19x1']);
    expect(Math.max(...(await trouble('7d')).Critical)).toBe(3);
    // A time that is over does not change.
    const until = new Date(now - 12 * 60_000).toISOString();
    for (const later of [0, 20]) {
      minutes(later);
      const past = await trouble(`90m&until=${until}`);
      expect([runs(past.Critical), past.FailedNodes]).toEqual(['70x0 10x1 4x3 6x1', [{ Time: failed, Node: 'n2' }]]);
    }
  });

  test('does not count what is out of use on purpose, nor what the token may not read', async () => {
    await register('n1', 'web', { alive: 'critical' });
    await register('n2', 'db', { alive: 'critical' });
    await register('n3', 'db', { alive: 'critical', '_service_maintenance:db1': 'critical' });
    expect((await trouble('1h')).Critical.at(-1)).toBe(2);
    expect((await trouble('1h', 'web')).Critical.at(-1)).toBe(1);
    expect((await trouble('1h', 'blind')).Critical.at(-1)).toBe(0);
    await as('management', 'PUT /v1/catalog/deregister', { Node: 'n1' });
    minutes(1);
    expect((await trouble('1h')).Critical.at(-1)).toBe(1);
  });
});

describe('a sidecar proxy', () => {
  const registerProxy = (name: string, checks: Readonly<Record<string, string>>, DestinationServiceID = 'web1') =>
    as('management', 'PUT /v1/catalog/register', {
      ...{ Node: 'n1', Address: '10.0.0.1' },
      Service: {
        ...{ Service: name, Kind: 'connect-proxy', Port: 21_000 },
        Proxy: { DestinationServiceName: 'web', DestinationServiceID },
      },
      Checks: Object.entries(checks).map(([CheckID, Status]) => ({ CheckID, Name: CheckID, Status, ServiceID: name })),
    });
  const checksOfWeb = async (token?: string): Promise<unknown> =>
    (await timeline('service/web?span=1h', token)).Instances.map(({ ServiceID, Checks }) => [
      ServiceID,
      ...Checks.map((lane) => [lane.CheckID, 'IsSidecar' in lane, ...actions(lane)]),
    ]);

  beforeEach(async () => {
    now = Math.ceil(now / 5_400_000) * 5_400_000;
    await register('n1', 'web', { alive: 'passing' });
  });

  test.each(['web1', ''])(
    'that names the instance %j is part of its history, from the journal and from then on',
    async (id) => {
      await registerProxy('envoy', { listening: 'passing' }, id);
      minutes(120);
      await registerProxy('envoy', { listening: 'critical' }, id);
      minutes(10);
      const alive = ['alive', false, 'passing'];
      expect(runs((await trouble('90m')).Critical)).toBe('79x0 11x1');
      expect(await checksOfWeb()).toEqual([['web1', alive, ['listening', true, 'passing', 'passing → critical']]]);
      await registerProxy('envoy', { listening: 'warning' }, id);
      expect(await checksOfWeb()).toEqual([
        ['web1', alive, ['listening', true, 'passing', 'passing → critical', 'critical → warning']],
      ]);
      minutes(2);
      const { Critical, Warning } = await trouble('90m');
      expect([Critical.at(-1), Warning.at(-1)]).toEqual([0, 1]);
    },
  );

  test('counts once with its instance, and not for a token that may not read the proxy', async () => {
    await registerProxy('envoy', { listening: 'critical' });
    expect((await trouble('1h', 'web')).Critical.at(-1)).toBe(0);
    expect(await checksOfWeb('web')).toEqual([['web1', ['alive', false, '', 'registered, passing']]]);
    await register('n1', '', { serfHealth: 'critical' });
    expect((await trouble('1h')).Critical.at(-1)).toBe(1);
  });

  test('that was removed stays in the history', async () => {
    minutes(120);
    await registerProxy('web-sidecar-proxy', { listening: 'critical' });
    minutes(10);
    await as('management', 'PUT /v1/catalog/deregister', { Node: 'n1', ServiceID: 'web-sidecar-proxy' });
    minutes(5);
    expect(runs((await trouble('90m')).Critical)).toBe('74x0 10x1 6x0');
    expect(await checksOfWeb()).toEqual([
      ['web1', ['alive', false, 'passing'], ['listening', true, '', 'registered, critical', 'removed']],
    ]);
  });

  test('does not count if it is in maintenance, or belongs to another instance', async () => {
    await registerProxy('envoy', { '_service_maintenance:envoy': 'critical' });
    await registerProxy('other', { listening: 'critical' }, 'web2');
    expect((await trouble('1h')).Critical.at(-1)).toBe(0);
    expect(await checksOfWeb()).toEqual([['web1', ['alive', false, '', 'registered, passing']]]);
  });
});
