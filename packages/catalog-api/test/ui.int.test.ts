import { authorizerOf, VisibleTables } from '@tribune/acl';
import { ingressGateway, upstreamName } from '@tribune/config-entry';
import { StoredEntries } from '@tribune/config-entry/stored-entries';
import { partitionOfName, proxyDestination, TENANCY } from '@tribune/model';
import { seededRandom } from '@tribune/platform';
import type { ReadTables } from '@tribune/state-store';
import { harness as storeHarness } from '@tribune/state-store/testing';
import { DEFAULT_TENANT, inPartition, qualify, tenant } from '@tribune/tenancy';
import { gatewayLinks } from '../src/http/areas/config-entry/gateways';
import { MeshLinks } from '../src/http/areas/ui/mesh-links';
import { topologyQuery } from '../src/http/areas/ui/topology';
import { createQueryResources, QueryRun } from '../src/core/queries/query-run';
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

describe('the links of a topology', () => {
  const NAMES = ['web', 'Web', 'api', 'db', 'gate'];
  const TENANTS = [DEFAULT_TENANT, DEFAULT_TENANT, tenant('default', 'team'), tenant('eu', 'team')];
  const READ = 'node_prefix "" { policy = "read" } service_prefix "" { policy = "read" }';
  const RULES = [READ, `${READ} node "n1" { policy = "deny" }`, `${READ} service "db" { policy = "deny" }`];
  const resources = createQueryResources({ queryTimeMs: 60_000, replyBytesMax: 0 });

  /** Reads every instance. The histories have no routing entries, so a call reaches only the service that it names. */
  async function scanned(service: string, tables: ReadTables, run: QueryRun) {
    const rows = [...tables.services.rows()];
    const proxies = rows.filter(({ kind }) => kind === 'connect-proxy');
    const calls = proxies.flatMap((row) =>
      row.proxy.Upstreams.map((to) => [
        proxyDestination(row),
        upstreamName(row.service, to, new StoredEntries(tables)),
      ]),
    );
    for (const { Gateway, Service } of await gatewayLinks(tables, run)) calls.push([Gateway.Name, Service.Name]);
    const unbound = new Set([
      ...rows.filter((row) => row.connectNative).map((row) => row.service),
      ...proxies.filter((row) => row.proxy.Mode === 'transparent').map(proxyDestination),
    ]);
    const named = (some: typeof rows): string[] => [...new Set(some.map((row) => row.service))];
    const services = named(
      rows.filter((row) => !row.kind && partitionOfName(row.service) === partitionOfName(service)),
    );
    const gateways = named(rows.filter((row) => row.kind === 'ingress-gateway'));
    return [
      [...new Set(calls.filter(([from]) => from === service).map(([, to]) => to))],
      [...new Set(calls.filter(([, to]) => to === service).map(([from]) => from))],
      services,
      [...services, ...gateways].filter((name) => unbound.has(name)),
    ];
  }

  test.each([1, 2, 3, 4])(
    'are those of a full scan, in its order, and a token is told if it misses a neighbour: seed %i',
    async (seed) => {
      const random = seededRandom(seed);
      const pick = <T>(all: readonly T[]): T => all[random.integer(all.length)];
      const hasTenants = seed % 2 === 0;
      const store = storeHarness();
      if (hasTenants) store.apply({ type: 'entry-set', ...TENANCY, value: '{}' });
      for (let step = 0; step < 150; step++) {
        const own = hasTenants ? pick(TENANTS) : DEFAULT_TENANT;
        const [node, service] = [inPartition(own.partition, `n${random.integer(4)}`), qualify(own, pick(NAMES))];
        const kind = pick(['', '', 'connect-proxy', 'connect-proxy', 'ingress-gateway']);
        const Upstreams = [{ DestinationName: pick(NAMES) }, { DestinationName: pick(NAMES) }];
        const proxy = { DestinationServiceName: pick(NAMES), Mode: pick(['', '', 'transparent']), Upstreams };
        const instance = { id: qualify(own, `i${random.integer(5)}`), service, kind, connectNative: step % 7 === 0 };
        if (random.integer(8) === 0) store.deregister(node);
        else store.register(node, { service: { ...instance, ...(kind === 'connect-proxy' && { proxy }) } });
        if (step % 20 === 19) {
          const Listeners = [{ Port: 80, Protocol: 'tcp', Services: [{ Name: pick(['*', 'web']) }] }];
          const value = JSON.stringify({ Name: 'gate', Listeners });
          store.apply({ type: 'entry-set', kind: ingressGateway.kind, name: 'gate', value });
        }
        const policies = [{ ID: 'p', Name: 'p', Rules: pick(RULES) }];
        const authorizer = authorizerOf(policies, { defaultPolicy: pick(['allow', 'deny']), hasTenants });
        const [fast, plain, whole] = [1, 2, 3].map(() => new VisibleTables(store.tables, authorizer));
        const run = new QueryRun(resources, () => true);
        const links = await MeshLinks.of(service, 'dc1', fast, run);
        const found = [links.upstreams, links.downstreams, links.services(), links.unboundCallers(() => true)];
        expect(found.map((names) => [...names])).toEqual(await scanned(service, plain, run));
        const query = topologyQuery({ service, kind: '', datacenter: 'dc1', isAllowedByDefault: false, hasTenants });
        const [{ members: shown }, { members: all }] = [await query(whole, run), await query(store.tables, run)];
        expect(shown.FilteredByACLs).toBe(whole.hasHidden);
        if (!whole.hasHidden) expect(shown).toEqual(all);
      }
    },
  );
});
