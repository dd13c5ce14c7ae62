import { flagsOf } from '../commands/command';
import { findCommand } from '../commands/find-command';
import { commands, manualOf, type Leaf } from '../commands/tree';
import type { Terminal } from '../terminal/terminal';

const HELP = '-help';
const ROOT_FLAGS = ['-autocomplete-install', '-autocomplete-uninstall', HELP, '-version'];

/** Shells run the command with the line in `COMP_LINE`, and the cursor's position in bytes in `COMP_POINT`. */
export async function printCompletion(terminal: Terminal): Promise<number> {
  const line = Buffer.from(terminal.env['COMP_LINE']!);
  const point = Number.parseInt(terminal.env['COMP_POINT'] ?? '', 10);
  const typed = line.subarray(0, Number.isNaN(point) ? undefined : point).toString();
  const fixed = complete(typed);
  const found = fixed.length > 0 ? fixed : await namesFor(typed, terminal);
  terminal.write(found.map((one) => `${one}\n`).join(''));
  return 0;
}

async function namesFor(line: string, { env }: Terminal): Promise<readonly string[]> {
  const words = wordsOf(line);
  const last = words.pop() ?? '';
  const found = findCommand(words);
  if (found.kind !== 'leaf' || found.leaf.kind !== 'command') return [];
  const { completeName } = require('./names') as typeof import('./names');
  return completeName(manualOf(found.leaf), { before: found.rest, last }, env);
}

const wordsOf = (line: string): string[] => line.trimStart().split(/\s+/).slice(1);

/**
 * What can stand at the end of `line`, a command line up to the cursor. Where nothing is offered, for example after a flag
 * that needs a value, the shells offer file names.
 */
export function complete(line: string): readonly string[] {
  const words = wordsOf(line);
  const last = words.pop();
  if (last === undefined) return [];
  // Flags can be written with two dashes, too.
  const dash = last.startsWith('--') ? '-' : '';
  return candidates(words, last.startsWith('-'))
    .map((one) => (one.startsWith('-') ? dash + one : one))
    .filter((one) => one.startsWith(last))
    .sort();
}

function candidates(words: readonly string[], wantsFlag: boolean): readonly string[] {
  if (words.length === 0) return wantsFlag ? ROOT_FLAGS : Object.keys(commands);
  const found = findCommand(words);
  if (found.kind === 'leaf')
    return wantsFlag && !needsValue(found.leaf, found.rest.at(-1)) ? flagNames(found.leaf) : [];
  const isComplete = found.kind === 'group' && found.path.length === words.length;
  return isComplete ? (wantsFlag ? [HELP] : Object.keys(found.group.commands)) : [];
}

const flagNames = (leaf: Leaf): readonly string[] =>
  [...Object.keys(flagsOf(manualOf(leaf))), 'help'].map((name) => `-${name}`);

function needsValue(leaf: Leaf, word = ''): boolean {
  const flags = flagsOf(manualOf(leaf));
  const name = word.replace(/^--?/, '');
  return name !== word && Object.hasOwn(flags, name) && flags[name]!.placeholder !== undefined;
}
