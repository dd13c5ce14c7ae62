import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { run } from '../client-program';
import type { Place } from '../links/links';
import type { KubernetesApi } from './api';
import type { Image } from './images';
import type { Container, Pod, Probe } from './manifests';
import { expanded, variablesOf } from './pod-values';
import type { PodVolumes } from './pod-volumes';

const SCRIPT = join(__dirname, 'container.sh');
const PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
/** Milliseconds. */
const PAUSE_MS = 1_000;
const GRACE_MS = 10_000;
const OUTPUT_MAX = 65_536;

export interface PodPorts {
  readonly api: KubernetesApi;
  readonly volumes: PodVolumes;
  readonly imageOf: (name: string) => Promise<Image>;
  /** For the root file systems of its containers. */
  readonly folder: string;
  /** A hosts file with the names of all services. */
  readonly hosts: string;
  /** What each container finds in its environment. */
  readonly variables: Readonly<Record<string, string>>;
}

export type Phase = 'Pending' | 'Running' | 'Succeeded' | 'Failed';

/** The containers of one pod, as processes in a network namespace. They get no limits for memory and processors. */
export class RunningPod {
  phase: Phase = 'Pending';
  /** Why it does not start, and what its containers have printed last. */
  readonly notes = new Map<string, string>();
  private readonly processes = new Map<string, ChildProcess>();
  private isStopping = false;

  constructor(
    readonly pod: Pod,
    readonly place: Place,
    private readonly ports: PodPorts,
  ) {}

  /** Until all containers have ended, or for ever. */
  async run(): Promise<void> {
    const { initContainers = [], containers, restartPolicy = 'Always' } = this.pod.spec;
    await this.repeat('volumes', () => this.ports.volumes.fill());
    const running: Promise<boolean>[] = [];
    for (const container of initContainers) {
      const isSidecar = container.restartPolicy === 'Always';
      const ended = this.keep(container, isSidecar ? 'Always' : restartPolicy === 'Never' ? 'Never' : 'OnFailure');
      if (isSidecar) running.push(ended);
      else if (!(await ended)) return void (this.phase = 'Failed');
      if (this.isStopping) return;
    }
    this.phase = 'Running';
    const ends = await Promise.all(containers.map((container) => this.keep(container, restartPolicy)));
    this.phase = ends.every(Boolean) ? 'Succeeded' : 'Failed';
  }

  async isReady(): Promise<boolean> {
    if (this.phase !== 'Running') return false;
    const { containers } = this.pod.spec;
    if (containers.some(({ name }) => !this.processes.has(name))) return false;
    const answers = await Promise.all(containers.map((container) => this.passes(container)));
    return answers.every(Boolean);
  }

  /** What curl prints in its network. */
  curl(...args: readonly string[]): Promise<string> {
    const [command, ...rest] = this.place.prefix;
    return run(command!, [...rest, 'curl', '--silent', '--max-time', '5', ...args]);
  }

