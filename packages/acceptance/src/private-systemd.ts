import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { eventually } from '@tribune/testkit';

/** The arguments are the root, and each directory that it shares as `SOURCE:TARGET`. The machine's units and generators stay hidden. */
const BOOT = `set -e; root=$1; shift
mount --bind "$root" "$root"; cd "$root"
mkdir -p proc sys dev run tmp var/tmp var/log old
for shared in /usr:/usr "$@"; do mkdir -p ".\${shared##*:}"; mount -o bind,ro "\${shared%:*}" ".\${shared##*:}"; done
for link in bin sbin lib lib64; do ln -s "usr/$link" "$link"; done
for hidden in lib/systemd/system lib/systemd/system-generators; do mount -t tmpfs none "usr/$hidden"; done
mount --bind programs usr/local/bin
mount -t proc none proc; mount -o bind,ro proc/sys proc/sys
mount -t tmpfs none sys; mkdir -p sys/fs/cgroup; mount -t cgroup2 none sys/fs/cgroup
mount -t tmpfs none dev
for device in null zero random urandom; do touch "dev/$device"; mount --bind "/dev/$device" "dev/$device"; done
pivot_root . old; umount -l old
exec env -i container=test setpriv --bounding-set=-sys_module,-sys_time,-sys_boot,-net_admin,-sys_rawio,-syslog /lib/systemd/systemd`;

const NAMESPACES = ['--mount', '--pid', '--uts', '--ipc', '--cgroup'];
const TARGETS = ['default', 'sysinit', 'basic', 'sockets'];

/** A real systemd with namespaces, a root and a cgroup of its own. It shares only the network with the test. Needs root. */
export class PrivateSystemd {
  private readonly root = mkdtempSync(join(tmpdir(), 'tribune-systemd-'));
  private readonly cgroup = mkdtempSync(join(cgroupRoot(), 'tribune-test-'));
  private launcher: ChildProcess | undefined;
  private pid = '';

  constructor() {
    this.write('/etc/passwd', 'root:x:0:0::/:/bin/sh\ntribune:x:54321:54321::/:/bin/sh\n');
    this.write('/etc/group', 'root:x:0:\ntribune:x:54321:\n');
    this.write('/etc/os-release', 'ID=test\n');
    for (const name of TARGETS) this.write(`/etc/systemd/system/${name}.target`, '[Unit]\n');
  }

  /** The directory `/programs` is also `/usr/local/bin`. */
  write(path: string, content: string): void {
    mkdirSync(dirname(join(this.root, path)), { recursive: true });
    writeFileSync(join(this.root, path), content, { mode: path.startsWith('/programs/') ? 0o755 : 0o644 });
  }

  /** Returns where this machine has one of its files. */
  pathOf(path: string): string {
    return join(this.root, path);
  }

  read(path: string): string {
    return readFileSync(join(this.root, path), 'utf8');
  }

  /** `directories` maps paths in its root to the directories of this machine that it can read there. */
  async boot(directories: Readonly<Record<string, string>>): Promise<void> {
    const shared = Object.entries(directories).map(([target, source]) => `${source}:${target}`);
    const enter = `chmod 755 ${this.root} && echo $$ > ${this.cgroup}/cgroup.procs && exec "$@"`;
    const command = ['unshare', ...NAMESPACES, '--kill-child', 'sh', '-c', BOOT, 'sh', this.root, ...shared];
    const { pid } = (this.launcher = spawn('sh', ['-c', enter, 'sh', ...command], { stdio: 'inherit' }));
    // Commands must not enter the namespaces before those have their own root.
    await eventually('systemd', async () => {
      this.pid = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim();
      return this.pid !== '' && readFileSync(`/proc/${this.pid}/comm`, 'utf8') === 'systemd\n';
    });
    await eventually('its socket', async () => existsSync(`/proc/${this.pid}/root/run/systemd/private`));
  }

  async systemctl(...args: string[]): Promise<string> {
    const enter = [`--target=${this.pid}`, ...NAMESPACES, '--root'];
    return (await promisify(execFile)('nsenter', [...enter, 'systemctl', ...args])).stdout.trim();
  }

  async dispose(): Promise<void> {
    if (this.launcher?.kill('SIGKILL')) await once(this.launcher, 'exit');
    const events = join(this.cgroup, 'cgroup.events');
    await eventually('the end of its processes', async () => readFileSync(events, 'utf8').includes('populated 0'));
    removeCgroup(this.cgroup);
    rmSync(this.root, { recursive: true });
  }
}

const cgroupRoot = (): string => /^\S+ (\S+) cgroup2 /m.exec(readFileSync('/proc/mounts', 'utf8'))![1]!;

function removeCgroup(path: string): void {
  for (const entry of readdirSync(path, { withFileTypes: true }))
    if (entry.isDirectory()) removeCgroup(join(path, entry.name));
  rmdirSync(path);
}
