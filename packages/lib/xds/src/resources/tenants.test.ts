import { TestMesh } from '@tribune/mesh/testing';
import { serviceIdentity } from '@tribune/model';
import { qualify, tenant } from '@tribune/tenancy';
import { certificatesNeeded } from './certificates';
import { letsPass } from './testing/decision';
import { testResources } from './testing/test-resources';

const DOMAIN = TestMesh.trustDomain;

/** `a/web` or `eu/a/web`. */
function stored(path: string): string {
  const [name, namespace, partition] = path.split('/').reverse();
  return qualify(tenant(partition, namespace), name!);
}

function resources(mesh: TestMesh, path: string) {
  const all = testResources(mesh, stored(path));
  const text = JSON.stringify(Object.values(all).map((byName) => [...byName]));
  expect(text).not.toContain('u001f');
  const ports = (cluster: string) =>
    [...JSON.stringify(all.endpoints.get(cluster)).matchAll(/"portValue":(\d+)/g)].map(([, port]) => Number(port));
  return { ...all, text, ports };
}

const intentions = (Namespace: string, Name: string, ...Sources: object[]) => ({
  Kind: 'service-intentions',
  Namespace,
  Name,
  Sources,
});
const source = (Action: string, Namespace: string, Name: string, more = {}) => ({ Action, Namespace, Name, ...more });
const exported = (Name: string, ...Consumers: object[]) => ({
  Kind: 'exported-services',
  Name,
  Partition: Name,
  Services: [{ Name: 'db', Namespace: 'b', Consumers }],
});
const gateway = (path: string, kind: string, port = 8443) => ({ service: stored(path), kind, port });

function allowed(mesh: TestMesh, callers: readonly string[], domain = DOMAIN): readonly string[] {
  const listener = resources(mesh, 'b/db-sidecar-proxy').listeners.get('public_listener:0.0.0.0:21000')!;
  return callers.filter((one) => letsPass(listener, { identity: serviceIdentity(domain, 'dc1', stored(one)) }));
}

describe.each([false, true])('who may call b/db while the default is %s', (isAllowedByDefault) => {
  const scene = () => new TestMesh({ isAllowedByDefault }).withTenants('eu').sidecar(stored('b/db'));

  test('the most exact intention decides, across wildcards of namespaces', () => {
    const mesh = scene()
      .entry(intentions('*', '*', source('deny', '*', '*'), source('allow', 'ops', '*')))
      .entry(intentions('b', '*', source('deny', 'ops', 'cron')))
      .entry(intentions('b', 'db', source('allow', 'a', 'web')));
    expect(allowed(mesh, ['a/web', 'c/web', 'web', 'b/web', 'a/api', 'ops/web', 'ops/cron', 'eu/a/web'])).toEqual([
      'a/web',
      'ops/web',
    ]);
  });

  test('another partition needs an export and an intention', () => {
    const mesh = scene().entry(
      intentions(
        'b',
        'db',
        source('allow', 'a', 'web', { Partition: 'eu' }),
        source('deny', '*', '*', { Partition: 'eu' }),
      ),
    );
    expect(allowed(mesh, ['eu/a/web', 'eu/c/web'])).toEqual([]);
    mesh.entry(exported('default', { Partition: 'eu' }));
    expect(allowed(mesh, ['eu/a/web', 'eu/c/web'])).toEqual(['eu/a/web']);
  });

  test('a sameness group stands for its members, unless an intention names one', () => {
    const group = { SamenessGroup: 'all' };
    const mesh = scene()
      .peer('west', { partition: 'us' })
      .entry({
        Kind: 'sameness-group',
        Name: 'all',
        IncludeLocal: true,
        Members: [{ Partition: 'eu' }, { Peer: 'west' }],
      })
      .entry(exported('default', group))
      .entry(
        intentions(
          'b',
          'db',
          source('allow', 'a', 'web', group),
          source('deny', '*', '*', group),
          source('deny', 'a', 'web'),
        ),
      );
    expect(allowed(mesh, ['a/web', 'eu/a/web', 'eu/c/web'])).toEqual(['eu/a/web']);
    expect(allowed(mesh, ['us/a/web', 'us/c/web'], 'west.domain')).toEqual(['us/a/web']);
  });
});

