import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { KubernetesCluster } from './cluster';
import type { Image } from './images';
import { assignLoadBalancers } from './load-balancers';
import type { Endpoints, Pod } from './manifests';
import type { Network } from './network';
import { PodVolumes } from './pod-volumes';
import { RunningPod, type Phase } from './running-pod';

const NODE = 'node1';
const LOOK_MS = 500;

/**
 * Runs all pods of a cluster on this machine, without a container engine. Names of services lead to their pods, as there is no proxy for the
 * addresses of services.
 */
export class Kubelet {
  private readonly folder = mkdtempSync(join(tmpdir(), 'kubelet-'));
  private readonly hosts = join(this.folder, 'hosts');
  private readonly pods = new Map<string, RunningPod>();
  private readonly told = new Map<string, string>();
  private readonly working: Promise<void>;
  private isStopping = false;
  private names = '';
  private problem = '';

  constructor(
    private readonly cluster: KubernetesCluster,
    private readonly network: Network,
    private readonly imageOf: (name: string) => Promise<Image>,
  ) {
    writeFileSync(this.hosts, '');
    this.working = this.work();
  }

  /** The pod with this name that runs. */
  pod(name: string): RunningPod {
    const found = [...this.pods.values()].find(({ pod }) => pod.metadata.name === name);
    if (!found) throw new Error(`no pod ${name}\n${this.log}`);
    return found;
  }

  /** What its containers have printed last. */
  get log(): string {
    const all = [...this.pods.values()].flatMap(({ pod, phase, notes }) =>
      [...notes].map(([name, text]) => `== ${pod.metadata.name} ${phase}, ${name}:\n${text.slice(-2_000)}`),
    );
    return [this.problem, ...all].join('\n');
  }

  async stop(): Promise<void> {
    this.isStopping = true;
    await this.working;
    await Promise.all([...this.pods.values()].map((pod) => pod.stop('SIGKILL')));
    rmSync(this.folder, { recursive: true, force: true });
  }

  private async work(): Promise<void> {
    const labels = { 'topology.kubernetes.io/region': 'eu', 'topology.kubernetes.io/zone': 'eu-1' };
    await this.cluster.api.create('/api/v1/nodes', { metadata: { name: NODE, labels } });
    // A new node counts as not ready, and would get no pod of a DaemonSet.
    await this.cluster.api.change(`/api/v1/nodes/${NODE}`, { spec: { taints: null } });
    while (!this.isStopping) {
      await this.look().catch((error: unknown) => (this.problem = String(error)));
      await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
    }
  }

  private async look(): Promise<void> {
    const { api } = this.cluster;
    const [{ items }, { items: endpoints }] = await Promise.all([
      api.get<{ readonly items: readonly Pod[] }>('/api/v1/pods'),
      api.get<{ readonly items: readonly Endpoints[] }>('/api/v1/endpoints'),
    ]);
    this.publish(endpoints);
    await assignLoadBalancers(api, endpoints);
    const known = new Set(items.map(({ metadata }) => metadata.uid));
    for (const [uid, pod] of this.pods) if (!known.has(uid)) await this.remove(uid, pod);
    for (const pod of items) {
      const { uid, deletionTimestamp } = pod.metadata;
      const running = this.pods.get(uid);
      if (deletionTimestamp !== undefined) await this.end(pod, running);
      else if (running) await this.tell(running);
      else await this.begin(pod);
    }
  }

  private async begin(pod: Pod): Promise<void> {
    const { metadata, spec } = pod;
    const { api, address } = this.cluster;
    const place = this.network.newPlace();
    const target = { apiVersion: 'v1', kind: 'Node', name: NODE };
    if (spec.nodeName === undefined)
      await api.create(`${pathOf(pod)}/binding`, { metadata: { name: metadata.name }, target });
    const status = {
      hostIP: address,
      hostIPs: [{ ip: address }],
      podIP: place.advertise,
      podIPs: [{ ip: place.advertise }],
    };
    await api.change(`${pathOf(pod)}/status`, { status: { phase: 'Pending', startTime: now(), ...status } });
    const placed = await api.get<Pod>(pathOf(pod));
    const folder = join(this.folder, metadata.uid);
    const folders = { own: join(folder, 'volumes'), claims: join(this.folder, 'claims') };
    mkdirSync(folder);
    const running = new RunningPod(placed, place, {
      ...{ api, imageOf: this.imageOf, folder: join(folder, 'roots'), hosts: this.hosts },
      volumes: new PodVolumes(placed, api, folders),
      variables: { KUBERNETES_SERVICE_HOST: address, KUBERNETES_SERVICE_PORT: '443' },
    });
    this.pods.set(metadata.uid, running);
    void running.run();
  }

  private async tell(running: RunningPod): Promise<void> {
    const { pod, phase } = running;
    const status = statusOf(pod, phase, await running.isReady());
    const text = JSON.stringify(status);
    if (this.told.get(pod.metadata.uid) === text) return;
    await this.cluster.api.change(`${pathOf(pod)}/status`, { status });
    this.told.set(pod.metadata.uid, text);
  }

  /** Its object stays until its containers have ended. */
  private async end(pod: Pod, running: RunningPod | undefined): Promise<void> {
    await running?.stop();
    await this.cluster.api.delete(pathOf(pod));
  }

  private async remove(uid: string, pod: RunningPod): Promise<void> {
    this.pods.delete(uid);
    await pod.stop('SIGKILL');
  }

  /** The same file all the time: it is mounted in the containers. */
  private publish(endpoints: readonly Endpoints[]): void {
    const lines = endpoints.flatMap(({ metadata: { name, namespace }, subsets = [] }) =>
      subsets.flatMap(({ addresses = [] }) =>
        addresses.map(({ ip, hostname }) => {
          const short = `${name}.${namespace}`;
          const names = [name, short, `${short}.svc`, `${short}.svc.cluster.local`];
          return [ip, ...(hostname === undefined ? [] : names.map((each) => `${hostname}.${each}`)), ...names].join(
            ' ',
          );
        }),
      ),
    );
    const text = `${['127.0.0.1 localhost', ...lines].join('\n')}\n`;
    if (text === this.names) return;
    this.names = text;
    writeFileSync(this.hosts, text);
  }
}

const pathOf = ({ metadata: { namespace, name } }: Pod): string => `/api/v1/namespaces/${namespace}/pods/${name}`;
const now = (): string => new Date().toISOString().replace(/\.\d+/, '');

function statusOf({ spec }: Pod, phase: Phase, ready: boolean): object {
  const isOver = phase === 'Succeeded' || phase === 'Failed';
  const state = isOver ? { terminated: { exitCode: phase === 'Failed' ? 1 : 0 } } : { running: {} };
  const status = ready ? 'True' : 'False';
  return {
    phase,
    conditions: [
      { type: 'PodScheduled', status: 'True' },
      { type: 'Initialized', status: phase === 'Pending' ? 'False' : 'True' },
      ...['Ready', 'ContainersReady'].map((type) => ({ type, status })),
    ],
    containerStatuses: spec.containers.map(({ name, image }) => ({
      ...{ name, image, imageID: image, ready, started: ready, restartCount: 0 },
      ...(phase !== 'Pending' && { state }),
    })),
  };
}
