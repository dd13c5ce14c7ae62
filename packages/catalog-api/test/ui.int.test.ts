import { startHarness, type Harness } from './harness/agent-harness';
import { asking, indexOf, jsonOf, type Ask } from './harness/ask';

/** What recorded answers cannot show: blocking, and the numbers of the overview. */
let harness: Harness;
let ask: Ask;

beforeAll(async () => {
  harness = await startHarness();
  ask = asking(harness);
  await register('web', 'passing');
});
afterAll(() => harness.stop());

const register = (id: string, Status: string, Service = 'web') =>
  ask('PUT /v1/catalog/register', {
    Node: 'ui1',
    Address: '10.0.0.1',
    Service: { ID: id, Service },
    Check: { CheckID: id, Name: 'alive', ServiceID: id, Status },
  });

interface Counts {
  readonly Name?: string;
  readonly Total: number;
  readonly Critical: number;
}

test('the overview counts an instance as often as it exists, with its worst check', async () => {
  await register('counted', 'passing', 'counted');
  const counts = async (): Promise<Counts | undefined> => {
    const { Services } = jsonOf<{ Services: Counts[] }>(await ask('GET /v1/internal/ui/catalog-overview'));
    return Services.find(({ Name }) => Name === 'counted');
  };
  expect(await counts()).toMatchObject({ Total: 1, Critical: 0 });
  await register('counted2', 'critical', 'counted');
  expect(await counts()).toMatchObject({ Total: 2, Critical: 1 });
});

test.each([
  'services',
  'nodes',
  'node/ui1',
  'service-topology/web?kind=',
  'gateway-services-nodes/gate',
  'gateway-intentions/gate',
])('%s: a change wakes the blocking query', async (path) => {
  const before = indexOf(await ask(`GET /v1/internal/ui/${path}`));
  const next = ask(`GET /v1/internal/ui/${path}${path.includes('?') ? '&' : '?'}index=${before}&wait=60s`);
  await register(`woken-by-${path}`, 'passing');
  expect(indexOf(await next)).toBeGreaterThan(before);
});

test('a configuration entry wakes the topology', async () => {
  const path = 'GET /v1/internal/ui/service-topology/web?kind=';
  const before = await ask(path);
  expect(jsonOf(before)).toMatchObject({ Protocol: 'tcp' });
  const next = ask(`${path}&index=${indexOf(before)}&wait=60s`);
  await ask('PUT /v1/config', { Kind: 'service-defaults', Name: 'web', Protocol: 'grpc' });
  expect(jsonOf(await next)).toMatchObject({ Protocol: 'grpc' });
});

test('a list of members is laid out like other JSON', async () => {
  const compact = await startHarness({ dev: false });
  try {
    const { body } = await asking(compact)('GET /v1/internal/ui/catalog-overview');
    expect(body.toString()).toBe(JSON.stringify(JSON.parse(body.toString())));
  } finally {
    await compact.stop();
  }
});