  /** `SIGKILL`: as in a crash. */
  async stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    this.isStopping = true;
    if (signal === 'SIGTERM') await Promise.all(this.pod.spec.containers.map((container) => this.preStop(container)));
    const all = [...this.processes.values()];
    for (const process of all) signalTo(process, signal);
    const timer = setTimeout(() => all.forEach((process) => process.kill('SIGKILL')), GRACE_MS);
    await Promise.all(all.map((process) => process.exitCode ?? process.signalCode ?? once(process, 'exit')));
    clearTimeout(timer);
  }

  /** Runs the hook of a container in its namespaces. As in Kubernetes, a failure does not keep the container from stopping. */
  private async preStop({ name, lifecycle }: Container): Promise<void> {
    const [process, command] = [this.processes.get(name), lifecycle?.preStop?.exec?.command];
    if (!process || !command) return;
    const enter = [`--target=${containerOf(process)}`, '--mount', '--net', '--pid', '--root'];
    await once(spawn('nsenter', [...enter, ...command], { stdio: 'ignore', timeout: GRACE_MS }), 'exit');
  }

  /** Starts a container again as the policy says. True if it has ended well. */
  private async keep(container: Container, policy: Pod['spec']['restartPolicy']): Promise<boolean> {
    for (;;) {
      const code = await this.repeat(container.name, () => this.start(container));
      if (this.isStopping || policy === 'Never' || (policy === 'OnFailure' && code === 0)) return code === 0;
      await pause();
    }
  }

  /** Resolves with the exit code. */
  private async start(container: Container): Promise<number | null> {
    const { ports, pod, place } = this;
    const { name, command, args = [], workingDir = '/', securityContext, volumeMounts = [] } = container;
    const { runAsUser = 0, runAsGroup = 0 } = { ...pod.spec.securityContext, ...securityContext };
    const variables = await variablesOf(container, pod, ports.api, { ...ports.variables, HOSTNAME: pod.metadata.name });
    const image = await ports.imageOf(container.image);
    const mounts = [
      ...Object.entries(image.programs).map(([path, source]) => `${source}=${path}`),
      ...volumeMounts.map(
        (mount) => `${join(ports.volumes.folderOf(mount.name), mount.subPath ?? '')}=${inRun(mount.mountPath)}`,
      ),
    ];
    const words = [...(command ?? image.entrypoint), ...args].map((word) => expanded(word, variables));
    const folder = join(ports.folder, name);
    mkdirSync(folder, { recursive: true });
    const [first, ...rest] = [
      ...place.prefix,
      ...['unshare', '--mount', '--uts', '--pid', '--fork', '--kill-child', 'sh', SCRIPT],
      ...[folder, ports.hosts, pod.metadata.name, `${runAsUser}:${runAsGroup}`, workingDir, ...mounts, '--', ...words],
    ];
    const child = spawn(first!, rest, { env: { ...variables, PATH }, stdio: ['ignore', 'pipe', 'pipe'] });
    this.processes.set(name, child);
    for (const stream of [child.stdout, child.stderr])
      stream
        .setEncoding('utf8')
        .on('data', (text: string) => this.notes.set(name, ((this.notes.get(name) ?? '') + text).slice(-OUTPUT_MAX)));
    const [code] = (await once(child, 'exit')) as [number | null];
    this.processes.delete(name);
    return code;
  }

  /** Until it does not reject, or the pod is stopped. */
  private async repeat<T>(what: string, attempt: () => Promise<T>): Promise<T | null> {
    while (!this.isStopping)
      try {
        return await attempt();
      } catch (error) {
        this.notes.set(what, String(error));
        await pause();
      }
    return null;
  }

  private async passes({ readinessProbe: probe, ports = [] }: Container): Promise<boolean> {
    if (!probe) return true;
    if (probe.exec) {
      const [command, ...rest] = [...this.place.prefix, ...probe.exec.command];
      return (await once(spawn(command!, rest, { stdio: 'ignore' }), 'exit'))[0] === 0;
    }
    const wanted = (probe.httpGet ?? probe.tcpSocket)!.port;
    const port = typeof wanted === 'number' ? wanted : ports.find(({ name }) => name === wanted)!.containerPort;
    return answersAt(this.place.advertise, port, probe.httpGet);
  }
}

/** Everywhere, `/var/run` is a link to `/run`, and would lead out of the new root. */
const inRun = (path: string): string => path.replace(/^\/var\/run\//, '/run/');

const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, PAUSE_MS));

/** `unshare` passes no signals on: its only child is the container. */
const containerOf = ({ pid }: ChildProcess): number =>
  parseInt(readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8'));

function signalTo(unshare: ChildProcess, signal: NodeJS.Signals): void {
  try {
    process.kill(containerOf(unshare), signal);
  } catch {
    // It has ended.
  }
}

async function answersAt(host: string, port: number, http: Probe['httpGet']): Promise<boolean> {
  if (http) {
    const url = `http://${host}:${port}${http.path ?? '/'}`;
    return fetch(url, { signal: AbortSignal.timeout(PAUSE_MS) }).then(
      ({ ok }) => ok,
      () => false,
    );
  }
  const socket = connect({ host, port, timeout: PAUSE_MS });
  return new Promise((resolve) => {
    socket.once('connect', () => resolve(true));
    for (const event of ['error', 'timeout', 'close']) socket.once(event, () => resolve(false));
  }).finally(() => socket.destroy()) as Promise<boolean>;
}
