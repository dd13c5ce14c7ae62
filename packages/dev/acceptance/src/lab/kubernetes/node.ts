import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../client-program';
import { Sandbox } from '../sandbox';

const SCRIPT = join(__dirname, 'node.sh');
const VOLUMES = 6;

/** This is what the nodes of one cluster share. */
export interface Site {
  /** The sandbox of the control plane, which also routes between the nodes. */
  readonly network: Sandbox;
  /** It tells the addresses of two clusters in one network apart. */
  readonly number: number;
  readonly directory: string;
  /** Each script begins with these lines. */
  readonly prelude: string;
}

const pidOf = ({ directory }: Sandbox): string => readFileSync(join(directory, 'pid'), 'utf8').trim();

/** A node is a sandbox with containerd, a kubelet and kube-proxy. Its disk outlasts a loss of power. */
export class KubernetesNode {
  readonly name: string;
  readonly address: string;
  private readonly disk: string;
  private readonly pods: string;
  private sandbox: Sandbox | undefined;
  private boots = 0;

  constructor(
    private readonly site: Site,
    private readonly number: number,
  ) {
    this.name = `node${number}`;
    this.address = `10.200.${site.number}.${10 + number}`;
    this.pods = `10.${100 + site.number}.${number}.0/24`;
    this.disk = join(site.directory, this.name);
  }

  /** Copies a disk with images, and returns the manifests of its persistent volumes. */
  async prepare(template: string): Promise<readonly object[]> {
    await this.site.network.run(
      `bash "$@"; ip route add ${this.pods} via ${this.address}`,
      SCRIPT,
      'copy',
      this.disk,
      template,
    );
    return Array.from({ length: VOLUMES }, (_, index) => this.volume(`${this.name}-${index}`));
  }

  async boot(): Promise<void> {
    const { network, prelude, number } = this.site;
    const sandbox = (this.sandbox = await Sandbox.start());
    const link = `node${number}-${this.number}-${this.boots++}`;
    const peer = ['peer', 'eth0', 'address', `02:00:00:00:0${number}:0${this.number}`, 'netns', pidOf(sandbox)];
    await run('ip', ['link', 'add', link, 'netns', pidOf(network), 'type', 'veth', ...peer]);
    await network.run(`${prelude}\nip link set ${link} master $BRIDGE up`);
    await sandbox.run(`${prelude}\nbash "$@"`, SCRIPT, 'boot', this.disk, this.name, this.address, this.pods);
  }

  /** Runs a script as the node's root. */
  run(script: string): Promise<string> {
    return this.sandbox!.run(script);
  }

  async losePower(): Promise<void> {
    await this.sandbox?.dispose();
    this.sandbox = undefined;
  }

  private volume(name: string): object {
    mkdirSync(join(this.disk, 'lib/volumes', name), { recursive: true });
    const here = { key: 'kubernetes.io/hostname', operator: 'In', values: [this.name] };
    const spec = {
      storageClassName: 'local',
      capacity: { storage: '10Gi' },
      accessModes: ['ReadWriteOnce'],
      local: { path: `/var/lib/volumes/${name}` },
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [here] }] } },
    };
    return { metadata: { name }, spec };
  }
}
