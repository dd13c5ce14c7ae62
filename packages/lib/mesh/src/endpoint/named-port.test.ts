import { TestMesh } from '../testing';

const PORTS = [
  { Name: 'main', Port: 8080, Default: true },
  { Name: 'admin', Port: 9000 },
];
const INSTANCE_PORTS = PORTS.map(({ Name, Port, Default = false }) => ({ name: Name, port: Port, isDefault: Default }));
const upstream = (more = {}) => ({
  Upstreams: [{ DestinationName: 'api', DestinationPort: 'admin', LocalBindPort: 9191, ...more }],
});
const targetOf = (mesh) => [...mesh.sidecarState('web-sidecar-proxy').upstreams[0].targets.values()][0];

test('only instances that have the port are used', () => {
  const mesh = new TestMesh().sidecar('web', upstream()).sidecar('api', { LocalServicePorts: PORTS });
  const proxy = { DestinationServiceName: 'api', DestinationServiceID: 'earlier' };
  mesh.register({ service: 'api-sidecar-proxy', id: 'earlier', kind: 'connect-proxy', port: 21001, proxy });
  expect(targetOf(mesh)).toMatchObject({ port: 'admin', endpoints: [{ port: 21000 }] });
});

test('a service with a colon in its name is no port', () => {
  const mesh = new TestMesh()
    .sidecar('web', upstream())
    .sidecar('api', { LocalServicePorts: PORTS })
    .sidecar('api:admin');
  const target = targetOf(mesh);
  expect(target.port).toBeUndefined();
  expect(target.spiffeIds[0]).toMatch(/\/svc\/api%3Aadmin$/);
});

test('a port can be exported to a peered cluster without its service', () => {
  const told = new TestMesh().sidecar('api', { LocalServicePorts: PORTS }).toldTo('here', ['api:admin', 'api:other']);
  expect(told.services).toEqual([{ name: 'api:admin', protocol: 'tcp', others: ['api'] }]);

  const mesh = new TestMesh().peer('east', told).sidecar('web', upstream({ DestinationPeer: 'east' }));
  expect(targetOf(mesh)).toMatchObject({
    port: 'admin',
    sni: `admin.api.default.default.here.external.${TestMesh.trustDomain}`,
    spiffeIds: expect.arrayContaining([expect.stringMatching(/\/svc\/api$/)]),
  });
});

test.each([
  ['api:admin', ['deny'], []],
  ['api:main', [], ['deny']],
  ['api', [], []],
  ['former:admin', ['deny'], []],
  ['former:main', [], ['deny']],
  ['former:renamed', ['deny'], []],
  ['former', [], []],
  ['former:plain', [], ['deny']],
  ['moved', [], ['deny']],
  ['routed', [], ['deny']],
  ['routed-to-port', ['deny'], []],
  ['routed-to-former-port', ['deny'], []],
  ['routed-to-default-port', [], ['deny']],
  ['alias-of-port', ['deny'], []],
])('the sidecar trusts a peer to which %s is exported, and denies it the other ports', (Name, atDefault, atAdmin) => {
  const consumers = [{ Peer: 'east' }];
  const exported = {
    Kind: 'exported-services',
    Name: 'default',
    Services: [{ Name, Consumers: consumers }],
  };
  const mesh = new TestMesh().sidecar('api', { LocalServicePorts: PORTS }).peer('east').entry(exported);
  mesh.entry({ Kind: 'service-resolver', Name: 'former', Redirect: { Service: 'api' } });
  mesh.entry({ Kind: 'service-resolver', Name: 'former:renamed', Redirect: { Service: 'api:admin' } });
  mesh.entry({ Kind: 'service-resolver', Name: 'former:plain', Redirect: { Service: 'api' } });
  mesh.entry({ Kind: 'service-resolver', Name: 'moved', Redirect: { Service: 'api' } });
  mesh.entry({ Kind: 'service-resolver', Name: 'moved:admin', Redirect: { Service: 'other' } });
  mesh.entry({ Kind: 'proxy-defaults', Name: 'global', Config: { protocol: 'http' } });
  mesh.entry({ Kind: 'service-router', Name: 'routed', Routes: [{ Destination: { Service: 'api' } }] });
  for (const [Name, Service] of [
    ['routed-to-port', 'api:admin'],
    ['routed-to-former-port', 'former:admin'],
    ['routed-to-default-port', 'api:main'],
  ])
    mesh.entry({ Kind: 'service-router', Name, Routes: [{ Destination: { Service } }] });
  mesh.entry({ Kind: 'service-resolver', Name: 'alias-of-port', Redirect: { Service: 'api:admin' } });
  const { callingPeers, intentions, ports } = mesh.sidecarState('api-sidecar-proxy');
  const forPeer = (all) => all.filter(({ SourcePeer }) => SourcePeer === 'east').map(({ Action }) => Action);
  expect(callingPeers).toMatchObject([{ name: 'east' }]);
  expect([forPeer(intentions), forPeer(ports[0].intentions)]).toEqual([atDefault, atAdmin]);

  mesh.entry({ Kind: 'terminating-gateway', Name: 'exit', Services: [{ Name: 'api' }] });
  mesh.register({ service: 'api', id: 'outside', port: 8080, ports: INSTANCE_PORTS });
  mesh.register({ service: 'exit', kind: 'terminating-gateway', port: 8443 });
  const atGateway = ['', 'admin'].map((name) => mesh.state('exit').services.find(({ port }) => port === name));
  expect(atGateway.map((one) => one.callingPeers.length)).toEqual([1, 1]);
  expect(atGateway.map((one) => forPeer(one.intentions))).toEqual([atDefault, atAdmin]);
});

test.each([
  ['api', 'admin', [{ port: 8443 }]],
  ['*', 'admin', [{ port: 8443 }]],
  ['api:admin', 'admin', [{ port: 8443 }]],
  ['api:main', 'admin', []],
  ['api', 'unknown', []],
])('a terminating gateway that leads to %s, and the port %s', (Name, DestinationPort, endpoints) => {
  const mesh = new TestMesh()
    .sidecar('web', upstream({ DestinationPort }))
    .entry({ Kind: 'terminating-gateway', Name: 'exit', Services: [{ Name }] })
    .register({ service: 'api', port: 8080, ports: INSTANCE_PORTS })
    .register({ service: 'exit', kind: 'terminating-gateway', port: 8443 });
  expect(targetOf(mesh)).toMatchObject({ port: DestinationPort, endpoints });
});
