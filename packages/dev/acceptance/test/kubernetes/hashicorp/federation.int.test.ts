import { ConsulRelease } from '../../../src/kubernetes/consul-release';
import { controlPlaneImage, dataPlaneImage } from '../../../src/kubernetes/hashicorp-images';
import { MeshServices } from '../../../src/kubernetes/mesh-services';
import { guide } from '../../../src/kubernetes/pages';
import { Kubernetes } from '../../../src/lab/kubernetes/cluster';
import { agentImage } from '../../../src/lab/kubernetes/images';

const SECRETS = '/api/v1/namespaces/consul/secrets';
/** The primary writes it, and its operator copies it to the other clusters. */
const SECRET = 'consul-consul-federation';

let dc1: Kubernetes;
let dc2: Kubernetes;
beforeEach(async () => {
  const images = [await agentImage(), await controlPlaneImage(), await dataPlaneImage()];
  dc1 = await Kubernetes.start({ nodes: 1, images });
  dc2 = await Kubernetes.start({ nodes: 1, images, beside: dc1 });
  // The pods of one cluster reach the other only through its load balancers.
  await dc1.run('iptables --append FORWARD --source 10.100.0.0/15 --destination 10.100.0.0/15 --jump REJECT');
});
afterEach(() => dc2.dispose().finally(() => dc1.dispose()));

async function copySecret(): Promise<void> {
  const { data } = await dc1.api.get<{ readonly data: object }>(`${SECRETS}/${SECRET}`);
  await dc2.run('kubectl create namespace consul');
  await dc2.api.create(SECRETS, { metadata: { name: SECRET }, data });
}

test('two clusters are federated through their mesh gateways, and services call those of the other', async () => {
  const [primary, secondary] = [new ConsulRelease(dc1), new ConsulRelease(dc2)];
  await primary.install(guide('Federation'));
  await copySecret();
  await secondary.install(guide('Federation', 1));
  const [mesh1, mesh2] = [new MeshServices(dc1), new MeshServices(dc2)];
  await mesh1.configure('ProxyDefaults', 'global', { meshGateway: { mode: 'local' } });
  await mesh1.allowOnly('web', 'api');
  await mesh2.allowOnly('api', 'web');
  await mesh1.add('web', { service: 'api', datacenter: 'dc2' });
  await mesh1.add('other', { service: 'api', datacenter: 'dc2' });
  await mesh2.add('api', { service: 'web', datacenter: 'dc1' });
  await mesh1.expectAnswer('web', 'api');
  await mesh2.expectAnswer('api', 'web');
  await mesh1.expectRefusal('other');
  const token = await primary.firstToken();
  expect(await primary.read('/v1/catalog/service/consul?dc=dc2', token)).toMatchObject([
    { Datacenter: 'dc2', Address: await secondary.serverAddress() },
  ]);
  expect(await secondary.read('/v1/catalog/service/consul?dc=dc1', token)).toMatchObject([
    { Datacenter: 'dc1', Address: await primary.serverAddress() },
  ]);
});
