import { describeClient } from '../../src/client-program';
import { SECURE_VALUES } from '../../src/kubernetes/chart';
import { consulChart } from '../../src/kubernetes/hashicorp-files';
import { Kubernetes } from '../../src/kubernetes/kubernetes';
import { MeshServices } from '../../src/kubernetes/mesh-services';
import { Network } from '../../src/kubernetes/network';
import { OWN_CHART, serverCertificate } from '../../src/kubernetes/own-chart';

const CONSUL = process.env['CONSUL_BINARY'] ?? 'consul';
const THREE_SERVERS = ['server.replicas=3'];
const API = { service: 'api' };

let network: Network;
let kubernetes: Kubernetes;
let mesh: MeshServices;
beforeEach(async () => {
  network = new Network();
  kubernetes = await Kubernetes.start(network);
  mesh = new MeshServices(kubernetes);
});
afterEach(() => kubernetes.stop().finally(() => network.close()));

async function helm(command: 'install' | 'upgrade', image: string, more: readonly string[] = []): Promise<void> {
  const values = [`global.image=${image}`, ...SECURE_VALUES, ...more];
  await kubernetes.helm(command, 'consul', { chart: consulChart(), values });
}

/** `web` may call `api`, and `other` may not. */
async function addMesh(): Promise<void> {
  await mesh.allowOnly('web', 'api');
  await mesh.add('api');
  for (const name of ['web', 'other']) await mesh.add(name, API);
  await expectAnswers();
}

async function expectAnswers(): Promise<void> {
  await mesh.expectAnswer('web', 'api');
  await mesh.expectRefusal('other');
}

test('services with injected sidecars call each other as their intentions say', async () => {
  await helm('install', 'tribune/agent');
  await addMesh();
});

describe("the control plane of HashiCorp's chart with the servers of our own one", () => {
  const OWN = ['server.replicas=1', 'server.config.connect.enabled=true'];
  const EXTERNAL = [
    'server.enabled=false',
    'externalServers.enabled=true',
    'externalServers.hosts={tribune-server.tribune.svc}',
  ];

  test('works without TLS and ACLs', async () => {
    await kubernetes.helm('install', 'tribune', { chart: OWN_CHART, values: OWN });
    const values = [
      ...EXTERNAL,
      'externalServers.httpsPort=8500',
      'connectInject.transparentProxy.defaultEnabled=false',
    ];
    await kubernetes.helm('install', 'consul', { chart: consulChart(), values });
    await addMesh();
  });

  test('works with both', async () => {
    const certificate = await serverCertificate();
    await kubernetes.addSecret('tribune', 'tribune-tls', certificate);
    const own = [...OWN, 'tls.enabled=true', 'server.config.acl.enabled=true', 'server.config.acl.default_policy=deny'];
    await kubernetes.helm('install', 'tribune', { chart: OWN_CHART, values: own });
    await kubernetes.addSecret('consul', 'tribune-ca', { 'tls.crt': certificate['ca.crt']! });
    await helm('install', 'tribune/agent', [
      ...[...EXTERNAL, 'externalServers.grpcPort=8503', 'externalServers.tlsServerName=server.dc1.consul'],
      ...['global.tls.caCert.secretName=tribune-ca', 'global.tls.caCert.secretKey=tls.crt'],
      `externalServers.k8sAuthMethodHost=${kubernetes.apiUrl}`,
    ]);
    await addMesh();
  });
});

describeClient('a release of Consul', [CONSUL], () => {
  test('becomes one of Tribune by an upgrade, and its services go on', async () => {
    await helm('install', 'hashicorp/consul', THREE_SERVERS);
    await addMesh();
    await helm('upgrade', 'tribune/agent', THREE_SERVERS);
    await expectAnswers();
    await mesh.add('another', API);
    await mesh.expectRefusal('another');
  });
});
