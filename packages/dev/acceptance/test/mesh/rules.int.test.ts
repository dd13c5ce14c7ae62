import { generateKeyPairSync } from 'node:crypto';
import { freePort } from '@tribune/testkit';
import { Mesh } from '../../src/mesh/mesh';
import { Requests, type Sent } from '../../src/mesh/requests';
import { signedToken } from '../../src/signed-token';

const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
const JWKS = btoa(JSON.stringify({ keys: [{ ...publicKey.export({ format: 'jwk' }), kid: '1' }] }));
const ISSUER = 'https://issuer.example';
const tokenFor = (role: string): Sent => ({
  headers: { authorization: `Bearer ${signedToken({ iss: ISSUER, role }, privateKey)}` },
});

const JWT = { Providers: [{ Name: 'own', VerifyClaims: [{ Path: ['role'], Value: 'admin' }] }] };
/** The first one that describes a request decides about it. All others are denied. */
const PERMISSIONS = [
  { Action: 'deny', HTTP: { PathPrefix: '/admin' } },
  { Action: 'allow', HTTP: { PathPrefix: '/read', Methods: ['GET', 'HEAD'] } },
  { Action: 'deny', HTTP: { PathPrefix: '/read' } },
  { Action: 'allow', HTTP: { PathPrefix: '/staff', Header: [{ Name: 'x-role', Exact: 'staff' }] } },
  { Action: 'deny', HTTP: { PathPrefix: '/staff' } },
  { Action: 'deny', HTTP: { PathPrefix: '/inner', Header: [{ Name: 'x-role', Exact: 'staff', Invert: true }] } },
  { Action: 'allow', HTTP: { PathPrefix: '/token' }, JWT },
  { Action: 'allow', HTTP: { PathPrefix: '/' } },
];

const DENIED = '403 RBAC: access denied';
const CASES: readonly (readonly [string, Sent, boolean])[] = [
  ['/', {}, true],
  ...['/admin', '/./admin', '/x/../admin', '/x/%2e%2e/admin', '/x/%2E%2E/admin', '/%61dmin', '/admin/x/..'].map(
    (path) => [path, {}, false] as const,
  ),
  ...['//admin', '/%2Fadmin', '/x/..%2Fadmin', '/%2fadmin', '/x/..%5Cadmin', '/.//admin'].map(
    (path) => [path, {}, false] as const,
  ),
  ['/read', {}, true],
  ['/read', { method: 'DELETE' }, false],
  ['/staff', { headers: { 'x-role': 'staff' } }, true],
  ['/staff', { headers: { 'X-Role': 'guest' } }, false],
  ['/staff', {}, false],
  ['/inner', { headers: { 'x-role': 'staff' } }, true],
  ['/inner', { headers: { 'x-role': 'guest' } }, false],
  ['/inner', {}, false],
  ['/token', tokenFor('admin'), true],
  ['/token', tokenFor('guest'), false],
  ['/token', {}, false],
  ['/x/../token', {}, false],
];

/** A listener that leads to the own service, without any rules. */
const ownListener = (portValue: number): string => {
  const type = (name: string): object => ({ '@type': `type.googleapis.com/envoy.${name}` });
  const route = { match: { prefix: '/' }, route: { cluster: 'local_app' } };
  const router = { name: 'router', typed_config: type('extensions.filters.http.router.v3.Router') };
  const manager = {
    ...type('extensions.filters.network.http_connection_manager.v3.HttpConnectionManager'),
    stat_prefix: 'own',
    route_config: { virtual_hosts: [{ name: 'own', domains: ['*'], routes: [route] }] },
    http_filters: [router],
  };
  const filters = [{ name: 'envoy.filters.network.http_connection_manager', typed_config: manager }];
  const address = { socket_address: { address: '127.0.0.1', port_value: portValue } };
  return JSON.stringify({ ...type('config.listener.v3.Listener'), name: 'own', address, filter_chains: [{ filters }] });
};