test('an upstream is in the tenant of its proxy unless it names another', () => {
  const Upstreams = [
    { DestinationName: 'db', LocalBindPort: 1 },
    { DestinationName: 'db', DestinationNamespace: 'b', LocalBindPort: 2 },
  ];
  const mesh = new TestMesh()
    .withTenants()
    .sidecar('db')
    .sidecar(stored('b/db'))
    .sidecar(stored('a/web'), { Upstreams });
  const { listeners, ports, text } = resources(mesh, 'a/web-sidecar-proxy');
  expect([...listeners.keys()]).toEqual(
    expect.arrayContaining(['default/a/db:127.0.0.1:1', 'default/b/db:127.0.0.1:2']),
  );
  expect([ports(`db.a.dc1.internal.${DOMAIN}`), ports(`db.b.dc1.internal.${DOMAIN}`)]).toEqual([[], [21_000]]);
  expect(text).toContain(`"exact":"spiffe://${DOMAIN}/ns/b/dc/dc1/svc/db"`);
  expect(text).toContain('"upstream.db.b.default.dc1"');
});

test('the namespace of an upstream means nothing until the switch is turned on', () => {
  const Upstreams = [{ DestinationName: 'db', DestinationNamespace: 'b', LocalBindPort: 1 }];
  const mesh = new TestMesh().sidecar('db').sidecar('web', { Upstreams });
  expect(resources(mesh, 'web-sidecar-proxy').ports(`db.default.dc1.internal.${DOMAIN}`)).toEqual([21_000]);
  expect(mesh.result('web-sidecar-proxy').watch).toContain('entries/tenancy');
  expect(resources(mesh.withTenants(), 'web-sidecar-proxy').ports(`db.b.dc1.internal.${DOMAIN}`)).toEqual([]);
});

describe('a service of another partition', () => {
  const CLUSTER = `db.b.eu.dc1.internal-v1.${DOMAIN}`;
  const scene = (Mode: string) =>
    new TestMesh()
      .withTenants('eu')
      .sidecar(stored('eu/b/db'))
      .register(gateway('gw', 'mesh-gateway', 8443))
      .register(gateway('eu/default/gw', 'mesh-gateway', 9443))
      .sidecar('web', {
        Upstreams: [
          {
            DestinationName: 'db',
            DestinationNamespace: 'b',
            DestinationPartition: 'eu',
            LocalBindPort: 1,
            MeshGateway: { Mode },
          },
        ],
      });

  test.each([
    ['none', 21_000],
    ['local', 8443],
    ['remote', 9443],
  ])('is reached in the mode %s once it is exported', (mode, port) => {
    const mesh = scene(mode);
    const cluster = () => [...resources(mesh, 'web-sidecar-proxy').endpoints].find(([name]) => name.endsWith(CLUSTER))!;
    expect(JSON.stringify(cluster())).not.toContain('"HEALTHY"');
    mesh.entry(exported('eu', { Partition: 'default' }));
    expect(JSON.stringify(cluster())).toContain('"HEALTHY"');
    expect(resources(mesh, 'web-sidecar-proxy').ports(cluster()[0])).toEqual([port]);
  });

  test.each([
    ['local', 'a/gw', 8443],
    ['remote', 'eu/b/gw', 9443],
  ])('is not reached in the mode %s through %s, a mesh gateway of a team', (mode, path, port) => {
    const mesh = scene(mode).register(gateway(path, 'mesh-gateway', 6666));
    const { endpoints, ports } = resources(mesh.entry(exported('eu', { Partition: 'default' })), 'web-sidecar-proxy');
    expect(ports([...endpoints.keys()].find((name) => name.endsWith(CLUSTER))!)).toEqual([port]);
  });

  test('is known to the gateways of its partition, to which the others pass connections', () => {
    const [own, other] = [resources(scene(''), 'eu/default/gw'), resources(scene(''), 'gw')];
    expect([...own.clusters.keys()]).toEqual([CLUSTER, `dc1.internal.${DOMAIN}`]);
    expect([...other.clusters.keys()]).toEqual([`web.default.dc1.internal.${DOMAIN}`, `eu.dc1.internal-v1.${DOMAIN}`]);
    expect(other.text).toContain(`"serverNames":["*.eu.dc1.internal-v1.${DOMAIN}"]`);
  });
});

test('a transparent proxy reaches what it may call in all namespaces, and what is exported to it', () => {
  const mesh = new TestMesh({ isAllowedByDefault: false })
    .withTenants('eu')
    .sidecar(stored('a/web'), { Mode: 'transparent' });
  for (const path of ['b/db', 'c/db', 'eu/b/db', 'eu/b/hidden']) mesh.sidecar(stored(path));
  mesh
    .entry(intentions('b', '*', source('allow', 'a', '*')))
    .entry({ ...intentions('b', '*', source('allow', 'a', 'web', { Partition: 'default' })), Partition: 'eu' })
    .entry(exported('eu', { Partition: 'default' }));
  const { upstreams } = mesh.sidecarState(stored('a/web-sidecar-proxy')).transparent!;
  expect(upstreams.map(({ id, addresses }) => [id, addresses.length])).toEqual([
    ['default/b/db', 1],
    ['eu/b/db', 1],
  ]);
  resources(mesh, 'a/web-sidecar-proxy');
});

