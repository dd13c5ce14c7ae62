import { eventually } from '@tribune/testkit';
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
import { Kubernetes, PATIENTLY } from '../../src/lab/kubernetes/cluster';
import { agentImage } from '../../src/lab/kubernetes/images';
import { prints, type Shell } from '../../src/lab/shell';

const SERVERS_READY = 'kubectl -n tribune rollout status statefulset/tribune-server --timeout=5m';

let kubernetes: Kubernetes;
let server: Shell;
let token: string;
let application: Application;
beforeAll(async () => {
  kubernetes = await Kubernetes.start({ nodes: 3, images: [await agentImage()] });
  await installSecurely(kubernetes);
  await kubernetes.operate(`${UPGRADE} --wait --set dns.gateways=1,client.config.stored_answers.services={web}`);
  server = await managementShell(kubernetes);
  token = await createApplicationToken(kubernetes);
  application = await Application.start(kubernetes, token);
});
beforeEach(async () => {
  if ((await application.lockLog()).includes('Lock lost')) application = await Application.start(kubernetes, token);
  else await application.recovers();
});
afterAll(() => kubernetes.dispose());

async function clientOn(node: string): Promise<string> {
  return (await kubernetes.pods('tribune', CLIENTS)).find(({ spec }) => spec.nodeName === node)!.metadata.name;
}

test('the README leads to TLS, default-deny ACLs and names in the whole cluster, and gives no pod access to the API', async () => {
  for (const url of ['tribune.tribune.svc:8501/v1/kv/app/a', 'tribune-client.tribune:8501/v1/agent/reload'])
    expect(await application.shell.run(`curl -sS -X PUT https://${url}`)).toContain('Permission denied');
  await prints(server, 'tribune keyring -list', /\[6\/6\]/);
  for (const { status } of await kubernetes.pods('tribune', 'app.kubernetes.io/component+in+(server,client)'))
    for (const port of [8500, 8502])
      await expect(application.shell.run(`curl -sS ${status.podIP}:${port}`)).rejects.toThrow('Failed to connect');
  expect(await kubernetes.run('kubectl -n tribune get roles,rolebindings -o name')).toBe('');
  expect(JSON.stringify(await kubernetes.pods('tribune', CLIENTS))).not.toContain('serviceAccountToken');
  await kubernetes.operate(readme('Names in the whole cluster'));
  await prints(application.shell, 'getent hosts web.service.consul', /^10\.100\.1\./);
});

test('a rollout of the servers and the DNS gateways fails no request', async () => {
  await kubernetes.operate(
    `${restartOf('statefulset/tribune-server')}; ${restartOf('deployment/tribune-dns-gateway')}`,
  );
  expect(await application.failures()).toEqual([]);
  await application.expectLockAndInstance();
});

test('a rollout of the client pods keeps the lock, the instance and its check', async () => {
  const seen = (): Promise<string> => application.shell.run('tribune kv get -detailed app/leader/.lock');
  const before = await seen();
  await kubernetes.operate(restartOf('daemonset/tribune-client'));
  await application.expectUndisturbed();
  expect(await seen()).toBe(before);
});

test('a typo in the settings of the client agents stops none of them', async () => {
  await kubernetes.operate(`${UPGRADE} --set client.config.log_levl=debug`);
  await prints(kubernetes, `kubectl -n tribune logs -l ${CLIENTS} --ignore-errors`, /log_levl/);
  await kubernetes.operate('helm rollback tribune -n tribune --wait');
  expect(await application.failures()).toEqual([]);
  await application.expectLockAndInstance();
});

test('an agent that cannot start stops the rollout at one node, where the previous pod continues', async () => {
  const names = async (): Promise<string[]> =>
    (await kubernetes.pods('tribune', CLIENTS)).map(({ metadata }) => metadata.name);
  const before = await names();
  await kubernetes.operate(`${UPGRADE} --set client.config.pid_file=/missing/pid`);
  await prints(
    kubernetes,
    `kubectl -n tribune logs -l ${CLIENTS} --tail=-1 --ignore-errors`,
    /(this pod continues[^]*){3}/,
  );
  expect(await names()).toHaveLength(before.length + 1);
  await kubernetes.operate('helm rollback tribune -n tribune --wait');
  await eventually('the previous pods', async () => (await names()).join() === before.join(), PATIENTLY);
  await application.expectUndisturbed();
});