/** `web` calls three services with the same rules. Envoy enforces them in their sidecars, or in a gateway. */
describe('rules for requests', () => {
  let mesh: Mesh;
  const clients = new Map<string, Requests>();
  const at = (port: number): Requests => {
    const client = clients.get(String(port)) ?? new Requests(port);
    clients.set(String(port), client);
    return client;
  };
  let upstreams: Record<string, number>;
  let statsPort: number;

  beforeAll(async () => {
    mesh = await Mesh.start({ default_intention_policy: 'deny' });
    upstreams = { api: await freePort(), own: await freePort(), legacy: await freePort() };
    statsPort = await freePort();
    await mesh.entry({ Kind: 'proxy-defaults', Name: 'global', Config: { protocol: 'http' } });
    await mesh.entry({ Kind: 'jwt-provider', Name: 'own', Issuer: ISSUER, JSONWebKeySet: { Local: { JWKS } } });
    const Sources = [
      { Name: 'web', Permissions: PERMISSIONS },
      { Name: 'door', Action: 'allow' },
    ];
    for (const Name of Object.keys(upstreams)) await mesh.entry({ Kind: 'service-intentions', Name, Sources });
    await mesh.add({ name: 'api' });
    const Port = await freePort();
    const Config = { envoy_public_listener_json: ownListener(Port) };
    await mesh.add({ name: 'own', sidecar: { Port, Config } });
    await mesh.addWithoutSidecar('legacy');
    await mesh.entry({ Kind: 'terminating-gateway', Name: 'exit', Services: [{ Name: 'legacy' }] });
    await mesh.addGateway('terminating', 'exit', await freePort());
    const statistics = { envoy_stats_bind_addr: `127.0.0.1:${statsPort}` };
    await mesh.add({ name: 'web', upstreams, sidecar: { Config: statistics } });
  });
  afterAll(async () => {
    for (const client of clients.values()) client.close();
    await mesh.stop();
  });

  it.each([
    ['by its sidecar', 'api'],
    ['by a listener that a user wrote', 'own'],
    ['by a terminating gateway', 'legacy'],
  ])('are enforced %s', async (_, service) => {
    const client = at(upstreams[service]!);
    await mesh.answers(client, service);
    const answers = await Promise.all(CASES.map(([path, sent]) => client.one(path, sent)));
    const described = (answer: (place: number) => string): readonly string[] =>
      CASES.map(([path, { method = '' }], place) => `${place} ${method} ${path}: ${answer(place)}`);
    expect(described((place) => answers[place]!)).toEqual(described((place) => (CASES[place]![2] ? service : DENIED)));
  });

  it('an API gateway offers the paths of its routes only', async () => {
    const port = await freePort();
    await mesh.entry({ Kind: 'api-gateway', Name: 'door', Listeners: [{ Name: 'a', Port: port, Protocol: 'http' }] });
    const rule = { Matches: [{ Path: { Match: 'prefix', Value: '/public' } }], Services: [{ Name: 'api' }] };
    await mesh.entry({ Kind: 'http-route', Name: 'paths', Parents: [{ Name: 'door' }], Rules: [rule] });
    await mesh.addGateway('api', 'door', await freePort());
    await mesh.answers(at(port), 'api', '/public/x');
    for (const path of ['/admin', '/public/../admin', '/public/%2e%2e/admin', '/public/..%2Fadmin'])
      expect([path, await at(port).one(path)]).toEqual([path, '404 ']);
  });

  it('no Envoy has got deprecated settings', () => {
    expect(mesh.deprecations).toEqual([]);
  });

  it('a port for statistics offers nothing else of Envoy', async () => {
    expect(await at(statsPort).one('/stats?filter=server.live')).toContain('server.live: 1');
    for (const path of ['/config_dump', '/stats/../config_dump', '/stats/%2e%2e/config_dump'])
      expect([path, await at(statsPort).one(path)]).toEqual([path, '404 ']);
  });
});
