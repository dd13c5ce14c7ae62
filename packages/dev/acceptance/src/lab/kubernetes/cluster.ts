import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, ROOT, type WaitOptions } from '@tribune/testkit';
import { Sandbox } from '../sandbox';
import type { Shell } from '../shell';
import { KubernetesApi } from './api';
import { diskWith, type Image } from './images';
import { assignLoadBalancers } from './load-balancers';
import { KubernetesNode, type Site } from './node';
import type { List, Pod } from './objects';
import { exportTools } from './tools';

/** Probes in the lab start programs, and wait for pods. */
export const PATIENTLY: WaitOptions = { pauseMs: 2_000, timeoutMs: 300_000 };

const DIAGNOSIS = `kubectl get pods -A -o wide; kubectl get events -A --field-selector type=Warning | tail -n 15
  tail -n 12 node*/log/pods/*/*/*.log | cut -c 1-300`;

export interface ClusterOptions {
  readonly nodes: number;
  readonly images: readonly Image[];
  /** The two clusters reach each other's API server, pods and Services. The new one must be disposed of first. */
  readonly beside?: Kubernetes;
}

/**
 * A real Kubernetes in sandboxes. As a shell, it is the operator's machine: it has `kubectl`, `helm`, `tribune` and the
 * directory `deploy`, and reaches the addresses of pods and Services.
 */
export class Kubernetes implements Shell {
  readonly api: KubernetesApi;
  readonly apiUrl: string;
  readonly nodes: readonly KubernetesNode[];
  private balancing: NodeJS.Timeout | undefined;

  private constructor(
    private readonly site: Site,
    nodes: number,
  ) {
    this.api = new KubernetesApi(join(site.directory, 'api.sock'));
    this.apiUrl = `https://10.200.${site.number}.1:6443`;
    this.nodes = Array.from({ length: nodes }, (_, index) => new KubernetesNode(site, index + 1));
  }

  static async start({ nodes, images, beside }: ClusterOptions): Promise<Kubernetes> {
    const cluster = new Kubernetes(await newSite(beside?.site), nodes);
    try {
      await cluster.run('bash "$1"', join(__dirname, 'control-plane.sh'));
      await eventually(
        'the controllers',
        () => cluster.api.get('/api/v1/namespaces/default/serviceaccounts/default'),
        PATIENTLY,
      );
      if (nodes > 0) await cluster.startNodes(images);
      return cluster;
    } catch (error) {
      await cluster.dispose();
      throw error;
    }
  }

  run(script: string, ...words: readonly string[]): Promise<string> {
    return this.site.network.run(`${this.site.prelude}\n${script}`, ...words);
  }

  /** Runs a script that is expected to succeed. An error has the state of the pods and the ends of their logs. */
  async operate(script: string, ...words: readonly string[]): Promise<string> {
    try {
      return await this.run(script, ...words);
    } catch (error) {
      throw new Error(`${String(error)}\n${await this.run(DIAGNOSIS).catch(String)}`);
    }
  }

  shell(namespace: string, pod: string): Shell {
    return { run: (script) => this.run(`kubectl -n ${namespace} exec ${pod} -- bash -e -o pipefail -c "$1"`, script) };
  }

  /** Returns the pods with this label that are not being deleted. */
  async pods(namespace: string, label: string): Promise<readonly Pod[]> {
    const { items } = await this.api.get<List<Pod>>(`/api/v1/namespaces/${namespace}/pods?labelSelector=${label}`);
    return items.filter(({ metadata }) => !metadata.deletionTimestamp);
  }

  addressOf(namespace: string, pod: string): Promise<string> {
    const read = (): Promise<Pod> => this.api.get(`/api/v1/namespaces/${namespace}/pods/${pod}`);
    return eventually(`the address of ${pod}`, async () => (await read()).status.podIP, PATIENTLY);
  }

  async dispose(): Promise<void> {
    clearInterval(this.balancing);
    await Promise.all(this.nodes.map((node) => node.losePower()));
    if (this.site.number === 0) await this.site.network.dispose();
  }

  private async startNodes(images: readonly Image[]): Promise<void> {
    const disk = await diskWith(images);
    for (const node of this.nodes) {
      for (const volume of await node.prepare(disk)) await this.api.create('/api/v1/persistentvolumes', volume);
      await node.boot();
    }
    const script = `ip route add $SERVICES.0/24 via ${this.nodes[0]!.address}
      sed "s/SERVICES/$SERVICES/" "$1" | kubectl create --validate=false -f -
      kubectl -n kube-system rollout status deployment coredns --timeout=5m
      for node in "\${@:2}"; do for state in create condition=Ready; do kubectl wait --for=$state node/$node --timeout=5m; done; done`;
    await this.operate(script, join(__dirname, 'add-ons.yaml'), ...this.nodes.map(({ name }) => name));
    // The next round repeats what has failed.
    this.balancing = setInterval(() => void assignLoadBalancers(this.api).catch(() => undefined), PATIENTLY.pauseMs);
  }
}

async function newSite(beside: Site | undefined): Promise<Site> {
  const tools = await exportTools();
  const network = beside?.network ?? (await Sandbox.start());
  const number = beside ? beside.number + 1 : 0;
  const directory = join(network.directory, `cluster${number}`);
  // Whoever can open the API's socket is root on the nodes.
  mkdirSync(directory, { mode: 0o700 });
  symlinkSync(join(ROOT, 'deploy'), join(directory, 'deploy'));
  const prelude = `${tools}; cd '${directory}'; unset {http,https}_proxy {HTTP,HTTPS}_PROXY \${!XDG_*} \${!HELM_*}
    export HOME=$PWD KUBECONFIG=$PWD/kubeconfig TRIBUNE_CLOUD_METADATA=off BRIDGE=cluster${number} NODES=10.200.${number} SERVICES=10.96.${number}`;
  return { network, number, directory, prelude };
}
