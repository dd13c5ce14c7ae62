import { TestMesh } from '@tribune/mesh/testing';
import type { Message } from './message';
import { letsPass } from './testing/decision';
import { testResources } from './testing/test-resources';

const PEER = 'west';

/** A cluster that exports `api` to another one, which has a service that calls it. */
function clusters(protocol: string): { readonly east: TestMesh; readonly west: TestMesh } {
  const east = new TestMesh({ isAllowedByDefault: false })
    .entry({ Kind: 'service-defaults', Name: 'api', Protocol: protocol })
    .entry({ Kind: 'exported-services', Name: 'default', Services: [{ Name: '*', Consumers: [{ Peer: PEER }] }] })
    .entry({
      Kind: 'service-intentions',
      Name: 'api',
      Sources: [
        { Name: 'web', Peer: PEER, Action: 'allow' },
        { Name: 'web', Peer: 'unknown', Action: 'allow' },
      ],
    })
    .sidecar('api', { Config: { protocol } })
    .register({ service: 'gateway', kind: 'mesh-gateway', address: '203.0.113.1', port: 8443 })
    .peer(PEER);
  const upstream = { DestinationName: 'api', DestinationPeer: 'east', LocalBindPort: 9191 };
  const west = new TestMesh().peer('east', east.toldTo(PEER, ['api'])).sidecar('web', { Upstreams: [upstream] });
  return { east, west };
}

/** The values of all members with this name, at any depth. */
function* valuesOf(name: string, value: unknown): Generator<unknown> {
  if (typeof value !== 'object' || value === null) return;
  for (const [key, inner] of Object.entries(value)) {
    if (key === name) yield inner;
    yield* valuesOf(name, inner);
  }
}

const only = (messages: ReadonlyMap<string, Message>, part: string): Message =>
  [...messages].find(([name]) => name.includes(part))![1];

const OWN = `spiffe://${TestMesh.trustDomain}`;

const CALLER = 'spiffe://west.domain/ns/default/dc/dc1/svc/web';
const CALLING_GATEWAY = { identity: `${OWN}/gateway/mesh/dc/dc1` };

test.each([
  ['tcp', { identity: CALLER }],
  ['http', { ...CALLING_GATEWAY, headers: { 'x-forwarded-client-cert': `Hash=1;URI=${CALLER}` } }],
])('a service of a peer is called over %s by way of its mesh gateway', (protocol, call) => {
  const { east, west } = clusters(protocol);
  const caller = testResources(west, 'web-sidecar-proxy');
  const gateway = testResources(east, 'gateway');
  const service = testResources(east, 'api-sidecar-proxy');
  const target = only(caller.clusters, 'api.default.east.external');
  const [chain] = only(gateway.listeners, 'default').filterChains as readonly Message[];
  const exported = only(gateway.clusters, 'exported~api');

  expect([...valuesOf('address', [...caller.endpoints.values()])]).toContain('203.0.113.1');
  expect([...valuesOf('serverNames', chain)]).toEqual([[...valuesOf('sni', target)]]);
  expect([...valuesOf('cluster', protocol === 'tcp' ? chain : [...gateway.routes.values()])]).toEqual([exported.name]);
  // Requests are decrypted on the way, connections are not.
  expect(exported.transportSocket === undefined).toBe(protocol === 'tcp');
  expect([...valuesOf('exact', target)]).toEqual([`${OWN}/ns/default/dc/dc1/svc/api`, `${OWN}/gateway/mesh/dc/dc1`]);
  const trusted = [...valuesOf('trustDomains', only(service.secrets, 'callers~api'))];
  expect([...valuesOf('name', trusted)]).toEqual([TestMesh.trustDomain, 'west.domain']);
  expect(letsPass(only(service.listeners, 'public_listener'), call)).toBe(true);
});

test('a peer with the trust domain of this cluster is trusted for its own services only', () => {
  const { east } = clusters('tcp');
  const Upstreams = [
    { DestinationName: 'db', LocalBindPort: 9191 },
    { DestinationName: 'app', DestinationPeer: PEER, LocalBindPort: 9192 },
  ];
  const services = [{ name: 'app', protocol: 'tcp' }];
  east.peer(PEER, { trustDomain: TestMesh.trustDomain, services }).sidecar('db').sidecar('api', { Upstreams });
  const { clusters: targets, secrets } = testResources(east, 'api-sidecar-proxy');
  const rootsFor = (name: string): unknown[] => {
    const [secret] = valuesOf('validationContextSdsSecretConfig', only(targets, name));
    return [...valuesOf('inlineString', secrets.get(String((secret as Message).name)))];
  };
  expect(rootsFor('db.default.dc1.internal')).toEqual(['<roots>\n']);
  expect(rootsFor(`app.default.${PEER}.external`)).toEqual([`<roots of ${PEER}>\n`]);
  expect([...valuesOf('inlineString', secrets.get('callers~api'))]).toEqual(['<roots>\n']);
});

