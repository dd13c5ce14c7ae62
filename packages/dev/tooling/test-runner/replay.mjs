// The commands that run failed tests again. Seeds are fixed or part of a test's name, so a command repeats its random choices, too.
import { relative } from 'node:path';
import { root } from '../bin/installation.mjs';
import { isGroup } from '../test-groups.mjs';

/** @typedef {{ status: string, ancestorTitles: string[], title: string }} TestResult */

const COMMANDS_MAX = 10;

const quoted = (word) => `'${word.replaceAll("'", "'\\''")}'`;
const asPattern = (name) => name.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/**
 * @param {string} directory of the package
 * @param {readonly { name: string, assertionResults: readonly TestResult[] }[]} results `testResults` of Jest's report
 * @returns {string[]}
 */
export function replayCommands(directory, results) {
  const commands = results.flatMap(({ name: path, assertionResults }) =>
    assertionResults
      .filter(({ status }) => status === 'failed')
      .map(({ ancestorTitles, title }) => {
        const [file, ...titles] = [...(isGroup(path) ? [] : [relative(directory, path)]), ...ancestorTitles, title];
        return `(cd ${relative(root, directory)} && npx jest ${file} -t ${quoted(asPattern(titles.join(' ')))})`;
      }),
  );
  return commands.slice(0, COMMANDS_MAX);
}
