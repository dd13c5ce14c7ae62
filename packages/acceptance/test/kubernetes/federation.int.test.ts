import { eventually } from '@tribune/testkit';
import { SECURE_VALUES } from '../../src/kubernetes/chart';
import { consulChart } from '../../src/kubernetes/hashicorp-files';
import { ConsulRelease } from '../../src/kubernetes/consul-release';
import { Kubernetes } from '../../src/kubernetes/kubernetes';
import { MeshServices } from '../../src/kubernetes/mesh-services';
import { Network } from '../../src/kubernetes/network';

/** The primary writes it, and its operator copies it to the other clusters. */
const SECRET = 'consul-consul-federation';
const BOTH = [
  ...[...SECURE_VALUES, 'global.image=tribune/agent', 'global.federation.enabled=true'],
  ...['meshGateway.enabled=true', 'meshGateway.service.port=8443'],
];
const PRIMARY = ['global.federation.createFederationSecret=true', 'global.acls.createReplicationToken=true'];
const KEYS_OF_SECRET = {
  'global.tls.caCert': 'caCert',
  'global.tls.caKey': 'caKey',
  'global.acls.replicationToken': 'replicationToken',
  'global.gossipEncryption': 'gossipEncryptionKey',
};
const SECONDARY = [
  ...['global.datacenter=dc2', 'global.federation.primaryDatacenter=dc1', 'global.gossipEncryption.autoGenerate=false'],
  ...Object.entries(KEYS_OF_SECRET).map(([value, key]) => `${value}.secretName=${SECRET},${value}.secretKey=${key}`),
  ...['type=secret', `name=${SECRET}`, 'load=true', 'items[0].key=serverConfigJSON', 'items[0].path=config.json'].map(
    (value) => `server.extraVolumes[0].${value}`,
  ),
];

let network: Network;
let dc1: Kubernetes;
let dc2: Kubernetes;
beforeEach(async () => {
  network = new Network();
  dc1 = await Kubernetes.start(network);
  dc2 = await Kubernetes.start(network);
});
afterEach(() => Promise.all([dc1.stop(), dc2.stop()]).finally(() => network.close()));

async function federate(): Promise<void> {
  const chart = consulChart();
  await dc1.helm('install', 'consul', { chart, values: [...BOTH, ...PRIMARY] });
  await dc2.addSecret('consul', SECRET, await dc1.secret('consul', SECRET));
  const values = [...BOTH, ...SECONDARY, `global.federation.k8sAuthMethodHost=${dc2.apiUrl}`];
  await dc2.helm('install', 'consul', { chart, values });
}

test('two clusters are federated through their mesh gateways, and services call those of the other', async () => {
  await federate();
  const [primary, secondary] = [new ConsulRelease(dc1), new ConsulRelease(dc2)];
  const [server1, server2] = [primary.server.place, secondary.server.place];
  network.separate([server1], [server2]);
  const [mesh1, mesh2] = [new MeshServices(dc1), new MeshServices(dc2)];
  await mesh1.configure('ProxyDefaults', 'global', { meshGateway: { mode: 'local' } });
  await mesh1.allowOnly('web', 'api');
  await mesh2.allowOnly('api', 'web');
  await mesh1.add('web', { service: 'api', datacenter: 'dc2' });
  await mesh1.add('other', { service: 'api', datacenter: 'dc2' });
  await mesh2.add('api', { service: 'web', datacenter: 'dc1' });
  await eventually('the pod of api', async () => dc2.pod('api').phase === 'Running', dc2.waiting);
  await eventually('the pod of web', async () => dc1.pod('web').phase === 'Running', dc1.waiting);
  network.separate([dc1.pod('web').place], [dc2.pod('api').place]);
  await mesh1.expectAnswer('web', 'api');
  await mesh2.expectAnswer('api', 'web');
  await mesh1.expectRefusal('other');
  const token = await primary.firstToken();
  expect(await primary.read('/v1/catalog/service/consul?dc=dc2', token)).toMatchObject([
    { Datacenter: 'dc2', Address: server2.advertise },
  ]);
  expect(await secondary.read('/v1/catalog/service/consul?dc=dc1', token)).toMatchObject([
    { Datacenter: 'dc1', Address: server1.advertise },
  ]);
});
