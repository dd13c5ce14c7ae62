// Jest loads all modules again for each test file, which takes longer than most tests. So the files of a package are joined to groups:
// a group is a file in which each test file is a `describe` of its own.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { browserPath } from './suites/requirements.mjs';
import { needsBrowser } from './test-tiers.mjs';

/** What changes a whole file's modules, clock or limits has to stay alone. */
const NEEDS_OWN_FILE =
  /\bjest\.(mock|doMock|useFakeTimers|resetModules|isolateModules\w*|setTimeout)\b|@jest-environment/;

/** Returns the test files of a package, as paths from its directory. */
export const testsOf = (directory) =>
  ['src', 'test']
    .filter((part) => existsSync(join(directory, part)))
    .flatMap((part) =>
      readdirSync(join(directory, part), { recursive: true }).map((path) => join(part, path).replaceAll(sep, '/')),
    )
    .filter((path) => path.endsWith('.test.ts'))
    .sort();

/**
 * Writes a group of test files, and returns what Jest has to run: the group, and the files that cannot be in one.
 *
 * @param {string} directory of the package
 * @param {readonly string[]} files paths from that directory
 * @param {string} name of the group
 * @returns {string[]}
 */
export function groupTests(directory, files, name) {
  const groups = join(directory, 'dist/tests/groups');
  const group = join(groups, `${name}.test.ts`);
  const alone = files.filter((file) => NEEDS_OWN_FILE.test(readFileSync(join(directory, file), 'utf8')));
  const joined = files.filter((file) => !alone.includes(file));
  mkdirSync(groups, { recursive: true });
  rmSync(`${group}.json`, { force: true });
  writeFileSync(group, joined.map((file) => describeFile(file, relative(groups, join(directory, file)))).join(''));
  return [...(joined.length > 0 ? [group] : []), ...alone.map((file) => join(directory, file))];
}

/** In a group, each outermost `describe` is named after a test file. */
export const isGroup = (path) => /[\\/]dist[\\/]tests[\\/]groups[\\/]/.test(path);

/**
 * Returns the duration of each test file in milliseconds, by its path from the package's directory.
 *
 * @param {string} directory
 * @param {readonly { name: string, startTime: number, endTime: number }[]} results `testResults` of Jest's report
 * @returns {Record<string, number>}
 */
export function durationsOf(directory, results) {
  const ofResult = ({ name, startTime, endTime }) =>
    existsSync(`${name}.json`)
      ? JSON.parse(readFileSync(`${name}.json`, 'utf8'))
      : { [relative(directory, name)]: endTime - startTime };
  return Object.assign({}, ...results.map(ofResult));
}

const blockOf = (name) =>
  needsBrowser(name) && !browserPath('chromium')
    ? `describe.skip(${JSON.stringify(`${name} (needs Chromium)`)}`
    : `describe(${JSON.stringify(name)}`;

/** A file that cannot be loaded is one failed test, and hides none of the others. */
const describeFile = (name, path) => `${blockOf(name)}, () => {
  try {
    require(${JSON.stringify(path)});
  } catch (error) {
    test('can be loaded', () => { throw error; });
  }
});
`;
