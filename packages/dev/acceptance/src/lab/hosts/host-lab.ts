import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { debianRoot } from '../downloads';
import { Sandbox } from '../sandbox';
import { Host } from './host';

/** A host has what the guides use, and tools that cause faults. It has no Node. */
const PACKAGES = `systemd systemd-sysv dbus adduser procps iproute2 iputils-ping openssh-server ca-certificates curl jq
  bind9-dnsutils python3 rpm dnf prometheus nftables strace libatomic1 libfaketime`.split(/\s+/);

const PREPARE = `ip link add lan up type bridge
echo '127.0.0.1 localhost' > names
mkdir base; mount --bind -o ro "$1" base; mount --bind . base/mnt
chroot base ssh-keygen -q -t ed25519 -N '' -f /mnt/ssh-key`;

/** The hosts of a lab share one network, and reach each other by name and with SSH as root. They reach nothing else. */
export class HostLab {
  private readonly hosts: Host[] = [];

  private constructor(private readonly sandbox: Sandbox) {}

  /** `shared` maps names below `/mnt` to the directories of this machine that the hosts can read there. */
  static async start(shared: Readonly<Record<string, string>>): Promise<HostLab> {
    const root = await debianRoot(PACKAGES);
    const sandbox = await Sandbox.start();
    await sandbox.run(PREPARE, root);
    for (const [name, source] of Object.entries({ ...shared, lab: join(__dirname, 'programs') }))
      await sandbox.run('mkdir -p "shared/$1"; mount --bind -o ro "$2" "shared/$1"', name, source);
    return new HostLab(sandbox);
  }

  async add(name: string, address: string): Promise<Host> {
    appendFileSync(join(this.sandbox.directory, 'names'), `${address} ${name}\n`);
    const host = await Host.create(name, address, this.sandbox);
    this.hosts.push(host);
    return host;
  }

  /** If `TRIBUNE_LOGS` names a directory, the journals of the hosts are saved there first. */
  async dispose(): Promise<void> {
    const directory = process.env.TRIBUNE_LOGS;
    if (directory) {
      mkdirSync(directory, { recursive: true });
      for (const host of this.hosts) {
        const journal = await host.run('journalctl --output=short-precise').catch(String);
        writeFileSync(join(directory, `${host.name}.log`), journal, { flag: 'a' });
      }
    }
    await this.sandbox.dispose();
  }
}