test('the check before a rollback reaches the servers', async () => {
  await kubernetes.operate(`${UPGRADE} --set server.replicas=5`);
  await prints(kubernetes, 'kubectl -n tribune get pods', /tribune-server-4/);
  // The new pods find no node, so they may go. Only a server that responds can tell that.
  await kubernetes.operate('helm rollback tribune -n tribune --wait');
  await application.recovers();
});

test('the agent of a deleted client pod leaves', async () => {
  await kubernetes.operate(`kubectl -n tribune delete pod ${await clientOn('node1')}`);
  await prints(
    application.shell,
    'curl -sf -m 2 -H "X-Consul-Token: $CONSUL_HTTP_TOKEN" $CONSUL_HTTP_ADDR/v1/agent/services',
    /^{}/,
  );
  expect(await server.run('tribune catalog services')).toBe('consul\n');
  await eventually(
    'the end of the command',
    async () => (await application.lockLog()).includes('Lock lost'),
    PATIENTLY,
  );
});

test('without servers, the Services serve stored answers, also after a rollout; the servers return with their data', async () => {
  await server.run('tribune kv put color blue');
  await kubernetes.operate(`kubectl -n tribune scale statefulset tribune-server --replicas=0
    kubectl -n tribune wait --for=delete pod/tribune-server-{0,1,2} --timeout=2m`);
  try {
    await application.recovers(/^write/);
    // A failing probe would have taken effect by then.
    await kubernetes.run('sleep 30');
    expect((await application.failures()).filter((failure) => !failure.startsWith('write'))).toEqual([]);
    await kubernetes.operate(restartOf('daemonset/tribune-client'));
    await application.recovers(/^write/);
  } finally {
    await kubernetes.operate(`kubectl -n tribune scale statefulset tribune-server --replicas=3; ${SERVERS_READY}`);
  }
  await application.recovers();
  await prints(application.shell, 'tribune kv get app/time', /\d/);
  expect(await server.run('tribune kv get color')).toBe('blue\n');
});

test('DNS keeps answering if the servers go away at the moment of a hand-over', async () => {
  const pods = await kubernetes.pods('tribune', CLIENTS);
  const servers = await kubernetes.pods('tribune', 'app.kubernetes.io/component=server');
  // Only the new pod lacks the servers, so its predecessor puts it on trial.
  const known = [...pods, ...servers].map(({ status }) => status.podIP).join();
  const filter = (action: string): Promise<unknown> =>
    Promise.all(
      kubernetes.nodes.map((node) =>
        node.run(`iptables -w -t raw ${action} PREROUTING -s ${known} -j ACCEPT
      iptables -w -t raw ${action} PREROUTING -p tcp --dport 8300 -j DROP`),
      ),
    );
  await filter('-A');
  try {
    await kubernetes.operate('kubectl -n tribune rollout restart daemonset/tribune-client');
    await prints(
      kubernetes,
      `kubectl -n tribune logs -l ${CLIENTS} --tail=1 --ignore-errors`,
      /the next pod has the data/,
    );
    for (const { status } of pods) {
      const query = `dns.setServers(['${status.podIP}:8600']); dns.resolve4('web.service.consul', console.log)`;
      expect(await application.shell.run(`node -e "${query}"`)).toContain("'10.100.1.");
    }
  } finally {
    await filter('-D');
  }
  await kubernetes.operate('kubectl -n tribune rollout status daemonset/tribune-client --timeout=5m');
  await application.recovers();
});

test('draining a node fails no request, and a second server is not evicted meanwhile', async () => {
  const drain = 'kubectl drain --ignore-daemonsets --delete-emptydir-data';
  await kubernetes.operate(`${drain} node3`);
  await expect(kubernetes.run(`${drain} node2 --timeout=10s`)).rejects.toThrow('disruption budget');
  await kubernetes.operate(`kubectl uncordon node2 node3; ${SERVERS_READY}`);
  expect(await application.failures()).toEqual([]);
  await application.expectLockAndInstance();
});
