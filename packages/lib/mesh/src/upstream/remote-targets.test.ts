import type { CheckServiceNode } from '@tribune/model';
import { GATEWAYS, type RemoteQuestion } from '../sources';
import { TestMesh } from '../testing';
import type { Endpoint } from '../endpoint/endpoint';

/** The instances of a service of another mesh, as `dc2` answers. */
const inDc2 = (service: string, status = 'passing'): readonly CheckServiceNode[] => {
  const other = new TestMesh().register(
    {
      service,
      kind: service === 'gateway' ? 'mesh-gateway' : '',
      port: 443,
      taggedAddresses: { wan: { address: '203.0.113.9', port: 4430 } },
    },
    [{ status }],
  );
  return other.instances(service);
};

function endpoints(
  mode: string,
  answer: (question: RemoteQuestion) => readonly CheckServiceNode[] | undefined,
): {
  readonly found: readonly Endpoint[] | undefined;
  readonly asked: readonly RemoteQuestion[];
} {
  const upstream = { DestinationName: 'api', Datacenter: 'dc2', LocalBindPort: 9191, MeshGateway: { Mode: mode } };
  const mesh = new TestMesh({ remote: { names: ['dc2'], answer } })
    .sidecar('web', { Upstreams: [upstream] })
    .register({ service: 'gateway', kind: 'mesh-gateway', port: 8443 });
  const [target] = mesh.sidecarState('web-sidecar-proxy').upstreams[0]!.targets.values();
  return { found: target!.endpoints, asked: mesh.result('web-sidecar-proxy').asked };
}

const WIDE = { address: '203.0.113.9', port: 4430 };

test.each([
  ['', WIDE],
  ['none', WIDE],
  ['remote', WIDE],
  ['local', { address: '127.0.0.1', port: 8443 }],
])('with gateway mode "%s", another datacenter is reached at %j', (mode, address) => {
  const { found, asked } = endpoints(mode, ({ service }) => inDc2(service === GATEWAYS ? 'gateway' : 'api'));
  expect(found).toEqual([{ ...address, isHealthy: true, weight: 1 }]);
  expect(asked).toContainEqual({ datacenter: 'dc2', service: 'api' });
});

test('a gateway counts as unhealthy when all that is behind it is', () => {
  const { found } = endpoints('local', () => inDc2('api', 'critical'));
  expect(found).toMatchObject([{ isHealthy: false }]);
});

test('nothing is known of the instances until the datacenter has answered', () => {
  expect(endpoints('local', () => undefined).found).toBeUndefined();
});

test('a service of another datacenter is reached through the terminating gateways there, once each', () => {
  const there = new TestMesh()
    .register({ service: 'api', port: 80 })
    .register({ service: 'exit', kind: 'terminating-gateway', port: 8443 });
  const answer = ({ service, isDirect }: RemoteQuestion) =>
    isDirect ? there.instances(String(service)) : there.instances('exit');
  const reach = (Name: string) => {
    const mesh = new TestMesh({ remote: { names: ['dc2'], answer } })
      .sidecar('web', { Upstreams: [{ DestinationName: 'api', Datacenter: 'dc2', LocalBindPort: 9191 }] })
      .entry({ Kind: 'terminating-gateway', Name: 'exit', Services: [{ Name }] });
    const [target] = mesh.sidecarState('web-sidecar-proxy').upstreams[0]!.targets.values();
    return {
      ports: target!.endpoints!.map(({ port }) => port),
      questions: mesh.result('web-sidecar-proxy').asked.length,
    };
  };
  expect(['api', '*', 'other'].map(reach)).toEqual([
    { ports: [8443], questions: 3 },
    { ports: [8443], questions: 3 },
    { ports: [], questions: 1 },
  ]);
});
