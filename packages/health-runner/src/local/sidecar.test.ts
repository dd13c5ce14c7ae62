import type { ServiceDefinition } from '@tribune/model';
import { expandSidecar } from './sidecar';

const parent = {
  service: { id: 'web', service: 'web', port: 80, address: '' },
  sidecar: { service: {}, checks: [] },
} as unknown as ServiceDefinition;

test.each([
  ['10.0.0.1', '127.0.0.1', '127.0.0.1:21000'],
  ['fd00::1', '::1', '[::1]:21000'],
])('on an agent at %s, a sidecar finds its service at %s', (address, local, checked) => {
  const expanded = expandSidecar(parent, () => [], { sidecarPorts: { min: 21_000, max: 21_255 }, node: { address } });
  expect(expanded).toMatchObject({
    definition: { service: { proxy: { LocalServiceAddress: local } }, checks: [{ tcp: checked }, {}] },
  });
});
