import { join } from 'node:path';
import { eventually } from '@tribune/testkit';
import { SECURE_VALUES } from '../../src/kubernetes/chart';
import { consulChart } from '../../src/kubernetes/hashicorp-files';
import { ConsulRelease } from '../../src/kubernetes/consul-release';
import { Kubernetes } from '../../src/kubernetes/kubernetes';
import type { Service } from '../../src/kubernetes/manifests';
import { MeshServices } from '../../src/kubernetes/mesh-services';
import { Network } from '../../src/kubernetes/network';

const VALUES = [
  ...[...SECURE_VALUES, 'global.image=tribune/agent', 'syncCatalog.enabled=true', 'syncCatalog.default=false'],
  ...['ingressGateways.enabled=true', 'ingressGateways.defaults.service.type=LoadBalancer'],
  ...['terminatingGateways.enabled=true', 'server.snapshotAgent.enabled=true'],
  'server.snapshotAgent.configSecret.secretName=snapshots,server.snapshotAgent.configSecret.secretKey=config',
];

let network: Network;
let kubernetes: Kubernetes;
let mesh: MeshServices;
let release: ConsulRelease;
beforeAll(async () => {
  network = new Network();
  kubernetes = await Kubernetes.start(network);
  mesh = new MeshServices(kubernetes);
  release = new ConsulRelease(kubernetes);
  const config = JSON.stringify({ snapshot_agent: { local_storage: { path: '/tmp' } } });
  await kubernetes.addSecret('consul', 'snapshots', { config });
  await kubernetes.helm('install', 'consul', { chart: consulChart(), values: VALUES });
  await mesh.add('api');
  await mesh.add('web', { service: 'legacy-default' });
  await mesh.addOutside('legacy');
  await kubernetes.helm('install', 'default', { chart: join(__dirname, 'resources'), values: [] });
});
afterAll(() => kubernetes.stop().finally(() => network.close()));

/** `api` answers at the load balancer of a gateway. */
async function expectApiBehind(namespace: string, gateway: string): Promise<void> {
  await eventually(
    `an answer of ${gateway}`,
    async () => {
      const { status } = await kubernetes.api.get<Service>(`/api/v1/namespaces/${namespace}/services/${gateway}`);
      const ip = status?.loadBalancer?.ingress?.[0]?.ip;
      if (ip === undefined) return false;
      const url = `http://${ip}:8080/`;
      return (await kubernetes.pod('legacy').curl('--header', 'Host: api.example', url)) === 'api';
    },
    kubernetes.waiting,
  );
}

test('each custom resource becomes a configuration entry', async () => {
  await eventually(
    'all resources',
    async () => {
      expect(await mesh.notSynced()).toEqual([]);
      return true;
    },
    kubernetes.waiting,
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
    kubernetes.waiting,
  );
});
