import { cpSync, globSync, mkdirSync, rmSync, symlinkSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { ROOT } from '@tribune/testkit';
import { run } from '../client-program';
import type { Wine } from './wine';

/** The bundler names these dependencies by their place in pnpm's usual layout. */
const NAMED = [
  ['lib/platform', 'koffi'],
  ['lib/platform', '@koromix'],
  ['lib/protocol', '@grpc/reflection'],
] as const;

/**
 * Clones the last commit with `core.autocrlf`, and installs its dependencies for Windows. Wine can neither create nor read the
 * junctions that pnpm uses, so pnpm runs on Linux, and puts all packages into one directory.
 */
export async function checkOut(wine: Wine, directory: string): Promise<void> {
  const cwd = wine.path(directory);
  await run('git', ['clone', '--quiet', '--config', 'core.autocrlf=true', ROOT, cwd]);
  const options = ['--frozen-lockfile', '--ignore-scripts', '--node-linker=hoisted', '--os=win32', '--cpu=x64'];
  await run(join(ROOT, 'node_modules/.bin/pnpm'), ['install', ...options], { cwd });
  const link = (target: string, path: string): void => {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    symlinkSync(target, join(cwd, path));
  };
  for (const name of globSync('{*,lib/*,dev/*}/package.json', { cwd: join(cwd, 'packages') }).map(dirname)) {
    rmSync(join(cwd, 'packages', name, 'node_modules/@tribune'), { recursive: true, force: true });
    link(`../../packages/${name}`, `node_modules/@tribune/${basename(name)}`);
  }
  for (const [owner, name] of NAMED)
    cpSync(join(cwd, 'node_modules', name), join(cwd, 'packages', owner, 'node_modules', name), { recursive: true });
  rmSync(join(cwd, 'node_modules/.bin'), { recursive: true });
  wine.write(`${directory}\\node_modules\\.bin\\pnpm.cmd`, '@node "%~dp0..\\pnpm\\bin\\pnpm.cjs" %*\r\n');
}
