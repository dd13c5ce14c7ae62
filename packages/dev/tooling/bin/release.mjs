#!/usr/bin/env node
// `npm run release -- 1.2.3`: tests, sets the version everywhere, dates the section "Unreleased" of the changelog, commits, tags, and makes
// the artefacts of the tag. `npm run release -- v1.2.3` only makes those of an existing tag. Nothing is pushed or published.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeArtefacts } from '../release/artefacts.mjs';
import { datedChangelog } from '../release/changelog.mjs';
import { check, ReleaseError } from '../release/release-error.mjs';
import { demand } from '../suites/suites.mjs';
import { install, packageNames, root } from './installation.mjs';

const USAGE = `Usage: npm run release -- X.Y.Z [--dry-run] [--skip-tests] [--skip-images]   tags a version and makes its artefacts
       npm run release -- vX.Y.Z [--dry-run] [--skip-images]                 makes the artefacts of an existing tag

  --dry-run      only says what would change
  --skip-tests   for a commit that has passed .ci/run and the release profile of test:long
  --skip-images  for a machine without Docker or Podman`;
const FLAGS = ['--dry-run', '--skip-tests', '--skip-images'];

const git = (...argv) => execFileSync('git', argv, { cwd: root, encoding: 'utf8' }).trim();
const read = (path) => readFileSync(join(root, path), 'utf8');

function options(argv) {
  const [version, ...others] = argv.filter((one) => !one.startsWith('--'));
  const flags = argv.filter((one) => one.startsWith('--'));
  const isKnown = flags.every((flag) => FLAGS.includes(flag));
  check(version !== undefined && others.length === 0 && isKnown, USAGE);
  const [isDryRun, skipsTests, skipsImages] = FLAGS.map((flag) => flags.includes(flag));
  return { version, isDryRun, skipsTests, skipsImages };
}

/** New contents of all files that state the version, by path. */
async function changedFiles(version) {
  // It needs a dependency, which is installed only now.
  const { versionedManifest } = await import('../release/manifest.mjs');
  const manifests = ['package.json', ...packageNames().map((name) => `packages/${name}/package.json`)].filter((path) =>
    existsSync(join(root, path)),
  );
  const withImage = git('grep', '--files-with-matches', 'tribune/agent:[0-9]', '--', 'deploy/*.yaml').split('\n');
  const edits = [
    ['deploy/kubernetes/chart/Chart.yaml', /(?<=^(version|appVersion): ).*/gm],
    ...withImage.map((path) => [path, /(?<=tribune\/agent:).*/g]),
    ...['secure', 'manual'].map((mode) => [
      `deploy/kubernetes/${mode}/overlays/production/kustomization.yaml`,
      /(?<=newTag: ).*/,
    ]),
  ];
  return [
    ...manifests.map((path) => [path, versionedManifest(read(path), version)]),
    ...edits.map(([path, text]) => [path, read(path).replace(text, version)]),
    ['CHANGELOG.md', datedChangelog(read('CHANGELOG.md'), JSON.parse(read('package.json')).version, version)],
  ];
}

async function checkVersion(version) {
  const { default: semver } = await import('semver');
  const { version: current } = JSON.parse(read('package.json'));
  check(semver.valid(version) === version, `${version} is not a version such as 1.2.3 or 1.2.3-rc.1.`);
  check(semver.gt(version, current), `${version} does not come after ${current}.`);
  check(git('tag', '--list', `v${version}`) === '', `The tag v${version} exists.`);
}

/** The profile keeps its results, so only the samples run that have not passed yet. */
function test() {
  for (const [program, ...args] of [['.ci/run'], ['npm', 'run', 'test:long', '--', '--profile', 'release']]) {
    const { status } = spawnSync(program, args, { cwd: root, stdio: 'inherit' });
    check(status === 0, 'The tests do not pass. Nothing was changed.');
  }
}

async function fromTag(tag, { isDryRun, skipsImages }) {
  check(git('tag', '--list', tag) === tag, `There is no tag ${tag}.`);
  const { version } = JSON.parse(git('show', `${tag}:package.json`));
  check(tag === `v${version}`, `The tag ${tag} is of a commit with the version ${version}.`);
  if (isDryRun) return `Would make the artefacts of ${tag} in release/${tag}.`;
  await makeArtefacts(version, { skipsImages });
  return `The artefacts of ${tag} are in release/${tag}. Nothing was published; git push --follow-tags pushes the tag.`;
}

async function release({ version, isDryRun, skipsTests, skipsImages }) {
  if (!isDryRun) demand('hosts');
  if (version.startsWith('v')) return fromTag(version, { isDryRun, skipsImages });
  install('all');
  await checkVersion(version);
  check(git('status', '--porcelain') === '', 'There are changes that are not committed. Commit or discard them first.');
  const files = await changedFiles(version);
  if (isDryRun) {
    const paths = files.map(([path]) => `  ${path}\n`).join('');
    return `Would${skipsTests ? '' : ' run the tests,'} change these files, commit them, tag the commit v${version}, and make its artefacts:\n${paths}`;
  }
  if (!skipsTests) test();
  for (const [path, content] of files) writeFileSync(join(root, path), content);
  git('commit', '--all', '--quiet', '--message', `release: ${version}`);
  git('tag', '--annotate', `v${version}`, '--message', `Tribune ${version}`);
  console.error(`Committed and tagged v${version}.`);
  return fromTag(`v${version}`, { skipsImages });
}

try {
  console.log(await release(options(process.argv.slice(2))));
} catch (error) {
  if (!(error instanceof ReleaseError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}