test('the members of the default group follow each other in an aggregate cluster', () => {
  const mesh = new TestMesh()
    .withTenants('eu')
    .peer('west', {
      partition: 'us',
      services: [{ name: stored('b/db'), protocol: 'tcp' }],
      gateways: [{ address: '10.0.0.1', port: 7443, isHealthy: true, weight: 1 }],
    })
    .entry({
      Kind: 'sameness-group',
      Name: 'all',
      DefaultForFailover: true,
      Members: [{ Peer: 'west' }, { Partition: 'eu' }],
    })
    .entry(exported('eu', { Partition: 'default' }))
    .sidecar(stored('eu/b/db'))
    .sidecar(stored('b/web'), { Upstreams: [{ DestinationName: 'db', LocalBindPort: 1 }] });
  const { ports, endpoints, text } = resources(mesh, 'b/web-sidecar-proxy');
  expect([...endpoints.keys()]).toEqual([0, 1].map((at) => `failover-target~${at}~db.b.dc1.internal.${DOMAIN}`));
  expect([...endpoints.keys()].map(ports)).toEqual([[7443], [21_000]]);
  expect(text).toContain('"sni":"db.b.us.dc1.external.west.domain"');
  expect(text).toContain('spiffe://west.domain/ap/us/ns/b/dc/west-dc/svc/db');
});

test('the wildcards of gateways stand for one namespace each', () => {
  const Services = [{ Name: '*' }, { Name: '*', Namespace: 'b' }];
  const mesh = new TestMesh()
    .withTenants()
    .entry({ Kind: 'proxy-defaults', Config: { protocol: 'http' } })
    .entry({
      Kind: 'ingress-gateway',
      Name: 'in',
      Namespace: 'a',
      Listeners: [{ Port: 80, Protocol: 'http', Services }],
    })
    .entry({
      Kind: 'terminating-gateway',
      Name: 'out',
      Namespace: 'a',
      Services: [{ Name: '*', Namespace: 'c', CAFile: '/ca' }],
    })
    .register(gateway('a/in', 'ingress-gateway'))
    .register(gateway('a/out', 'terminating-gateway', 9443));
  for (const path of ['a/db', 'b/db', 'db']) mesh.sidecar(stored(path));
  mesh.register({ service: stored('c/db'), port: 5432 });
  expect(resources(mesh, 'a/in').routes.get('80')).toMatchObject({
    virtualHosts: [
      { domains: expect.arrayContaining(['db.ingress.a.*']) },
      { domains: expect.arrayContaining(['db.ingress.b.*']) },
    ],
  });
  expect([...resources(mesh, 'a/out').clusters.keys()]).toEqual([`db.c.dc1.internal.${DOMAIN}`]);
  expect(mesh.proxies(stored('c/db')).map(({ service }) => service.port)).toEqual([9443]);
});

test('an API gateway leads to services of other namespaces', () => {
  const mesh = new TestMesh()
    .withTenants()
    .entry({ Kind: 'proxy-defaults', Config: { protocol: 'http' } })
    .entry({ Kind: 'api-gateway', Name: 'gw', Namespace: 'a', Listeners: [{ Name: 'l', Port: 80, Protocol: 'http' }] })
    .entry({
      Kind: 'http-route',
      Name: 'r',
      Namespace: 'b',
      Parents: [{ Name: 'gw', Namespace: 'a' }],
      Rules: [{ Services: [{ Name: 'db' }] }],
    })
    .bindRoutes()
    .register(gateway('a/gw', 'api-gateway'))
    .sidecar(stored('b/db'));
  expect(resources(mesh, 'a/gw').ports(`db.b.dc1.internal.${DOMAIN}`)).toEqual([21_000]);
});

test('the mesh gateway of a partition serves its exports to its peers, with a certificate of the partition', () => {
  const mesh = new TestMesh()
    .withTenants('eu')
    .peer(stored('eu/default/west'))
    .entry({ Kind: 'proxy-defaults', Partition: 'eu', Config: { protocol: 'http' } })
    .entry(exported('eu', { Peer: 'west' }))
    .sidecar(stored('eu/b/db'))
    .register(gateway('eu/default/gw', 'mesh-gateway'))
    .register(gateway('gw', 'mesh-gateway'));
  expect(resources(mesh, 'eu/default/gw').text).toContain(`"serverNames":["db.b.eu.west.external.${DOMAIN}"]`);
  expect(certificatesNeeded(mesh.state(stored('eu/default/gw')))).toEqual([{ service: stored('eu/default/') }]);
  expect(resources(mesh, 'gw').text).not.toContain('west');
});
