// Packages that applications install from npm, such as @tribune/client. Each builds itself before it is packed.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from '../bin/setup.mjs';

export function libraryPackage(name, { version }) {
  const folder = mkdtempSync(join(tmpdir(), 'tribune-package-'));
  try {
    const argv = ['pack', '--silent', '--pack-destination', folder];
    execFileSync('npm', argv, { cwd: join(root, 'packages', name), stdio: ['ignore', 'ignore', 'inherit'] });
    return { name: `${name}-${version}.tgz`, content: readFileSync(join(folder, readdirSync(folder)[0])) };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
