import { readFileSync } from 'node:fs';
import { createAuthorizer, parseRules, type Grant } from '@tribune/acl';
import { TestAuthority } from '@tribune/formats/testing';
import { TestMesh } from '@tribune/mesh/testing';
import { FEDERATION_STATE } from '@tribune/model';
import { silentLogger, systemRandom } from '@tribune/platform';
import type { CatalogApi } from '@tribune/protocol';
import { DEFAULT_TENANT, qualify, tenant, type Tenant } from '@tribune/tenancy';
import { SimClock } from '@tribune/testkit';
import { KINDS } from '../delta/messages';
import { ProxyConfiguration } from './proxy-configuration';
import { testReading } from './testing/test-reading';

const OWN = 'service_prefix "own" { policy = "write" } node_prefix "" { policy = "read" }';
const READS_ALL = `${OWN} service_prefix "" { policy = "read" }`;
const SECRET_ROUTER = {
  Kind: 'service-router',
  Name: 'pay',
  Routes: [
    {
      Match: { HTTP: { PathPrefix: '/admin' } },
      Destination: { Service: 'ledger', RequestHeaders: { Set: { key: 'SECRET' } } },
    },
  ],
};

const ended = new AbortController();
afterAll(() => ended.abort());

const httpMesh = (mesh = new TestMesh()): TestMesh =>
  mesh.entry({ Kind: 'proxy-defaults', Config: { protocol: 'http' } });
const payMesh = (): TestMesh => httpMesh().sidecar('pay').sidecar('ledger').entry(SECRET_ROUTER);
const gateway = (kind: string, more = {}) => ({ service: 'own', kind, port: 8443, ...more }) as const;

function grantOf(rules: string, owner?: Tenant): Grant & { isCurrent: boolean } {
  const policy = {
    id: rules,
    name: 'test',
    rules: parseRules(rules, { tenant: owner }),
    ...(owner && { tenant: owner }),
  };
  const options = { defaultPolicy: 'deny', enableKeyListPolicy: false, hasTenants: owner !== undefined } as const;
  return { accessor: 'a', authorizer: createAuthorizer([policy], options), isCurrent: true, tenant: owner };
}

/** Connects a proxy. The returned function resolves with the bytes of its next configuration. */
function connect({ store }: TestMesh, id: string, resolve: () => Grant, clock = new SimClock()): () => Promise<string> {
  let deliver: (text: string) => void;
  const leaf = { certificate: 'certificate', privateKey: 'key', index: 1 };
  const configuration = new ProxyConfiguration(
    { node: 'n1', id, token: 'token', envoyVersion: undefined },
    { datacenter: 'dc1', isAllowedByDefault: true, compileFilter: () => () => true },
    {
      ...testReading(store.machine.view, { isEnabled: true, defaultPolicy: 'deny', resolve }, clock),
      random: systemRandom,
      logger: silentLogger,
      catalogFor: () => ({ listDatacenters: async () => ['dc1'] }) as unknown as CatalogApi,
      leaves: { current: async () => leaf, next: () => new Promise<never>(() => undefined) },
    },
    ended.signal,
  );
  void configuration.follow((resources) =>
    deliver(Buffer.concat(KINDS.flatMap((kind) => [...resources[kind].values()].map(({ bytes }) => bytes))).toString()),
  );
  return () => new Promise((done) => (deliver = done));
}

/** Each token connects twice, so that it finds the shared results of all others. */
async function expectOnlyFor(mesh: TestMesh, id: string, marker: RegExp, allowed: Grant, denied: Grant): Promise<void> {
  for (const grant of [allowed, denied, allowed, denied])
    expect(marker.test(await connect(mesh, id, () => grant)())).toBe(grant === allowed);
}

