import type { Kubernetes } from '../lab/kubernetes/cluster';
import type { Shell } from '../lab/shell';
import { APPLICATION_RULES } from './application';
import { readme } from './pages';

export const UPGRADE = 'helm upgrade tribune deploy/kubernetes/chart -n tribune --reuse-values';
export const CLIENTS = 'app.kubernetes.io/component=client';
export const RESTRICTED_NAMESPACE = `kubectl create namespace tribune
  kubectl label namespace tribune pod-security.kubernetes.io/enforce=restricted`;

/** All nodes share the machine's cores, so client agents get more of them, and gossip is more patient. */
const LAB_VALUES = [
  'client.resources.requests.cpu=400m',
  ...['server', 'client'].map((role) => `${role}.config.gossip_lan.suspicion_mult=12`),
];

/** Adds values to the `helm install` of a block. */
export const withValues = (block: string, ...values: readonly string[]): string =>
  block.replace('helm install', `helm install --set ${[...LAB_VALUES, ...values].join()}`);

/** Returns the commands that restart a workload of the release, and wait for the end. */
export const restartOf = (workload: string): string =>
  `kubectl -n tribune rollout restart ${workload}; kubectl -n tribune rollout status ${workload} --timeout=5m`;

/** Follows the README, under the Pod Security level `restricted`. `adapt` can change its `helm install`. */
export async function installSecurely(kubernetes: Kubernetes, adapt = (block: string): string => block): Promise<void> {
  await kubernetes.operate(RESTRICTED_NAMESPACE);
  await kubernetes.operate(withValues(adapt(readme('Install'))));
  await kubernetes.operate(readme('Install', 1));
}

/** Returns a shell in a server's pod that has the management token. */
export async function managementShell(kubernetes: Kubernetes, pod = 'tribune-server-0'): Promise<Shell> {
  const token = await kubernetes.run('cat management.token');
  return { run: (script) => kubernetes.shell('tribune', pod).run(`export CONSUL_HTTP_TOKEN=${token}\n${script}`) };
}

export async function createApplicationToken(kubernetes: Kubernetes, pod?: string): Promise<string> {
  const shell = await managementShell(kubernetes, pod);
  return shell.run(`tribune acl policy create -name application -rules '${APPLICATION_RULES}' > /dev/null
    tribune acl token create -policy-name application -format json | jq -j .SecretID`);
}
