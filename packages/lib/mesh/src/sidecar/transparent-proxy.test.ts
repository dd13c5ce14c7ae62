import { TestMesh } from '../testing';
import type { VirtualUpstream } from './transparent-proxy';

const upstreamsOf = (mesh: TestMesh): readonly VirtualUpstream[] =>
  mesh.sidecarState('web-sidecar-proxy').transparent!.upstreams;

test('a service is reached by its virtual address, and by the one that Kubernetes gave it', () => {
  const mesh = new TestMesh().sidecar('web', { Mode: 'transparent' }).register({
    service: 'api',
    connectNative: true,
    taggedAddresses: { virtual: { address: '10.96.0.7', port: 80 } },
  });
  expect(upstreamsOf(mesh)).toMatchObject([{ id: 'api', addresses: ['240.0.0.2', '10.96.0.7'] }]);
});

test('a registered upstream without a port is reached by its address, whatever the intentions say', () => {
  const mesh = new TestMesh({ isAllowedByDefault: false })
    .sidecar('web', { Mode: 'transparent', Upstreams: [{ DestinationName: 'api' }] })
    .sidecar('api')
    .sidecar('db');
  expect(upstreamsOf(mesh)).toMatchObject([{ id: 'api', addresses: ['240.0.0.2'] }]);
});

test('services that peered clusters export are reached by addresses of their own, whatever the intentions here say', () => {
  const services = [{ name: 'api', protocol: 'http' }];
  const mesh = new TestMesh({ isAllowedByDefault: false })
    .peer('east', { services })
    .peer('west', { services })
    .sidecar('api')
    .sidecar('web', { Mode: 'transparent' });
  expect(upstreamsOf(mesh)).toMatchObject([
    { id: 'api?peer=east', protocol: 'http', addresses: ['240.0.0.1'] },
    { id: 'api?peer=west', protocol: 'http', addresses: ['240.0.0.2'] },
  ]);
});
