import { join } from 'node:path';
import { eventually } from '@tribune/testkit';
import { ConsulRelease, SECURE_VALUES } from '../../../src/kubernetes/consul-release';
import { controlPlaneImage, dataPlaneImage } from '../../../src/kubernetes/hashicorp-images';
import { MeshServices } from '../../../src/kubernetes/mesh-services';
import { guide } from '../../../src/kubernetes/pages';
import { Kubernetes, PATIENTLY } from '../../../src/lab/kubernetes/cluster';
import { agentImage } from '../../../src/lab/kubernetes/images';
import type { Service } from '../../../src/lab/kubernetes/objects';

const VALUES = [
  ...[...SECURE_VALUES, 'syncCatalog.enabled=true', 'syncCatalog.default=false'],
  ...['ingressGateways.enabled=true', 'ingressGateways.defaults.service.type=LoadBalancer'],
  ...['terminatingGateways.enabled=true', 'server.snapshotAgent.enabled=true'],
  'server.snapshotAgent.configSecret.secretName=snapshots,server.snapshotAgent.configSecret.secretKey=config',
];

let kubernetes: Kubernetes;
let mesh: MeshServices;
let release: ConsulRelease;
beforeAll(async () => {
  kubernetes = await Kubernetes.start({
    nodes: 1,
    images: [await agentImage(), await controlPlaneImage(), await dataPlaneImage()],
  });
  mesh = new MeshServices(kubernetes);
  release = new ConsulRelease(kubernetes);
  const config = JSON.stringify({ snapshot_agent: { local_storage: { path: '/tmp' } } });
  await kubernetes.run(
    'kubectl create namespace consul; kubectl -n consul create secret generic snapshots --from-literal=config="$1"',
    config,
  );
  await release.install(guide("HashiCorp's chart"), VALUES);
  await mesh.add('api');
  await mesh.add('web', { service: 'legacy-default' });
  await mesh.addOutside('legacy');
  await kubernetes.operate('helm install resources "$1"', join(__dirname, 'resources'));
});
afterAll(() => kubernetes.dispose());

/** `api` answers at the load balancer of a gateway. */
async function expectApiBehind(namespace: string, gateway: string): Promise<void> {
  await eventually(
    `an answer of ${gateway}`,
    async () => {
      const { status } = await kubernetes.api.get<Service>(`/api/v1/namespaces/${namespace}/services/${gateway}`);
      const ip = status?.loadBalancer?.ingress?.[0]?.ip;
      if (ip === undefined) return false;
      const url = `http://${ip}:8080/`;
      return (await kubernetes.run(`curl -sS -m 5 --header 'Host: api.example' ${url}`)) === 'api';
    },
    PATIENTLY,
  );
}

test('each custom resource becomes a configuration entry', async () => {
  await eventually(
    'all resources',
    async () => {
      expect(await mesh.notSynced()).toEqual([]);
      return true;
    },
    PATIENTLY,
  );
  const entry = await release.read('/v1/config/service-resolver/api', await release.firstToken());
  expect(entry).toMatchObject({ ConnectTimeout: '15s', LoadBalancer: { Policy: 'maglev' } });
});

test('an API gateway leads into the mesh', () => expectApiBehind('default', 'door'));

test('an ingress gateway leads into the mesh', () => expectApiBehind('consul', 'consul-consul-ingress-gateway'));

test('a terminating gateway leads to a service that the catalog sync has registered', () =>
  mesh.expectAnswer('web', 'legacy'));

test('the snapshot agent logs in and saves a snapshot', async () => {
  await eventually(
    'a snapshot',
    async () => {
      const checks = await release.read('/v1/health/checks/consul-snapshot', await release.firstToken());
      expect(checks).toContainEqual(
        expect.objectContaining({ Name: 'Consul Snapshot Agent Saving Snapshots', Status: 'passing' }),
      );
      return true;
    },
    PATIENTLY,
  );
});
