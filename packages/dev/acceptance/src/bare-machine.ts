import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';

/** The machine has no entry for this user. */
const USER = '54321:54321';

/** The arguments are the root, the writable directory, the path of Node, which is dropped, and the command. */
const ENTER = `root=$1 own=$2; shift 3
mkdir -p "$root$own" && chown -R ${USER} "$own" &&
mount --bind "$root" "$root" && mount -o remount,bind,ro "$root" &&
mount --bind "$own" "$root$own" && mount --bind /proc "$root/proc" && mount --bind /dev/null "$root/dev/null" &&
exec env -i PATH= "$(command -v chroot)" --userspec=${USER} "$root" "$@"`;

/** A read-only root with the executable, a link named `consul`, and the C and C++ libraries. It has no Node, shell or /tmp. Needs root. */
export class BareMachine {
  readonly root = mkdtempSync(join(tmpdir(), 'tribune-machine-'));

  constructor(executable: string) {
    chmodSync(this.root, 0o755);
    const linked = execFileSync('ldd', [executable], { encoding: 'utf8' }).match(/\/\S+/g)!;
    const libraries = dirname(linked.find((path) => path.endsWith('/libc.so.6'))!);
    // Native modules need librt, which Node does not. Without its cache, the loader looks only in the usual directories.
    for (const path of [...linked, join(libraries, 'librt.so.1')])
      cpSync(realpathSync(path), join(this.root, path.includes('/ld-linux') ? path : join(libraries, basename(path))));
    cpSync(executable, join(this.root, 'bin/tribune'));
    symlinkSync('tribune', join(this.root, 'bin/consul'));
    mkdirSync(join(this.root, 'proc'));
    this.write('/dev/null', '');
  }

  write(path: string, content: string | Buffer): void {
    mkdirSync(dirname(join(this.root, path)), { recursive: true });
    writeFileSync(join(this.root, path), content);
  }

  /** Processes on the machine read this limit as that of their cgroup, in both versions. The kernel does not enforce it. */
  stateMemoryLimit(bytes: number): void {
    const group = /^0::(.*)$/m.exec(readFileSync('/proc/self/cgroup', 'utf8'))?.[1] ?? '';
    const v1 = ['memory/memory.limit_in_bytes', 'memory/memory.soft_limit_in_bytes'];
    for (const file of [...v1, `${group}/memory.max`, `${group}/memory.high`])
      this.write(join('/sys/fs/cgroup', file), `${bytes}\n`);
  }

  /** Returns the prefix for a `Child` that runs on this machine, and may write only to `directory`. */
  prefix(directory: string): string[] {
    return ['unshare', '--mount', 'sh', '-c', ENTER, 'sh', this.root, directory];
  }

  dispose(): void {
    rmSync(this.root, { recursive: true });
  }
}
