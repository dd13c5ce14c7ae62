// The labs install nothing into the system. What they download stays in the checkout between runs.
import { createHash } from 'node:crypto';
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { installed, run } from '../client-program';

const digestOf = (names: readonly string[]): string =>
  createHash('sha256').update(names.join()).digest('hex').slice(0, 12);

/** Returns a directory with the files of these Debian packages, without their dependencies. */
export function unpackedPackages(names: readonly string[]): Promise<string> {
  return installed(`debian-files-${digestOf(names)}`, async (cwd) => {
    await run('apt-get', ['download', ...names], { cwd });
    for (const file of readdirSync(cwd)) {
      await run('dpkg-deb', ['--extract', file, '.'], { cwd });
      rmSync(join(cwd, file));
    }
  });
}

/** Returns the root directory of a minimal Debian with these packages. Callers must not change it. */
export function debianRoot(names: readonly string[], release = 'bookworm'): Promise<string> {
  return installed(`debian-${release}-${digestOf(names)}`, async (root) => {
    const tools = await unpackedPackages(['debootstrap']);
    const debootstrap = [join(tools, 'usr/sbin/debootstrap'), '--variant=minbase', `--include=${names.join()}`];
    await run('unshare', ['--mount', '--pid', '--kill-child', '--mount-proc', ...debootstrap, release, root], {
      environment: { DEBOOTSTRAP_DIR: join(tools, 'usr/share/debootstrap') },
    });
    await run('chroot', [root, 'apt-get', 'clean']);
  });
}
