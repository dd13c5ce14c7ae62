import { randomUUID } from 'node:crypto';
import { eventually } from '@tribune/testkit';
import { Application } from '../../src/kubernetes/application';
import { exampleImage, expectSeamlessSwap } from '../../src/kubernetes/gateway-swap';
import {
  createApplicationToken,
  managementShell,
  restartOf,
  RESTRICTED_NAMESPACE,
  UPGRADE,
  withValues,
} from '../../src/kubernetes/own-chart';
import { readme } from '../../src/kubernetes/pages';
import { Kubernetes, PATIENTLY } from '../../src/lab/kubernetes/cluster';
import { agentImage, REGISTRY } from '../../src/lab/kubernetes/images';
import type { ContainerStatus, Pod } from '../../src/lab/kubernetes/objects';
import { exportTools } from '../../src/lab/kubernetes/tools';
import { curlWith, prints, type Shell } from '../../src/lab/shell';

const API_POD = 'tribune-catalog-api-0';
const SECRETS = 'kubectl -n tribune get secret tribune-secrets -o jsonpath={.data} | sha256sum';
/** All pods must fit on one node with two cores. */
const INSTALL = withValues(
  readme('Separate components'),
  'server.requireSeparateNodes=false,server.resources.requests.cpu=100m',
  'client.enabled=true,components.catalog-api.replicas=1',
);

let kubernetes: Kubernetes;
let operator: Shell;
let application: Application;
beforeAll(async () => {
  const { archive, names } = await agentImage();
  const image = { archive, names: [...names, `${REGISTRY}/tribune/agent:NEW`] };
  kubernetes = await Kubernetes.start({ nodes: 1, images: [image, await exampleImage()] });
  await kubernetes.operate(`${RESTRICTED_NAMESPACE}\n${INSTALL}${readme('Install', 1)}`);
  operator = await managementShell(kubernetes, API_POD);
  application = await Application.start(kubernetes, await createApplicationToken(kubernetes, API_POD));
  await application.shell.run('setsid tribune watch -type=key -key=app/color cat &> /tmp/watched < /dev/null &');
});
afterAll(() => kubernetes.dispose());

async function ofPods(components: string, path: string): Promise<string[]> {
  const label = `app.kubernetes.io/component in (${components})`;
  return (await kubernetes.run(`kubectl -n tribune get pods -l '${label}' -o 'jsonpath={.items[*].${path}}'`)).split(
    ' ',
  );
}

/** Writes through the replica, and waits until the application's watch has reported that. */
async function expectWatch(): Promise<void> {
  const value = randomUUID();
  await application.shell.run(`tribune kv put -http-addr=https://tribune-replicas.tribune:8501 app/color ${value}`);
  await prints(application.shell, 'cat /tmp/watched', new RegExp(btoa(value)));
}

test('one value gives three servers with TLS, gossip encryption, default-deny ACLs and the web UI', async () => {
  const https = 'curl -sS --cacert /tribune/tls/ca.crt https://tribune.tribune.svc:8501';
  await prints(operator, 'tribune operator raft list-peers', /( true [^]*){3}/);
  for (const kind of ['raft-core', 'gossip', 'health-runner', 'catalog-api'])
    await prints(operator, 'tribune operator components', new RegExp(`(${kind}.* ready [^]*){3}`));
  expect(await operator.run(`${https}/v1/kv/app/a -X PUT`)).toContain('Permission denied');
  expect(await operator.run(`${https}/ui/`)).toContain('<html');
  await prints(operator, 'tribune keyring -list', /\[4\/4\]/);
  expect(await operator.run('tribune snapshot save /dev/shm/snapshot')).toContain('Saved');
  await expectWatch();
});

test('only raft-core can write files, and a gateway has no secret of a server', async () => {
  const within = (target: string, script: string): Promise<string> => kubernetes.shell('tribune', target).run(script);
  const gateway = 'deployment/tribune-dns-gateway';
  for (const target of ['tribune-server-0 -c gossip', 'tribune-server-0 -c health-runner', API_POD, gateway])
    expect(await within(target, 'find /tmp /tribune -writable')).toBe('');
  expect(await within(gateway, 'ls /tribune/config')).toBe('agent.json\ngateway.json\n');
  const key = 'sha256sum /tribune/tls/tls.key';
  expect(await within(gateway, key)).not.toBe(await within(API_POD, key));
});

test('new images of catalog-api and dns-gateway restart no raft-core, and fail no request', async () => {
  const kept = (): Promise<unknown> =>
    Promise.all([ofPods('server', 'status.containerStatuses[*].containerID'), kubernetes.run(SECRETS)]);
  const before = await kept();
  await application.recovers();
  await kubernetes.operate(readme('Separate components', 1));
  const images = await ofPods('catalog-api,replicas,dns-gateway', 'spec.containers[*].image');
  expect(images.filter((image) => image.endsWith(':NEW'))).toHaveLength(6);
  expect(await application.failures()).toEqual([]);
  await kubernetes.operate('helm rollback tribune -n tribune --wait');
  expect(await application.failures()).toEqual([]);
  expect(await kept()).toEqual(before);
  await application.expectLockAndInstance();
  await expectWatch();
});

