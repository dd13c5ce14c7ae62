/** What the manual tells people to type exists: every command with its flags. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { flagsOf } from '../src/commands/command';
import { commands, manualOf, type Group } from '../src/commands/tree';

const root = join(__dirname, '../../..');
const manual = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' }).filter((name) =>
  name.endsWith('.md'),
);
const pages = ['README.md', ...manual.map((name) => `docs/${name}`)];
const BLOCK = /^ *```(\w*)\n(.*?)^ *```$/gms;

/** Commands as people type them: `tribune kv get -raw app/color`. */
function typedIn(text: string): string[] {
  const scripts = [...text.matchAll(BLOCK)]
    .filter(([, language]) => /^(sh)?$/.test(language!))
    .map(([, , code]) => code!);
  const inText = [...text.replaceAll(BLOCK, '').matchAll(/`(tribune [^`<]+)`/g)].map(([, code]) => code!);
  const inScripts = scripts.flatMap((code) =>
    [...code.matchAll(/(?:^|&& |; |\$\(|\$ |do )(tribune [^)|;&#]*)/gm)].map(([, command]) => command!),
  );
  return [...inText, ...inScripts].map((command) => command.split(/ {2,}|\n/, 1)[0]!.trim());
}

/** The word that is unknown. */
function problemIn(command: string): string | undefined {
  const words = command.split(/\s+/).slice(1);
  let node: Group['commands'][string] | Pick<Group, 'kind' | 'commands'> = { kind: 'group', commands };
  while (node.kind === 'group') {
    const word = words.shift();
    if (word === undefined || !Object.hasOwn(node.commands, word)) return word;
    node = node.commands[word]!;
  }
  const known = flagsOf(manualOf(node));
  const flags = words.flatMap((word) => /^--?([a-z][a-z0-9-]*)/.exec(word)?.slice(1) ?? []);
  return flags.find((flag) => !Object.hasOwn(known, flag));
}

test('every command that the manual shows exists, with its flags', () => {
  const typed = pages.flatMap((page) => typedIn(readFileSync(join(root, page), 'utf8')));
  expect(typed.length).toBeGreaterThan(100);
  expect(
    typed.filter(
      (command) => !/^tribune (help|-autocomplete-install)$/.test(command) && problemIn(command) !== undefined,
    ),
  ).toEqual([]);
});
