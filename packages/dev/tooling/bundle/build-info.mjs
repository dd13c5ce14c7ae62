import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = join(dirname(fileURLToPath(import.meta.url)), '../../../..');

/**
 * Version, commit and date of a build: packages, images and the programs themselves take them from here. The date is that
 * of the commit, so that the same source always gives the same build. Where there is no Git repository, for example in a
 * container build, TRIBUNE_REVISION and SOURCE_DATE_EPOCH give both.
 */
export function buildInfo() {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const [commit = '', seconds = '1'] = git('log', '-1', '--abbrev=8', '--format=%h %ct')?.split(' ') ?? [];
  const changes = commit !== '' && git('status', '--porcelain') !== '' ? '+CHANGES' : '';
  const epoch = Number(process.env.SOURCE_DATE_EPOCH || seconds);
  if (!Number.isSafeInteger(epoch) || epoch < 0)
    throw new Error(`SOURCE_DATE_EPOCH must be a number of seconds, not ${process.env.SOURCE_DATE_EPOCH}`);
  const revision = process.env.TRIBUNE_REVISION || `${commit}${changes}`;
  const isRelease = changes === '' && git('tag', '--points-at', 'HEAD', '--list', `v${version}`) === `v${version}`;
  return {
    version,
    // Only the build of a release's tag has the plain version. Others add their commit, as build metadata of Semantic Versioning.
    fullVersion: isRelease ? version : `${version}+${revision.replace(/[^\dA-Za-z]+/g, '.') || 'unknown'}`,
    revision,
    epoch,
    date: new Date(epoch * 1000).toISOString().replace('.000Z', 'Z'),
  };
}

/** What Git prints; undefined where this folder is not the top of a repository. */
function git(...args) {
  const options = { cwd: root, encoding: 'utf8', env: { ...process.env, GIT_CEILING_DIRECTORIES: dirname(root) } };
  const { status, stdout } = spawnSync('git', args, options);
  return status === 0 ? stdout.trim() : undefined;
}