describe('a proxy learns nothing about a service that its token may not read', () => {
  const upstream = { Upstreams: [{ DestinationName: 'pay', LocalBindPort: 9000 }] };
  const apiGateway = (mesh: TestMesh, Protocol: string): TestMesh =>
    mesh
      .register(gateway('api-gateway'))
      .entry({ Kind: 'api-gateway', Name: 'own', Listeners: [{ Name: 'l', Port: 80, Protocol }] });
  const route = { Name: 'r', Parents: [{ Name: 'own' }] };
  const Services = [{ Name: 'pay' }];

  test.each<[string, () => TestMesh, string]>([
    ['a sidecar', () => payMesh().sidecar('own', upstream), 'own-sidecar-proxy'],
    ['a transparent proxy', () => payMesh().sidecar('own', { Mode: 'transparent' }), 'own-sidecar-proxy'],
    [
      'a transparent proxy with destinations',
      () =>
        new TestMesh()
          .entry({ Kind: 'service-defaults', Name: 'pay', Destination: { Addresses: ['SECRET.example'], Port: 443 } })
          .entry({ Kind: 'terminating-gateway', Name: 'own-exit', Services })
          .register(gateway('terminating-gateway', { service: 'own-exit' }))
          .sidecar('own', { Mode: 'transparent' }),
      'own-sidecar-proxy',
    ],
    [
      'an ingress gateway',
      () =>
        payMesh()
          .register(gateway('ingress-gateway'))
          .entry({ Kind: 'ingress-gateway', Name: 'own', Listeners: [{ Port: 80, Protocol: 'http', Services }] }),
      'own',
    ],
    [
      'a terminating gateway',
      () =>
        new TestMesh()
          .entry({ Kind: 'service-defaults', Name: 'pay', Destination: { Addresses: ['SECRET.example'], Port: 443 } })
          .register(gateway('terminating-gateway'))
          .entry({ Kind: 'terminating-gateway', Name: 'own', Services }),
      'own',
    ],
    [
      'an API gateway with HTTP',
      () =>
        apiGateway(payMesh(), 'http')
          .entry({ Kind: 'service-splitter', Name: 'pay', Splits: [{ Weight: 100, Service: 'ledger' }] })
          .entry({ Kind: 'http-route', ...route, Rules: [{ Services }] })
          .bindRoutes(),
      'own',
    ],
    [
      'an API gateway with TCP',
      () =>
        apiGateway(new TestMesh(), 'tcp')
          .entry({ Kind: 'service-resolver', Name: 'pay', Redirect: { Service: 'ledger' } })
          .entry({ Kind: 'tcp-route', ...route, Services })
          .bindRoutes(),
      'own',
    ],
    [
      'a mesh gateway with exports',
      () =>
        payMesh()
          .peer('west')
          .entry({
            Kind: 'exported-services',
            Name: 'default',
            Services: [{ Name: 'pay', Consumers: [{ Peer: 'west' }] }],
          })
          .register(gateway('mesh-gateway')),
      'own',
    ],
    [
      'a mesh gateway in front of a terminating gateway',
      () =>
        new TestMesh()
          .entry({ Kind: 'terminating-gateway', Name: 'own-exit', Services: [{ Name: 'ledger' }] })
          .register(gateway('terminating-gateway', { service: 'own-exit' }))
          .register(gateway('mesh-gateway')),
      'own',
    ],
  ])('%s', async (_kind, mesh, id) => {
    const [allowed, denied] = [`${OWN} service_prefix "" { policy = "write" }`, OWN];
    const withMesh = (rules: string): Grant => grantOf(`${rules} mesh = "write"`);
    await expectOnlyFor(mesh(), id, /SECRET|ledger/, withMesh(allowed), withMesh(denied));
  });

  test('a mesh gateway that connects servers', async () => {
    const connecting = gateway('mesh-gateway', { meta: { 'consul-wan-federation': '1' } });
    const far = new TestMesh().register({ ...connecting, service: 'far' }).instances('far');
    const mesh = new TestMesh().register(connecting);
    const value = JSON.stringify({ datacenter: 'elsewhere', gateways: far });
    mesh.store.apply({ type: 'entry-set', kind: FEDERATION_STATE, name: 'elsewhere', value });
    await expectOnlyFor(mesh, 'own', /elsewhere/, grantOf(READS_ALL), grantOf(OWN));
  });

  test('a sidecar in another namespace', async () => {
    const shop = tenant('', 'shop');
    const mesh = httpMesh(new TestMesh().withTenants())
      .entry({ ...SECRET_ROUTER, Namespace: 'bank' })
      .sidecar(qualify(shop, 'own'), { Upstreams: [{ ...upstream.Upstreams[0], DestinationNamespace: 'bank' }] });
    const both = `node_prefix "" { policy = "read" } namespace "shop" { service_prefix "" { policy = "write" } }
      namespace "bank" { service "pay" { policy = "read" } }`;
    const id = qualify(shop, 'own-sidecar-proxy');
    await expectOnlyFor(mesh, id, /SECRET/, grantOf(both, DEFAULT_TENANT), grantOf(READS_ALL, shop));
  });

  test('the permission for a service covers its named ports', async () => {
    const mesh = new TestMesh().sidecar('own', { Upstreams: [{ ...upstream.Upstreams[0], DestinationPort: 'admin' }] });
    const allowed = grantOf(`${OWN} service "pay" { policy = "read" }`);
    await expectOnlyFor(mesh, 'own-sidecar-proxy', /pay/, allowed, grantOf(OWN));
  });

  test('an open stream follows the changes of its token', async () => {
    const clock = new SimClock();
    let grant = grantOf(OWN);
    const next = connect(payMesh().sidecar('own', upstream), 'own-sidecar-proxy', () => grant, clock);
    expect(await next()).not.toContain('SECRET');
    for (const rules of [READS_ALL, OWN]) {
      grant.isCurrent = false;
      grant = grantOf(rules);
      clock.advance(10_000);
      expect((await next()).includes('SECRET')).toBe(rules === READS_ALL);
    }
  });
});