test('a swap of the DNS gateways for the example and back fails no query, and restarts nothing else', () =>
  expectSeamlessSwap(kubernetes, operator));

test('a rollout of the servers fails no request, and keeps their sessions, the lock and the watch', async () => {
  await application.recovers();
  const sessions = `${curlWith()} localhost:8500/v1/session`;
  const session = await operator.run(`${sessions}/create -X PUT | jq -j .ID`);
  await kubernetes.operate(restartOf('statefulset/tribune-server'));
  await prints(operator, `${sessions}/info/${session}`, /tribune-server-0/);
  expect(await application.failures()).toEqual([]);
  await application.expectLockAndInstance();
  await expectWatch();
});

/** Kills a container whenever it is ready, until the kubelet waits this long before the next start. */
async function crashUntil(backOff: string, pod: string, kind: string, beforeCrash: () => Promise<void>): Promise<void> {
  const status = async (): Promise<ContainerStatus> =>
    (await kubernetes.api.get<Pod>(`/api/v1/namespaces/tribune/pods/${pod}`)).status.containerStatuses!.find(
      ({ name }) => name === kind,
    )!;
  const tools = await exportTools();
  let killed = '';
  const step = async (): Promise<boolean> => {
    const { ready, containerID, state } = await status();
    if (ready && containerID !== killed) {
      await beforeCrash();
      await kubernetes.nodes[0]!.run(`${tools}; ctr -n k8s.io tasks kill -s KILL ${containerID.split('/').at(-1)}`);
      killed = containerID;
    }
    return state.waiting?.message?.startsWith(`back-off ${backOff} `) ?? false;
  };
  await eventually(`a back-off of ${backOff}`, step, PATIENTLY);
}

test.each([
  ['health-runner', 1, '40s'],
  ['raft-core', 2, '40s'],
  // The lab's gossip is slow to declare a failure.
  ['gossip', 1, '1m20s'],
])('a %s whose crash back-off exceeds the grace period fails its node, which recovers', async (kind, n, backOff) => {
  const [node, service] = [`tribune-server-${n}`, `beside-${kind}`];
  const local = await managementShell(kubernetes, `tribune-catalog-api-${n}`);
  await local.run(`tribune services register -name=${service} -address=192.0.2.1`);
  const api = `${curlWith()} localhost:8500/v1`;
  const gateways = await kubernetes.run('kubectl -n tribune get service tribune-dns -o jsonpath={.spec.clusterIP}');
  const resolve = `node -e 'dns.setServers(["${gateways}"])
    dns.resolve4("${service}.service.consul", (error, found) => console.log(error?.code ?? found[0]))'`;
  const serfHealth = `${api}/health/node/${node} | jq -r '.[] | select(.CheckID == "serfHealth").Status'`;
  await prints(operator, resolve, /^192\.0\.2\.1/);

  let session = '';
  await crashUntil(backOff, node, kind, async () => {
    session = await operator.run(`${api}/session/create -X PUT -d '{"Node": "${node}"}' | jq -j .ID`);
  });
  await prints(operator, serfHealth, /^critical/);
  await prints(operator, resolve, /^ENOTFOUND/);
  await prints(operator, `${api}/session/info/${session} | jq length`, /^0/);

  await prints(operator, 'tribune operator components', new RegExp(`^${node} +${kind} +ready`, 'm'));
  await prints(operator, serfHealth, /^passing/);
  await prints(operator, resolve, /^192\.0\.2\.1/);
  await prints(operator, 'tribune operator autopilot state', /^Healthy: +true\nFailure Tolerance: +1/);
  await application.expectLockAndInstance();
});

test('the layout of a release cannot change', async () => {
  await expect(kubernetes.run(`${UPGRADE} --set components.enabled=false`)).rejects.toThrow('second release');
  const combined = 'combined deploy/kubernetes/chart --set server.replicas=0';
  await kubernetes.operate(`helm install ${combined}`);
  await expect(kubernetes.run(`helm upgrade ${combined},components.enabled=true`)).rejects.toThrow('second release');
});

test('a server leaves by the steps of the README', async () => {
  await kubernetes.operate(readme('Remove servers').replace('in 2 1', 'in 2').replace('tribune-server-0', API_POD));
  await prints(operator, 'curl -sS localhost:8500/v1/status/peers | jq length', /^2/);
  await application.expectLockAndInstance();
});

test('a new installation finds its secrets and data, and is refused without the secrets', async () => {
  await operator.run('tribune kv put color blue');
  await kubernetes.operate('helm uninstall tribune -n tribune --wait --cascade=foreground');
  await kubernetes.operate(INSTALL);
  await prints(operator, 'tribune kv get color', /blue/);
  await kubernetes.operate('kubectl -n tribune delete secret tribune-secrets');
  await expect(kubernetes.run(UPGRADE)).rejects.toThrow('Restore that Secret');
});