test.each([
  ['this cluster', TestMesh.trustDomain],
  ['an earlier peer', 'west.domain'],
])('a peer with the trust domain of %s and another authority cannot call, and allows nobody', (_, trustDomain) => {
  const Consumers = [{ Peer: PEER }, { Peer: 'a-twin' }];
  const east = clusters('tcp')
    .east.peer('a-twin', { trustDomain })
    .entry({ Kind: 'exported-services', Name: 'default', Services: [{ Name: 'api', Consumers }] })
    .entry({ Kind: 'service-intentions', Name: 'api', Sources: [{ Name: 'web', Peer: 'a-twin', Action: 'allow' }] });
  const { listeners, secrets } = testResources(east, 'api-sidecar-proxy');
  const call = { identity: `spiffe://${trustDomain}/ns/default/dc/dc1/svc/web` };
  expect(letsPass(only(listeners, 'public_listener'), call)).toBe(false);
  expect([...valuesOf('inlineString', secrets.get('callers~api'))]).toEqual(['<roots>\n', '<roots of west>\n']);
  expect([...valuesOf('serverNames', only(testResources(east, 'gateway').listeners, 'default'))]).not.toContainEqual(
    expect.arrayContaining([expect.stringContaining('a-twin')]),
  );
});

test('a cluster that is peered twice calls under both names', () => {
  const east = clusters('tcp')
    .east.peer('again', { trustDomain: 'west.domain', roots: ['<roots of west>\n'] })
    .entry({ Kind: 'exported-services', Name: 'default', Services: [{ Name: 'api', Consumers: [{ Peer: 'again' }] }] })
    .entry({ Kind: 'service-intentions', Name: 'api', Sources: [{ Name: 'web', Peer: 'again', Action: 'allow' }] });
  const { listeners } = testResources(east, 'api-sidecar-proxy');
  expect(letsPass(only(listeners, 'public_listener'), { identity: CALLER })).toBe(true);
});

test('a transparent proxy takes over connections to the virtual address of a service of a peer', () => {
  const { west } = clusters('tcp');
  west.sidecar('app', { Mode: 'transparent' });
  const caller = testResources(west, 'app-sidecar-proxy');
  const chains = only(caller.listeners, 'outbound_listener').filterChains as readonly Message[];
  const [chain] = chains.filter((one) => [...valuesOf('addressPrefix', one)].includes('240.0.0.1'));
  const target = only(caller.clusters, 'api.default.east.external');
  expect([...valuesOf('cluster', chain)]).toEqual([target.name]);
  expect([...valuesOf('statPrefix', chain)]).toEqual(['upstream_peered.api.default.east']);
  expect([...valuesOf('address', [...caller.endpoints.values()])]).toContain('203.0.113.1');
});

test('servers are reached through mesh gateways only if an entry says so', () => {
  const mesh = new TestMesh()
    .register({ service: 'gateway', kind: 'mesh-gateway', port: 8443 })
    .register({ service: 'consul', port: 8300, meta: { grpc_tls_port: '8503' } });
  const ports = (): unknown[] => {
    const { endpoints } = testResources(mesh, 'gateway');
    return [...valuesOf('portValue', endpoints.get(`server.dc1.peering.${TestMesh.trustDomain}`))];
  };
  expect(ports()).toEqual([]);
  mesh.entry({ Kind: 'mesh', Peering: { PeerThroughMeshGateways: true } });
  expect(ports()).toEqual([8503]);
});

test('requests for a service of a peer that is down do not get to its gateways', () => {
  const { east } = clusters('http');
  const told = east.toldTo(PEER, ['api']);
  const upstream = { DestinationName: 'api', DestinationPeer: 'east', LocalBindPort: 9191 };
  const health = (isDown: boolean): unknown[] => {
    const services = told.services.map((service) => ({ ...service, isDown }));
    const west = new TestMesh().peer('east', { ...told, services }).sidecar('web', { Upstreams: [upstream] });
    return [...valuesOf('healthStatus', [...testResources(west, 'web-sidecar-proxy').endpoints.values()])];
  };
  expect([health(false), health(true)]).toEqual([['HEALTHY'], ['UNHEALTHY']]);
});

test('a service that a peer does not export has no instances', () => {
  const upstream = { DestinationName: 'api', DestinationPeer: 'nobody', LocalBindPort: 9191 };
  const { endpoints } = testResources(new TestMesh().sidecar('web', { Upstreams: [upstream] }), 'web-sidecar-proxy');
  expect([...valuesOf('lbEndpoints', [...endpoints.values()])]).toEqual([[]]);
});

test('rules for services of a peer also hold where the service is not told who calls', () => {
  const { east } = clusters('http');
  east.entry({ Kind: 'mesh', HTTP: { SanitizeXForwardedClientCert: true } });
  const { listeners } = testResources(east, 'api-sidecar-proxy');
  const listener = only(listeners, 'public_listener');
  // The rules see the header of the mesh gateway, and the service does not.
  expect([...valuesOf('forwardClientCertDetails', listener)]).toEqual(['FORWARD_ONLY']);
  expect([...valuesOf('requestHeadersToRemove', listener)]).toEqual([['x-forwarded-client-cert']]);
  const call = { ...CALLING_GATEWAY, headers: { 'x-forwarded-client-cert': `Hash=1;URI=${CALLER}` } };
  expect(letsPass(listener, call)).toBe(true);
});
