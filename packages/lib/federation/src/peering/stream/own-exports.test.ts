import { CERTIFICATE_ROOT, PEER_MESH } from '@tribune/model';
import { PEER_RESOURCES } from '@tribune/protocol';
import { aCheck, Harness } from '@tribune/state-store/testing';
import { SimClock } from '@tribune/testkit';
import { Exporter } from './own-exports';

const CERTIFICATE = 'PEM\n';

function scene() {
  const harness = new Harness();
  const entry = (kind: string, name: string, value: object) =>
    harness.apply({ type: 'entry-set', kind, name, value: JSON.stringify(value) });
  const Services = [{ Name: 'web', Consumers: [{ Peer: 'west' }] }];
  entry('exported-services', 'default', { Kind: 'exported-services', Name: 'default', Services });
  const told: string[] = [];
  const clock = new SimClock();
  const exporter = new Exporter('west', 'dc1', clock, (service) => told.push(service));
  const services = () =>
    exporter
      .in(harness.tables)
      .resources.filter(({ type }) => type === 'ExportedService')
      .map(({ id, value }) => [id, PEER_RESOURCES.ExportedService.decode(value).Nodes ?? []] as const);
  return { clock, harness, entry, exporter, services };
}

test('an instance is exported with one check: the worst of its own', () => {
  const { harness, services } = scene();
  const checks = [aCheck({ status: 'warning' }), aCheck({ checkId: 'b', status: 'critical', serviceId: 'web' })];
  harness.register('n1', { service: { service: 'web' }, checks });
  harness.register('n1', { service: { service: 'secret', id: 'secret' } });
  expect(services()).toMatchObject([
    ['web', [{ Node: { Node: 'n1' }, Service: { ID: 'web' }, Checks: [{ Status: 'critical', ServiceID: 'web' }] }]],
  ]);
  expect(services()[0]![1][0]!.Checks).toHaveLength(1);
});

test('the proxies of a service are its mesh gateways, as soon as these trust the certificates of the peer', () => {
  const { clock, harness, entry, exporter, services } = scene();
  entry(CERTIFICATE_ROOT, 'r', { clusterId: 'T', isActive: true, certificate: CERTIFICATE });
  harness.register('n1', { service: { service: 'web' } });
  const proxy = { kind: 'connect-proxy', service: 'web-sidecar-proxy', id: 'p', port: 21_000 } as const;
  harness.register('n1', { service: { ...proxy, proxy: { DestinationServiceName: 'web' } } });
  harness.register('gw', { service: { kind: 'mesh-gateway', service: 'gw', id: 'gw', port: 8443 } });
  expect(services().map(([id]) => id)).toEqual(['web']);
  entry(PEER_MESH, 'west', { services: [], gateways: [] });
  expect(services().map(([id]) => id)).toEqual(['web']);
  expect(exporter.in(harness.tables).changesAfterMs).toBe(3_000);
  clock.advance(3_000);
  expect(services()).toMatchObject([
    ['web', [{}]],
    [
      'web-sidecar-proxy',
      [
        {
          Node: { Node: 'gw' },
          Service: {
            ...{ Kind: 'connect-proxy', ID: 'web-sidecar-proxy-instance-0', Port: 8443 },
            Proxy: { DestinationServiceName: 'web' },
            Connect: {
              PeerMeta: {
                SNI: ['web.default.default.west.external.T.consul'],
                SpiffeID: ['spiffe://T.consul/ns/default/dc/dc1/svc/web', 'spiffe://T.consul/gateway/mesh/dc/dc1'],
                Protocol: 'tcp',
              },
            },
          },
        },
      ],
    ],
  ]);
  harness.register('gw2', { service: { kind: 'mesh-gateway', service: 'gw', id: 'gw', port: 8443 } });
  expect(services()[1]![1]).toHaveLength(2);
});

test('the gateways of a service that cannot answer are exported as critical', () => {
  const { clock, harness, entry, services } = scene();
  entry(CERTIFICATE_ROOT, 'r', { clusterId: 'T', isActive: true, certificate: CERTIFICATE });
  entry(PEER_MESH, 'west', { services: [], gateways: [] });
  harness.register('gw', { service: { kind: 'mesh-gateway', service: 'gw', id: 'gw', port: 8443 } });
  const proxy = { kind: 'connect-proxy', service: 'web-sidecar-proxy', id: 'p', port: 21_000 } as const;
  const setHealth = (status: 'passing' | 'critical') =>
    harness.register('n1', {
      service: { ...proxy, proxy: { DestinationServiceName: 'web' } },
      checks: [aCheck({ status, serviceId: 'p' })],
    });
  const exported = () => services().find(([id]) => id === 'web-sidecar-proxy')![1];
  setHealth('critical');
  services();
  clock.advance(3_000);
  expect(exported()).toMatchObject([{ Checks: [{ Status: 'critical' }] }]);
  setHealth('passing');
  expect(exported()[0]!.Checks ?? []).toEqual([]);
});

test('what has not changed is not encoded again', () => {
  const { harness, exporter } = scene();
  harness.register('n1', { service: { service: 'web' } });
  const before = exporter.in(harness.tables).resources;
  harness.register('n2', { service: { service: 'other', id: 'other' } });
  exporter.in(harness.tables).resources.forEach((resource, at) => expect(resource).toBe(before[at]));
});
