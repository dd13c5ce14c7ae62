// Jest loads all modules again for each test file, which takes longer than most tests. So the files of a package are joined to groups:
// a group is a file in which each test file is a `describe` of its own.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';

/** What changes a whole file's modules, clock or limits has to stay alone. */
const NEEDS_OWN_FILE =
  /\bjest\.(mock|doMock|useFakeTimers|resetModules|isolateModules\w*|setTimeout)\b|@jest-environment/;

/** Returns the test files of a package, as paths from its directory. */
export const testsOf = (directory) =>
  ['src', 'test']
    .filter((part) => existsSync(join(directory, part)))
    .flatMap((part) => readdirSync(join(directory, part), { recursive: true }).map((path) => join(part, path)))
    .filter((path) => path.endsWith('.test.ts'))
    .sort();

/**
 * Writes groups of at most `size` of these test files of a package (paths from its folder), and returns all files that Jest has
 * to run.
 */
export function groupTests(folder, files, size) {
  const groups = join(folder, 'dist/tests/groups');
  rmSync(groups, { recursive: true, force: true });
  mkdirSync(groups, { recursive: true });
  const alone = files.filter((file) => NEEDS_OWN_FILE.test(readFileSync(join(folder, file), 'utf8')));
  const joined = files.filter((file) => !alone.includes(file));
  const count = Math.ceil(joined.length / size);
  const written = Array.from({ length: count }, (_, group) => {
    // Neighbours are alike: they go to different groups, so that these take about the same time.
    const members = joined.filter((_file, index) => index % count === group);
    const path = join(groups, `${group + 1}.test.ts`);
    writeFileSync(path, members.map((file) => describeFile(file, relative(groups, join(folder, file)))).join(''));
    return path;
  });
  return [...written, ...alone.map((file) => join(folder, file))];
}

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

/** A file that cannot be loaded is one failed test, and hides none of the others. */
const describeFile = (name, path) => `describe(${JSON.stringify(name)}, () => {
  try {
    require(${JSON.stringify(path)});
  } catch (error) {
    test('can be loaded', () => { throw error; });
  }
});
`;