describe('the routes and certificates of an API gateway', () => {
  let authority: TestAuthority;
  beforeAll(async () => {
    authority = await TestAuthority.create();
    await authority.write('one', { dnsNames: ['one.example'], ipAddresses: [] });
  });
  afterAll(() => authority.remove());

  function door(mesh: TestMesh, owner = DEFAULT_TENANT, place = {}): TestMesh {
    const [Certificate, PrivateKey] = [authority.certFile('one'), authority.keyFile('one')].map((file) =>
      readFileSync(file, 'utf8'),
    );
    const TLS = { Certificates: [{ Kind: 'inline-certificate', Name: 'one' }] };
    const Rules = [{ Services: [{ Name: 'api' }], Filters: { Headers: [{ Set: { key: 'SECRET' } }] } }];
    return httpMesh(mesh)
      .entry({ Kind: 'inline-certificate', Name: 'one', ...place, Certificate, PrivateKey })
      .entry({
        Kind: 'api-gateway',
        Name: 'own',
        ...place,
        Listeners: [{ Name: 'l', Port: 443, Protocol: 'http', TLS }],
      })
      .entry({ Kind: 'http-route', Name: 'r', ...place, Parents: [{ Name: 'own' }], Rules })
      .register(gateway('api-gateway', { service: qualify(owner, 'own') }))
      .bindRoutes();
  }

  test.each([/SECRET/, /PRIVATE KEY/])('need mesh:read, also among tokens that share results: %s', async (marker) => {
    await expectOnlyFor(door(new TestMesh()), 'own', marker, grantOf(`${READS_ALL} mesh = "read"`), grantOf(READS_ALL));
  });

  test('are given to a token of their own namespace, which cannot have that permission', async () => {
    const shop = tenant('', 'shop');
    const mesh = door(new TestMesh().withTenants(), shop, { Namespace: 'shop' });
    const text = await connect(mesh, qualify(shop, 'own'), () => grantOf(READS_ALL, shop))();
    expect([text.includes('SECRET'), text.includes('PRIVATE KEY')]).toEqual([true, true]);
  });
});
