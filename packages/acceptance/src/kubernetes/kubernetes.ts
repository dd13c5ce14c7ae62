import { type WaitOptions } from '@tribune/testkit';
import type { KubernetesApi } from './api';
import { KubernetesCluster } from './cluster';
import { Images } from './images';
import { Kubelet } from './kubelet';
import type { Pod, Secret } from './manifests';
import type { Network } from './network';
import type { RunningPod } from './running-pod';

/** Between two looks that each start a program. */
const PAUSE_MS = 500;

/** A Kubernetes whose pods run on this machine. */
export class Kubernetes {
  private constructor(
    private readonly images: Images,
    private readonly cluster: KubernetesCluster,
    private readonly kubelet: Kubelet,
  ) {}

  static async start(network: Network): Promise<Kubernetes> {
    const images = new Images();
    const cluster = await KubernetesCluster.start(network.newPlace());
    return new Kubernetes(images, cluster, new Kubelet(cluster, network, (name) => images.of(name)));
  }

  get api(): KubernetesApi {
    return this.cluster.api;
  }

  get apiUrl(): string {
    return `https://${this.cluster.address}`;
  }

  pod(name: string): RunningPod {
    return this.kubelet.pod(name);
  }

  /** Returns the pod with this label that is ready, if there is one. */
  async readyPod(namespace: string, label: string): Promise<RunningPod | undefined> {
    const { items } = await this.api.get<{ readonly items: readonly Pod[] }>(
      `/api/v1/namespaces/${namespace}/pods?labelSelector=${label}`,
    );
    const pods = items.flatMap(({ metadata }) => (metadata.deletionTimestamp ? [] : this.pod(metadata.name)));
    for (const pod of pods) if (await pod.isReady()) return pod;
    return undefined;
  }

  /** Its values as texts. */
  async secret(namespace: string, name: string): Promise<Readonly<Record<string, string>>> {
    const { data } = await this.api.get<Secret>(`/api/v1/namespaces/${namespace}/secrets/${name}`);
    return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, atob(value)]));
  }

  /** With its namespace, unless that is there. */
  async addSecret(namespace: string, name: string, stringData: Readonly<Record<string, string>>): Promise<void> {
    await this.api
      .get(`/api/v1/namespaces/${namespace}`)
      .catch(() => this.api.create('/api/v1/namespaces', { metadata: { name: namespace } }));
    await this.api.create(`/api/v1/namespaces/${namespace}/secrets`, { metadata: { name }, stringData });
  }

  /** Installs or upgrades a release, and waits until it is ready. */
  async helm(
    command: 'install' | 'upgrade',
    release: string,
    { chart, values }: { readonly chart: string; readonly values: readonly string[] },
  ): Promise<void> {
    const options = [`--namespace=${release}`, '--wait', '--wait-for-jobs', '--timeout=10m'];
    const settings = values.flatMap((value) => ['--set', value]);
    const created = command === 'install' ? ['--create-namespace'] : [];
    await this.logged(this.cluster.helm(command, release, chart, ...options, ...created, ...settings));
  }

  /** Options for `eventually` that spare the API server, and add the output of all pods to an error. */
  get waiting(): WaitOptions {
    return { pauseMs: PAUSE_MS, details: () => this.kubelet.log };
  }

  async stop(): Promise<void> {
    await this.kubelet.stop();
    await this.cluster.stop();
    this.images.remove();
  }

  /** With what all pods have printed, if it fails. */
  private async logged<T>(result: Promise<T>): Promise<T> {
    return result.catch((error: unknown) => {
      throw new Error(`${String(error)}\n${String((error as Error).cause ?? '')}\n${this.kubelet.log}`, {
        cause: error,
      });
    });
  }
}
