import { describeClient, isInstalled } from '../../../src/client-program';
import { Application } from '../../../src/kubernetes/application';
import { ConsulRelease, SECURE_VALUES } from '../../../src/kubernetes/consul-release';
import { CONSUL, consulImage, controlPlaneImage, dataPlaneImage } from '../../../src/kubernetes/hashicorp-images';
import { MeshServices } from '../../../src/kubernetes/mesh-services';
import { createApplicationToken, installSecurely, withValues } from '../../../src/kubernetes/own-chart';
import { guide, migrationCommands, readme } from '../../../src/kubernetes/pages';
import { Kubernetes } from '../../../src/lab/kubernetes/cluster';
import { agentImage } from '../../../src/lab/kubernetes/images';
import { prints } from '../../../src/lab/shell';

const API = { service: 'api' };

let kubernetes: Kubernetes;
let release: ConsulRelease;
let mesh: MeshServices;
beforeEach(async () => {
  const images = [await agentImage(), await controlPlaneImage(), await dataPlaneImage()];
  if (isInstalled(CONSUL)) images.push(await consulImage());
  kubernetes = await Kubernetes.start({ nodes: 1, images });
  release = new ConsulRelease(kubernetes);
  mesh = new MeshServices(kubernetes);
});
afterEach(() => kubernetes.dispose());

/** `shop` may call `api`, and `other` may not. */
async function addMesh(): Promise<void> {
  await mesh.allowOnly('shop', 'api');
  await mesh.add('api');
  for (const name of ['shop', 'other']) await mesh.add(name, API);
  await expectAnswers();
}

async function expectAnswers(): Promise<void> {
  await mesh.expectAnswer('shop', 'api');
  await mesh.expectRefusal('other');
}

test('services with injected sidecars call each other as their intentions say', async () => {
  await release.install(guide("HashiCorp's chart"), SECURE_VALUES);
  await addMesh();
  await mesh.add('transparent');
  await kubernetes.operate(
    `kubectl patch serviceintentions api --type json -p '[{"op": "replace", "path": "/spec/sources/0/name", "value": "transparent"}]'`,
  );
  await prints(
    kubernetes.shell('default', 'transparent -c transparent'),
    'curl -sS -m 5 api api.virtual.consul',
    /^apiapi$/,
  );
});

describe("the control plane of HashiCorp's chart with the servers of our own one", () => {
  const withMesh = (block: string): string =>
    withValues(block, 'server.replicas=1', 'server.config.connect.enabled=true');

  test('works without TLS and ACLs', async () => {
    await kubernetes.operate(withMesh(readme('The manual mode')));
    const application = await Application.start(kubernetes);
    await release.follow(guide('External servers', 2));
    await addMesh();
    await application.expectUndisturbed();
  });

  test('works with both', async () => {
    await installSecurely(kubernetes, withMesh);
    const application = await Application.start(kubernetes, await createApplicationToken(kubernetes));
    await kubernetes.operate(guide('External servers'));
    await release.install(guide('External servers', 1));
    await addMesh();
    await application.expectUndisturbed();
  });
});

describeClient('a release of Consul', [CONSUL], () => {
  test('becomes one of Tribune by an upgrade, and its services go on', async () => {
    await release.install('', [...SECURE_VALUES, 'server.replicas=3', 'server.affinity=']);
    await addMesh();
    await release.follow(
      migrationCommands().replace('snapshot save', `snapshot save -token=${await release.firstToken()}`),
    );
    await expectAnswers();
    await mesh.add('another', API);
    await mesh.expectRefusal('another');
  });
});
