import { Application } from '../../src/kubernetes/application';
import {
  CLIENTS,
  createApplicationToken,
  installSecurely,
  managementShell,
  restartOf,
  UPGRADE,
} from '../../src/kubernetes/own-chart';
import { readme } from '../../src/kubernetes/pages';
import { expectEarlierCommands } from '../../src/lab/earlier-commands';
import { Kubernetes } from '../../src/lab/kubernetes/cluster';
import { agentImage } from '../../src/lab/kubernetes/images';
import { prints, type Shell } from '../../src/lab/shell';

/** These are the built checkouts of the releases, by version. */
const RELEASES = JSON.parse(process.env['TRIBUNE_KUBERNETES']!) as Readonly<Record<string, string>>;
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
async function install(version: string, servers: number): Promise<{ server: Shell; token: string }> {
  const checkout = RELEASES[version]!;
  kubernetes = await Kubernetes.start({ nodes: 1, images: [await agentImage(), await agentImage(checkout)] });
  await installSecurely(kubernetes, (block) =>
    block
      .replace('deploy/', `${checkout}/deploy/`)
      .replace(
        /image.repository=\S+/,
        `image.repository=released/agent,server.requireSeparateNodes=false,server.replicas=${servers}`,
      ),
  );
  const server = await managementShell(kubernetes);
  await server.run('tribune kv put color blue');
  return { server, token: await createApplicationToken(kubernetes) };
}

/** Runs the commands of the earlier release, and then deletes a pod of each kind, which must return. */
async function continueAfterUpgrade(version: string, token: string): Promise<Application> {
  await kubernetes.operate(`kubectl run earlier --image=released/agent:${version} \\
      --env=CONSUL_HTTP_ADDR=tribune-client.tribune:8500 --env=CONSUL_HTTP_TOKEN=$(cat management.token) -- sleep infinity
    kubectl wait --for=condition=Ready pod/earlier --timeout=5m`);
  await expectEarlierCommands(kubernetes.shell('default', 'earlier'), 'tribune', version);
  await kubernetes.operate(`${DELETE_CLIENTS}; kubectl -n tribune delete pod tribune-server-0; ${ROLLED_OUT}`);
  return Application.start(kubernetes, token);
}

test('a release of 0.4.0 is upgraded, and rolled back with its lock', async () => {
  const { server, token } = await install('0.4.0', 3);
  const before = await Application.start(kubernetes, token);
  await kubernetes.operate(`${NEW_IMAGE},server.config.max_cluster_level=7`);
  await before.expectUndisturbed();
  const application = await continueAfterUpgrade('0.4.0', token);
  await kubernetes.operate(ROLLBACK);
  await application.expectLockAndInstance();
  expect(await server.run('tribune kv get color')).toBe('blue\n');
});

test('a release that chart 0.4.0 has left without client pods is repaired', async () => {
  const { token } = await install('0.3.0', 1);
  const earlier = UPGRADE.replace('deploy/', `${RELEASES['0.4.0']!}/deploy/`);
  await kubernetes.operate(
    `${earlier} --wait --set image.tag=0.3.0; ${earlier} --set client.handover=node; ${DELETE_CLIENTS}`,
  );
  await prints(kubernetes, 'kubectl -n tribune get events', /serviceaccount "tribune-client" not found/);
  await kubernetes.operate(`${NEW_IMAGE},image.tag=,client.handover=`);
  expect(await kubernetes.run(ROLES)).toBe('');
  await Application.start(kubernetes, token);
});

test('a release of 0.3.0 is upgraded, rolled back, and freed of its shared Secret, and keeps its lock', async () => {
  const { server, token } = await install('0.3.0', 3);
  const application = await Application.start(kubernetes, token);
  await expect(kubernetes.run(`${UPGRADE} --set client.handover=node`)).rejects.toThrow('Upgrade without');
  expect(await kubernetes.operate(`${NEW_IMAGE},server.config.max_cluster_level=6`)).toContain(
    'WARNING: every client pod',
  );
  await application.expectLockAndInstance();
  await kubernetes.operate(ROLLBACK);
  await application.expectLockAndInstance();
  // The rollback has restored the repository of the old image, which does not have the new one.
  await kubernetes.operate(
    readme('From earlier charts').replace('--wait', `$& --set image.repository=tribune/agent,${TOLERATED}`),
  );
  await application.expectLockAndInstance();
  expect(await kubernetes.run(`${ROLES}; kubectl -n tribune get secrets -o name`)).not.toContain('tribune-client');
  await continueAfterUpgrade('0.3.0', token);
  expect(await server.run('tribune kv get color')).toBe('blue\n');
});

test('a release of 0.2.0 is upgraded and rolled back, gets no Role, and can adopt the hand-over', async () => {
  const { server, token } = await install('0.2.0', 1);
  expect(await kubernetes.operate(`${NEW_IMAGE},server.config.max_cluster_level=5`)).not.toContain('WARNING');
  expect(await kubernetes.run(ROLES)).toBe('');
  await server.run('tribune kv put shape round');
  await kubernetes.operate(`${UPGRADE} --wait --set client.handover=node`);
  const application = await Application.start(kubernetes, token);
  await kubernetes.operate(restartOf('daemonset/tribune-client'));
  await application.expectUndisturbed();
  await continueAfterUpgrade('0.2.0', token);
  await kubernetes.operate(`${ROLLBACK} 2`);
  expect(await server.run('tribune version; tribune kv get color; tribune kv get shape')).toMatch(
    /0\.2\.0[^]*blue\nround/,
  );
  await Application.start(kubernetes, token);
});

test('the overlays of kustomize work, also on top of those of 0.3.0', async () => {
  const image = await agentImage();
  const names = [...new Set([...image.names, 'docker.io/tribune/agent:0.3.0'])];
  kubernetes = await Kubernetes.start({ nodes: 3, images: [{ ...image, names }] });
  await kubernetes.operate(
    `kubectl apply -k ${RELEASES['0.3.0']!}/deploy/kubernetes/overlays/production; ${ROLLED_OUT}`,
  );
  await kubernetes.operate(`${readme('Kustomize')}${ROLLED_OUT}`);
  await prints(kubernetes.shell('default', 'tribune-server-0'), 'tribune operator raft list-peers', /leader/);
  const application = await Application.start(kubernetes);
  await kubernetes.operate(restartOf('daemonset/tribune-client'));
  await application.expectUndisturbed();
});
