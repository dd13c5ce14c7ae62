import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually, HttpClient } from '@tribune/testkit';
import type { Links } from '../links/links';
import type { ServerRelease } from './chart';

const ENTRYPOINT = '/usr/local/bin/docker-entrypoint.sh consul';
const SERVICE = 'consul-consul-server.consul.svc';
const HTTP_PORT = 8500;
const PROBE_MS = 500;

interface Pod {
  readonly name: string;
  readonly folder: string;
  /** The address changes with each start, as in Kubernetes. */
  place: number;
  process?: ChildProcess;
  output: string;
}

/**
 * Runs the servers of the chart as a StatefulSet does, without a kubelet: with the commands, files and probes of the manifests, each in
 * a network namespace. The image is replaced by a program on this machine, and `/consul` by a folder. Needs root.
 */
export class StatefulSet {
  private readonly pods: readonly Pod[];
  private readonly folder = mkdtempSync(join(tmpdir(), 'stateful-set-'));
  private readonly hosts = join(this.folder, 'hosts');
  private placesUsed = 0;

  constructor(
    private readonly release: ServerRelease,
    private readonly links: Links,
  ) {
    this.pods = Array.from({ length: release.replicas }, (_, i) => {
      const name = `consul-consul-server-${i}`;
      const folder = join(this.folder, name);
      for (const each of ['config', 'data', 'extra-config', 'tmp/extra-config'])
        mkdirSync(join(folder, each), { recursive: true });
      return { name, folder, place: 0, output: '' };
    });
  }

  addresses(): readonly string[] {
    return this.pods.map(({ place }) => this.links.place(place).advertise);
  }

  http(pod: number): HttpClient {
    return new HttpClient(HTTP_PORT, undefined, this.addresses()[pod]!);
  }

  /** `podManagementPolicy: Parallel` */
  async startAll(program: string): Promise<void> {
    for (const pod of this.pods) pod.place = this.placesUsed++;
    this.publish();
    for (const pod of this.pods) this.start(pod, program);
    await Promise.all(this.pods.map((pod) => this.ready(pod)));
  }

  /** A rolling update: the last pod first, and the next one when it is ready. It ends after `count` pods. */
  async update(program: string, count = this.pods.length): Promise<void> {
    for (const pod of this.pods.toReversed().slice(0, count)) {
      await this.end(pod, 'SIGTERM');
      pod.place = this.placesUsed++;
      this.publish();
      this.start(pod, program);
      await this.ready(pod);
    }
  }

  async scaleToZero(): Promise<void> {
    await Promise.all(this.pods.map((pod) => this.end(pod, 'SIGTERM')));
  }

  renameInVolumes(from: string, to: string): void {
    for (const { folder } of this.pods) renameSync(join(folder, 'data', from), join(folder, 'data', to));
  }

  async crash(): Promise<void> {
    await Promise.all(this.pods.map((pod) => this.end(pod, 'SIGKILL')));
  }

  async dispose(): Promise<void> {
    await this.crash();
    rmSync(this.folder, { recursive: true, force: true });
  }

  /** The headless service has the addresses of all pods. */
  private publish(): void {
    const lines = ['127.0.0.1 localhost', ...this.addresses().map((address) => `${address} ${SERVICE}`)];
    writeFileSync(this.hosts, `${lines.join('\n')}\n`);
  }

  private start(pod: Pod, program: string): void {
    const inFolder = (text: string): string => text.replaceAll('/consul/', `${pod.folder}/`);
    const configMaps = { config: '-server-config', 'tmp/extra-config': '-server-tmp-extra-config' };
    for (const [volume, name] of Object.entries(configMaps))
      for (const [file, text] of Object.entries(this.release.filesOf(name)))
        writeFileSync(join(pod.folder, volume, file), inFolder(text));
    const address = this.links.place(pod.place).advertise;
    const env = {
      ADVERTISE_IP: address,
      POD_IP: address,
      HOST_IP: address,
      HOSTNAME: pod.name,
      CHECKPOINT_DISABLE: '1',
    };
    const [shell, flags, script] = this.release.container.command;
    const own = `mount --bind ${this.hosts} /etc/hosts && hostname ${pod.name} && exec "$@"`;
    const command = inFolder(script!.replace(ENTRYPOINT, program));
    const argv = [...this.within(pod), 'unshare', '--mount', '--uts', 'sh', '-ec', own, 'sh', shell!, flags!, command];
    const child = spawn(argv[0]!, argv.slice(1), { env: { PATH: process.env['PATH'], ...env } });
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => (pod.output = (pod.output + text).slice(-65_536)));
    pod.process = child;
  }

  private async ready(pod: Pod): Promise<void> {
    const [command, ...args] = [...this.within(pod), ...this.release.container.readinessProbe.exec.command];
    const probe = async (): Promise<boolean> => {
      const [code] = await once(spawn(command!, args, { stdio: 'ignore' }), 'exit');
      return code === 0;
    };
    await eventually(`${pod.name} is ready`, probe, { pauseMs: PROBE_MS, details: () => pod.output.slice(-4_000) });
  }

  private within({ place }: Pod): readonly string[] {
    return this.links.place(place).prefix;
  }

  private async end({ process: child }: Pod, signal: NodeJS.Signals): Promise<void> {
    if (!child || child.exitCode !== null || child.signalCode !== null) return;
    const ended = new Promise((resolve) => child.once('exit', resolve));
    child.kill(signal);
    await ended;
  }
}
