import { Application } from '../../src/kubernetes/application';
import { createApplicationToken, UPGRADE, withValues } from '../../src/kubernetes/own-chart';
import { readme } from '../../src/kubernetes/pages';
import { Kubernetes } from '../../src/lab/kubernetes/cluster';
import { agentImage } from '../../src/lab/kubernetes/images';
import { prints } from '../../src/lab/shell';

const ROLLBACK = 'helm rollback tribune -n tribune';

let kubernetes: Kubernetes;
let application: Application;
beforeEach(async () => {
  kubernetes = await Kubernetes.start({ nodes: 1, images: [await agentImage()] });
  const install = withValues(readme('The manual mode'), 'server.requireSeparateNodes=false');
  expect(await kubernetes.operate(install)).not.toContain('WARNING');
  application = await Application.start(kubernetes);
});
afterEach(() => kubernetes.dispose());

const expectRefusal = (values: string, reason: RegExp): Promise<void> =>
  expect(kubernetes.run(`${UPGRADE} --set ${values}`)).rejects.toThrow(reason);

async function expectRefusedRollback(revision: string, reason: string): Promise<void> {
  await expect(kubernetes.run(`${ROLLBACK} ${revision}`)).rejects.toThrow(reason);
  expect(await kubernetes.operate(readme('Roll back'))).toContain(reason);
}

test('a running cluster gets TLS, and refuses to skip a stage', async () => {
  await kubernetes.operate(readme('Create the certificate'));
  await expectRefusal('tls.enabled=true', /stage=1\n.*stage=2\n.*stage=3/);
  await kubernetes.operate(`${UPGRADE} --set tls.enabled=true,tls.stage=1`);
  await expectRefusal('tls.stage=2', /rollout has not ended/);
  await kubernetes.operate(readme('Enable TLS'));
  await expectRefusal('tls.enabled=false', /stage=2\n.*stage=1\n.*enabled=false/);
  await expectRefusedRollback('1', 'skip a stage of TLS');
  // Revision 4 has stage 2, and revision 3 has stage 1. The partition keeps the rollout from ending.
  await kubernetes.operate(`kubectl -n tribune patch statefulset tribune-server \\
    -p '{"spec": {"updateStrategy": {"rollingUpdate": {"partition": 3}}}}'; ${ROLLBACK} 4`);
  await expectRefusedRollback('3', 'skip a stage of TLS');
  await application.expectUndisturbed();
});

test('a running cluster gets default-deny ACLs', async () => {
  for (const step of ['Enable ACLs', "Choose the agents' tokens", 'Create the tokens'])
    await kubernetes.operate(readme(step));
  await application.expectUndisturbed();
  application = await Application.start(kubernetes, await createApplicationToken(kubernetes));
  await kubernetes.operate(readme('Enable ACLs', 1));
  await application.expectUndisturbed();
  await expect(application.shell.run('CONSUL_HTTP_TOKEN= tribune kv get app/time')).rejects.toThrow(
    'Permission denied',
  );
});

test('three servers become one only by the steps of the README, and three again', async () => {
  await application.shell.run('tribune kv put app/color blue');
  for (const replicas of [1, 2]) await expectRefusal(`server.replicas=${replicas}`, /annotate pod tribune-server-2/);
  expect(await kubernetes.operate(readme('Remove servers'))).toMatch(/\["[\d.]+:8300"\]\s*$/);
  await application.expectUndisturbed();
  await kubernetes.operate(readme('Remove servers', 1));
  await application.recovers();
  await kubernetes.operate(`${UPGRADE} --wait --set server.replicas=3`);
  await prints(application.shell, 'tribune operator raft list-peers', /( true [^]*){3}/);
  await expectRefusedRollback('', 'lower server.replicas to 1');
  await kubernetes.operate(`${UPGRADE} --wait`);
  await application.recovers();
  expect(await application.shell.run('tribune kv get app/color')).toBe('blue\n');
});

test('the overrides reach the pods, which run as any user', async () => {
  const values = [
    'imagePullSecrets[0].name=login,nodeSelector.pool=core',
    'podSecurityContext.runAsUser=1000660000,podSecurityContext.fsGroup=1000660000,podSecurityContext.runAsGroup=',
    'server.serviceAccount.name=vault,server.serviceAccount.automount=true',
    'client.securityContext.readOnlyRootFilesystem=false,server.replicas=1,dns.gateways=1',
  ];
  await kubernetes.operate(`helm uninstall tribune -n tribune --wait; kubectl -n tribune delete pvc --all
    kubectl label node node1 pool=core; kubectl -n tribune create serviceaccount vault
    ${withValues(readme('The manual mode'), ...values)}`);
  const pods = await kubernetes.pods('tribune', 'app.kubernetes.io/name=tribune');
  const shared = { imagePullSecrets: [{ name: 'login' }], nodeSelector: { pool: 'core', 'kubernetes.io/os': 'linux' } };
  expect(pods.map(({ spec }) => spec)).toMatchObject([
    {
      ...shared,
      automountServiceAccountToken: false,
      containers: [{ securityContext: { readOnlyRootFilesystem: false } }],
    },
    { ...shared, serviceAccountName: 'default' },
    { ...shared, serviceAccountName: 'vault' },
  ]);
  const server = kubernetes.shell('tribune', 'tribune-server-0');
  expect(await server.run('id; ls /run/secrets/kubernetes.io/serviceaccount')).toMatch(/uid=1000660000 gid=0[^]*token/);
  await Application.start(kubernetes);
});
