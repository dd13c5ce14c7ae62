import type { HttpClient } from '@tribune/agent-client/http-client';
import type { Flag, FlagTable, FlagValues } from '../flags/flag';
import { clientFlags, serverFlags } from '../flags/http-flags';
import type { Terminal } from '../terminal/terminal';

/** The arguments and collaborators of a command. */
export interface Call<F> {
  readonly flags: FlagValues<F>;
  readonly args: readonly string[];
  readonly terminal: Terminal;
  /** The command's own help, for usage errors. */
  readonly help: string;
  /** Created on first use from the HTTP flags and the environment. */
  client(): HttpClient;
}

type DescribedFlags = Readonly<Record<string, Pick<Flag<unknown>, 'help' | 'placeholder'>>>;

/** A command's help. The man page and the completion of shells are made from it, too. */
export interface Manual<F extends DescribedFlags = DescribedFlags> {
  /** After `Usage: tribune `. */
  readonly usage: string;
  /** Paragraphs indented by two spaces. */
  readonly about: string;
  /** Which of the shared HTTP flags it takes. */
  readonly api: 'none' | 'client' | 'server';
  /** Its own flags. */
  readonly flags: F;
}

/** A command; `run` resolves with the exit code. */
export interface Command<F extends FlagTable = FlagTable> extends Manual<F> {
  /** Exit code after an invalid flag, where 1 means something else. */
  readonly invalidFlagCode?: number;
  /** Its requests have no token, even if one is given: the file of the token may not exist before a login. */
  readonly isAnonymous?: boolean;
  run(call: Call<F>): Promise<number>;
}

/** Infers the types of the flag values for `run`. */
export function command<F extends FlagTable>(spec: Command<F>): Command {
  return spec as unknown as Command;
}

/** Every flag a command understands. */
export function flagsOf<F extends DescribedFlags>({ api, flags }: Manual<F>): F & FlagTable {
  return { ...httpFlagsOf(api), ...flags };
}

export function helpOf({ usage, about, api, flags }: Manual): string {
  const sections = flagSection('Command Options', flags) + flagSection('HTTP API Options', httpFlagsOf(api));
  return `Usage: tribune ${usage}\n\n${about}\n${sections}`;
}

const httpFlagsOf = (api: Manual['api']): FlagTable =>
  api === 'none' ? {} : api === 'client' ? clientFlags : { ...clientFlags, ...serverFlags };

/** Consul's width: five spaces of indentation and 67 characters of text. */
const TEXT_WIDTH = 67;

/** A titled, sorted list of flags; nothing for an empty table. */
function flagSection(title: string, table: DescribedFlags): string {
  const names = Object.keys(table).sort();
  if (names.length === 0) return '';
  const entries = names.map((name) => {
    const { placeholder, help } = table[name]!;
    const head = placeholder === undefined ? `  -${name}` : `  -${name}=<${placeholder}>`;
    return `${head}\n${wrap(help)}\n`;
  });
  return `\n${title}\n\n${entries.join('\n')}`;
}

function wrap(text: string): string {
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(/\s+/)) {
    if (line !== '' && line.length + 1 + word.length > TEXT_WIDTH) {
      lines.push(line);
      line = word;
    } else line = line === '' ? word : `${line} ${word}`;
  }
  return [...lines, line].map((one) => `     ${one}`).join('\n');
}
