import { TestMesh } from '../testing';
import type { ApiGatewayListener, ApiGatewayState } from './api-gateway';

const PARENT = { Parents: [{ Name: 'door' }] };
const SHOP = { Kind: 'http-route', Name: 'shop', Hostnames: ['shop.example'], ...PARENT };
const HTTP = { Name: 'web', Port: 443, Protocol: 'http' };
const TCP = { Name: 'raw', Port: 5432, Protocol: 'tcp' };

const certificate = (CertResource: string, ClusterName = ''): object => ({
  TLS: { SDS: { ClusterName, CertResource } },
});

/** A gateway with these listeners and routes. */
function door(gateway: object, ...routes: readonly Readonly<Record<string, unknown>>[]): TestMesh {
  const mesh = new TestMesh().entry({ Kind: 'service-defaults', Name: 'api', Protocol: 'http' }).sidecar('api');
  mesh.entry({ Kind: 'api-gateway', Name: 'door', ...gateway });
  for (const route of routes) mesh.entry(route);
  return mesh.register({ service: 'door', kind: 'api-gateway', port: 8888 }).bindRoutes();
}

const listenersOf = (mesh: TestMesh): readonly ApiGatewayListener[] =>
  (mesh.state('door') as ApiGatewayState).listeners;

test('the certificate of a service comes from the server that the listener or the gateway names', () => {
  const Rules = [{ Services: [{ Name: 'api', ...certificate('shop') }] }];
  const secretsWith = (gateway: object) => listenersOf(door(gateway, { ...SHOP, Rules })).map(({ secrets }) => secrets);
  const found = (cluster: string) => [[{ cluster, name: 'shop', hosts: ['shop.example'] }]];
  const TLS = { SDS: { ClusterName: 'secrets' } };
  expect(secretsWith({ TLS, Listeners: [HTTP] })).toEqual(found('secrets'));
  expect(secretsWith({ TLS, Listeners: [{ ...HTTP, ...certificate('all', 'others') }] })).toEqual(found('others'));
});

test('a host has one certificate, that of the first service that has its own', () => {
  const Services = ['first', 'second'].map((name) => ({ Name: 'api', ...certificate(name, 'secrets') }));
  const Hostnames = ['shop.example', 'shop.example'];
  const [listener] = listenersOf(door({ Listeners: [HTTP] }, { ...SHOP, Hostnames, Rules: [{ Services }] }));
  expect(listener!.secrets).toEqual([{ cluster: 'secrets', name: 'first', hosts: ['shop.example'] }]);
});

test('routes of different kinds can have the same name', () => {
  const Limits = { MaxConnections: 5 };
  const listeners = listenersOf(
    door(
      { Listeners: [HTTP, TCP] },
      { ...SHOP, Rules: [{ Services: [{ Name: 'api', Limits, ...certificate('shop', 'secrets') }] }] },
      { ...PARENT, Kind: 'tcp-route', Name: 'shop', Services: [{ Name: 'db', Limits: { MaxConnections: 7 } }] },
    ),
  );
  const limits = listeners.map(({ upstreams }) => [...upstreams[0]!.targets.values()][0]!.limits?.Limits);
  expect(limits).toMatchObject([{ MaxConnections: 5 }, { MaxConnections: 7 }]);
  expect(listeners.map(({ tls }) => tls)).toEqual([undefined, undefined]);
});

test.each([
  { TLSMinVersion: 'TLSv1_2' },
  { TLSMaxVersion: 'TLSv1_3' },
  { CipherSuites: ['TLS_RSA_WITH_AES_128_CBC_SHA'] },
])('any setting for TLS switches it on: %j', (TLS) => {
  const [listener] = listenersOf(
    door({ TLS, Listeners: [HTTP] }, { ...SHOP, Rules: [{ Services: [{ Name: 'api' }] }] }),
  );
  expect(listener!.tls).toMatchObject({ parameters: TLS, secret: undefined });
});

test('upstreams with limits stay the same while nothing changes for them', () => {
  const Defaults = { MaxConnections: 5 };
  const mesh = door(
    { Defaults, Listeners: [HTTP, TCP] },
    { ...SHOP, Rules: [{ Services: [{ Name: 'api' }] }] },
    { ...PARENT, Kind: 'tcp-route', Name: 'raw', Services: [{ Name: 'db' }] },
  );
  const upstreams = () => listenersOf(mesh).flatMap((listener) => listener.upstreams);
  const [http] = upstreams();
  expect([...http!.targets.values()]).toMatchObject([{ limits: { Limits: Defaults } }]);
  mesh.sidecar('db', {}, 'critical');
  const before = upstreams();
  mesh.sidecar('db');
  const between = upstreams();
  expect(between.map((one, place) => one === before[place])).toEqual([true, false]);
  mesh.sidecar('api', {}, 'critical');
  expect(upstreams().map((one, place) => one === between[place])).toEqual([false, true]);
});
