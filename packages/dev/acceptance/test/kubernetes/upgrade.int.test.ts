import { Application } from '../../src/kubernetes/application';
import {
  CLIENTS,
  createApplicationToken,
  managementShell,
  restartOf,
  RESTRICTED_NAMESPACE,
  UPGRADE,
  withValues,
} from '../../src/kubernetes/own-chart';
import { earlierReadme, readme } from '../../src/kubernetes/pages';
import { expectEarlierCommands } from '../../src/lab/earlier-commands';
import { Kubernetes } from '../../src/lab/kubernetes/cluster';
import { agentImage } from '../../src/lab/kubernetes/images';
import { prints, type Shell } from '../../src/lab/shell';

/** This is the previous release, with its built checkout. */
const [[VERSION, CHECKOUT]] = Object.entries(JSON.parse(process.env['TRIBUNE_KUBERNETES']!));
const STEPS = [
  'Create the certificate',
  "Choose the agents' tokens",
  'Start the servers',
  'Create the tokens',
  'Start the client agents',
];
const ROLES = 'kubectl -n tribune get roles -o name';
const NEW_IMAGE = `${UPGRADE} --wait --set image.repository=tribune/agent`;
const ROLLBACK = 'helm rollback tribune -n tribune --wait';
const DELETE_CLIENTS = `kubectl -n tribune delete pod -l ${CLIENTS}`;
const ROLLED_OUT =
  'for each in sts/tribune-server ds/tribune-client; do kubectl -n tribune rollout status $each --timeout=5m; done';
/** An agent starts with this setting, although `tribune validate` refuses it. */
const TOLERATED = 'client.config.limits.kv_max_value_size=52428800';

let kubernetes: Kubernetes;
afterEach(() => kubernetes.dispose());

/** Installs the chart and the image of a release, and stores a key. */
async function install(values: string): Promise<{ server: Shell; token: string }> {
  kubernetes = await Kubernetes.start({ nodes: 1, images: [await agentImage(), await agentImage(CHECKOUT)] });
  await kubernetes.operate(RESTRICTED_NAMESPACE);
  for (const step of STEPS) {
    const block = earlierReadme(CHECKOUT, step)
      .replace('deploy/', `${CHECKOUT}/deploy/`)
      .replace(/image.repository=\S+/, `image.repository=released/agent,server.requireSeparateNodes=false,${values}`);
    await kubernetes.operate(withValues(block));
  }
  const server = await managementShell(kubernetes);
  await server.run('tribune kv put color blue');
  return { server, token: await createApplicationToken(kubernetes) };
}

/** Runs the commands of the earlier release, and then deletes a pod of each kind, which must return. */
async function continueAfterUpgrade(token: string): Promise<Application> {
  await kubernetes.operate(`kubectl run earlier --image=released/agent:${VERSION} \\
      --env=CONSUL_HTTP_ADDR=tribune-client.tribune:8500 --env=CONSUL_HTTP_TOKEN=$(cat management.token) -- sleep infinity
    kubectl wait --for=condition=Ready pod/earlier --timeout=5m`);
  await expectEarlierCommands(kubernetes.shell('default', 'earlier'), 'tribune', VERSION);
  await kubernetes.operate(`${DELETE_CLIENTS}; kubectl -n tribune delete pod tribune-server-0; ${ROLLED_OUT}`);
  return Application.start(kubernetes, token);
}

test('the previous release is upgraded, and rolled back with its lock', async () => {
  const { server, token } = await install('server.replicas=3');
  const before = await Application.start(kubernetes, token);
  // A rollback needs the cluster level of the previous release.
  await kubernetes.operate(`${NEW_IMAGE},server.config.max_cluster_level=8`);
  await before.expectUndisturbed();
  const application = await continueAfterUpgrade(token);
  await kubernetes.operate(ROLLBACK);
  await application.expectLockAndInstance();
  expect(await server.run('tribune kv get color')).toBe('blue\n');
});

test('one upgrade frees a release of its shared Secret, and keeps its lock', async () => {
  const { token } = await install('server.replicas=1,client.handover=secret');
  const application = await Application.start(kubernetes, token);
  await kubernetes.operate(`${NEW_IMAGE},${TOLERATED}`);
  await application.expectLockAndInstance();
  expect(await kubernetes.run(`${ROLES}; kubectl -n tribune get secrets -o name`)).not.toContain('tribune-client');
  await continueAfterUpgrade(token);
});

async function startForOverlays(): Promise<void> {
  const image = await agentImage();
  const names = [...new Set([...image.names, `docker.io/tribune/agent:${VERSION}`])];
  kubernetes = await Kubernetes.start({ nodes: 3, images: [{ ...image, names }] });
}

/** Applies the overlay of the wrong mode. A server that restarts afterwards must return with its data. */
async function expectToOutlastOverlay(mode: string, server: Shell): Promise<void> {
  await server.run('tribune kv put color blue');
  const apply = `kubectl apply -k deploy/kubernetes/${mode}/overlays/production`;
  await expect(kubernetes.run(apply)).rejects.toThrow('field is immutable');
  await kubernetes.operate(`kubectl -n tribune delete pod tribune-server-2; ${ROLLED_OUT}`);
  await prints(server, 'tribune kv get -stale color; tribune operator autopilot state', /^blue\nHealthy: +true/);
}

test('a new installation with kustomize is secure', async () => {
  await startForOverlays();
  const secret = readme('Argo CD and other tools that only render the chart');
  await kubernetes.operate(`${readme('Kustomize')}${secret}${ROLLED_OUT}\n${readme('Install', 1)}`);
  const application = await Application.start(kubernetes, await createApplicationToken(kubernetes));
  await expect(application.shell.run('CONSUL_HTTP_TOKEN= tribune kv get app/time')).rejects.toThrow(
    'Permission denied',
  );
  await kubernetes.operate(`kubectl apply -k deploy/kubernetes/secure/overlays/development
    ${secret.replaceAll('-n tribune', '-n default')}kubectl rollout status sts/tribune-server --timeout=5m`);
  await kubernetes.operate(`${readme('Kustomize')}${restartOf('daemonset/tribune-client')}`);
  await application.expectUndisturbed();
  const server = await managementShell(kubernetes, 'tribune-server-2');
  await expectToOutlastOverlay('manual', server);
  await expect(server.run('CONSUL_HTTP_TOKEN= tribune kv get -stale color')).rejects.toThrow('Permission denied');
  await kubernetes.operate(readme('Kustomize'));
  await application.recovers();
});

test('the manual overlays of kustomize work, also on top of those of the previous release', async () => {
  await startForOverlays();
  await kubernetes.operate(`kubectl apply -k ${CHECKOUT}/deploy/kubernetes/overlays/production; ${ROLLED_OUT}`);
  await kubernetes.operate(`for overlay in production development; do kubectl apply -k deploy/kubernetes/manual/overlays/$overlay; done
    ${ROLLED_OUT}`);
  await prints(kubernetes.shell('default', 'tribune-server-0'), 'tribune operator raft list-peers', /leader/);
  const application = await Application.start(kubernetes);
  await kubernetes.operate(restartOf('daemonset/tribune-client'));
  await application.expectUndisturbed();
  await expectToOutlastOverlay('secure', kubernetes.shell('tribune', 'tribune-server-2'));
  await kubernetes.operate('kubectl apply -k deploy/kubernetes/manual/overlays/production');
  await application.recovers();
});
