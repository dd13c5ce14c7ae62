import { execFile, execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Stand-ins for `apt`, `dnf`, `scp` and `systemctl`, which come first in a machine's `PATH`. */
const TOOLS = join(__dirname, '../test/guides/tools');
const PATH = '/mnt/tools:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** Mounts a root whose changes stay in memory, and becomes the first process of the machine, which reaps the others. */
const BOOT = `name=$1 shared=$2 release=$3 tools=$4 own=$2/roots/$1
mkdir -p "$own" "$shared/homes/$name"
mount -t tmpfs tmpfs "$own" && cd "$own" && mkdir upper work root
mount -t overlay overlay -o lowerdir=/,upperdir=upper,workdir=work root && cd root
for path in tmp run mnt; do mount -t tmpfs tmpfs $path; done
mkdir mnt/homes mnt/release mnt/tools
mount --bind "$shared/homes" mnt/homes && mount --bind "$shared/homes/$name" root
mount --bind -o ro "$release" mnt/release && mount --bind -o ro "$tools" mnt/tools
mount --rbind /dev dev && mount -t proc proc proc
hostname "$name"
exec chroot . bash -c 'ln -s /mnt/release/* /root/; echo booted; sleep infinity & wait'`;

/** Keeps exported variables from one script to the next, as a reader's terminal does. */
const SESSION = `cd; touch .exports; . ./.exports; trap 'export -p > ~/.exports' EXIT; exec 2>&1`;

async function hold(namespaces: readonly string[], script: string, ...words: string[]): Promise<ChildProcess> {
  const argv = [...namespaces, '--fork', '--kill-child', 'sh', '-ec', script, 'sh', ...words];
  const holder = spawn('unshare', argv, { stdio: ['ignore', 'pipe', 'inherit'] });
  const failed = once(holder, 'exit').then(([code]) => Promise.reject(new Error(`unshare exited with ${code}`)));
  await Promise.race([once(holder.stdout, 'data'), failed]);
  return holder;
}

const firstProcessOf = ({ pid }: ChildProcess): string =>
  readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim();

export class TemporaryMachine {
  constructor(
    readonly name: string,
    private readonly pid: string,
  ) {}

  /** Runs a script as root, and stops at the first command that fails. Returns its output. */
  run(script: string): Promise<string> {
    const argv = ['--target', this.pid, '--mount', '--net', '--pid', '--uts', '--root', '--wd'];
    const shell = ['bash', '-e', '-o', 'pipefail', '-c', `${SESSION}\n${script}`];
    return new Promise((resolve, reject) =>
      execFile('nsenter', [...argv, ...shell], { env: { PATH, HOME: '/root' } }, (error, output, problems) =>
        error ? reject(new Error(`On ${this.name}:\n${script}\n${output}${problems}`)) : resolve(output),
      ),
    );
  }
}

/**
 * Machines that have this system's programs, but their own processes, host names and disposable roots. They reach only each other, and
 * have the files of a release in root's home directory. Needs root.
 */
export class TemporaryMachines {
  private readonly directory = mkdtempSync(join(tmpdir(), 'tribune-machines-'));
  private readonly holders: ChildProcess[] = [];
  private network: string | undefined;

  constructor(private readonly release: string) {
    mkdirSync(join(this.directory, 'homes'));
  }

  async add(name: string, address: string): Promise<TemporaryMachine> {
    this.network ??= await this.start(['--net'], 'ip link add lan up type bridge; echo ready; exec sleep infinity');
    const pid = await this.start(
      ['--mount', '--net', '--pid', '--uts'],
      BOOT,
      name,
      this.directory,
      this.release,
      TOOLS,
    );
    const link = `ip link add ${name} up master lan type veth peer name eth0 netns ${pid}`;
    execFileSync('nsenter', ['--target', this.network, '--net', 'sh', '-c', link]);
    const machine = new TemporaryMachine(name, pid);
    await machine.run(`ip link set lo up; ip address add ${address}/24 dev eth0; ip link set eth0 up`);
    return machine;
  }

  async dispose(): Promise<void> {
    const running = this.holders.filter(({ exitCode }) => exitCode === null);
    for (const holder of running) holder.kill('SIGKILL');
    await Promise.all(running.map((holder) => once(holder, 'close')));
    rmSync(this.directory, { recursive: true });
  }

  private async start(namespaces: readonly string[], script: string, ...words: string[]): Promise<string> {
    const holder = await hold(namespaces, script, ...words);
    this.holders.push(holder);
    return firstProcessOf(holder);
  }
}
