// The artefacts of a release are built in a fresh clone of its tag, so that nothing of the working directory gets into them.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from '../bin/installation.mjs';
import { engine } from '../containers/engine.mjs';
import { sectionOf } from './changelog.mjs';
import { check } from './release-error.mjs';
import { tryImages } from './trial.mjs';

/** Writes all packages and the release notes to `release/v<version>`, once they have passed the checklist. The images stay in the container engine. */
export async function makeArtefacts(version, { skipsImages }) {
  const tag = `v${version}`;
  const clone = mkdtempSync(join(tmpdir(), 'tribune-release-'));
  const run = (command, ...argv) => {
    const { status } = spawnSync(command, argv, { cwd: clone, stdio: ['ignore', 2, 2] });
    check(status === 0, `\`${command} ${argv.join(' ')}\` failed. To try again: npm run release -- ${tag}`);
  };
  try {
    run('git', '-c', 'advice.detachedHead=false', 'clone', '--quiet', '--branch', tag, root, '.');
    const notes = sectionOf(readFileSync(join(clone, 'CHANGELOG.md'), 'utf8'), version);
    run('npm', 'run', 'package');
    run('env', 'TRIBUNE_PACKAGES=dist/packages', 'npm', 'run', 'test:hosts', '--', 'checklist', 'upgrade');
    if (!skipsImages) {
      run('npm', 'run', 'images');
      await tryImages(engine(), version);
      run('npm', 'run', 'test:kubernetes', '--', 'checklist', 'upgrade');
    }
    const target = join(root, 'release', tag);
    rmSync(target, { recursive: true, force: true });
    cpSync(join(clone, 'dist/packages'), target, { recursive: true });
    writeFileSync(join(target, 'RELEASE-NOTES.md'), `${notes}\n`);
  } finally {
    rmSync(clone, { recursive: true });
  }
}
