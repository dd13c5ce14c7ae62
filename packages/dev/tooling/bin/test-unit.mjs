#!/usr/bin/env node
// `npm run test:unit` runs the unit tests of all packages from the sources, without compiling or bundling.
// Words select files by their path: `npm run test:unit -- acl kv`.
import { spawnSync } from 'node:child_process';
import { basename, join } from 'node:path';
import { groupTests, testsOf } from '../test-groups.mjs';
import { isUnitTest } from '../test-tiers.mjs';
import { install, packageNames, root } from './installation.mjs';
import { runTasks } from './turbo.mjs';

const words = process.argv.slice(2);
const isWanted = (name, file) =>
  isUnitTest(`${basename(name)}/${file}`) &&
  (words.length === 0 || words.some((word) => `${name}/${file}`.includes(word)));

const packages = packageNames()
  .map((name) => {
    const directory = join(root, 'packages', name);
    return { name, directory, files: testsOf(directory).filter((file) => isWanted(name, file)) };
  })
  .filter(({ files }) => files.length > 0);
const paths = packages.flatMap(({ name, files }) => files.map((file) => `${name}/${file}`));
const unmatched = words.filter((word) => !paths.some((path) => path.includes(word)));
if (unmatched.length > 0) {
  console.error(`No unit test has ${unmatched.join(' or ')} in its path.`);
  process.exit(1);
}

install('all');
// One source file of the client library is generated from proto/.
if (runTasks(['messages'], ['--filter=@tribune/client']) !== 0) process.exit(1);
const projects = packages.map(({ directory }) => directory);
const groups = packages.flatMap(({ directory, files }) => groupTests(directory, files, 'unit'));
const options = ['--maxWorkers=100%', '--testMatch', '**/*.test.ts', '--runTestsByPath', ...groups];
const jest = [join(root, 'node_modules/jest/bin/jest.js'), '--projects', ...projects, ...options];
process.exit(spawnSync(process.execPath, jest, { cwd: root, stdio: 'inherit' }).status ?? 1);
