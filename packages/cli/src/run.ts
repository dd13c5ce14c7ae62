import { type Command, flagsOf, helpOf } from './commands/command';
import { findCommand } from './commands/find-command';
import { commands, manualOf, type Group, type Leaf } from './commands/tree';
import { messageOf } from '@tribune/platform/coded-error';
import { CommandError } from './errors/command-error';
import { FlagError } from './flags/flag';
import { parseFlags } from './flags/parse-flags';
import type { Terminal } from './terminal/terminal';

const UNKNOWN_COMMAND = 127;
const COMPLETION = 'To install completion for bash, zsh and fish, run: tribune -autocomplete-install';

/** Runs one command line and gives its exit code. */
export async function run(argv: readonly string[], terminal: Terminal): Promise<number> {
  if (terminal.env['COMP_LINE'])
    return (require('./completion/complete') as typeof import('./completion/complete')).printCompletion(terminal);
  if (/^--?autocomplete-(un)?install$/.test(argv[0] ?? ''))
    return (require('./completion/shells') as typeof import('./completion/shells')).changeShells(argv[0]!, terminal);
  const found = findCommand(argv);
  switch (found.kind) {
    case 'version':
      return runLeaf({ leaf: found.leaf, rest: [] }, terminal);
    case 'none':
      if (!found.wantsHelp) nameMistake(terminal, found.unknown, commands);
      return printHelp(terminal, mainHelp(), found.wantsHelp ? 0 : UNKNOWN_COMMAND);
    case 'group':
      if (!found.wantsHelp) nameMistake(terminal, found.unknown, found.group.commands);
      return printHelp(terminal, groupHelp(found.group), found.wantsHelp ? 0 : 1);
    case 'leaf':
      return runLeaf(found, terminal);
  }
}

function nameMistake(terminal: Terminal, unknown: string | undefined, known: Group['commands']): void {
  if (unknown === undefined || unknown.startsWith('-')) return;
  const { nearest } = require('@tribune/platform/nearest') as typeof import('@tribune/platform/nearest');
  const near = nearest(unknown, Object.keys(known));
  const question = near === undefined ? '' : `, did you mean "${near}"?`;
  terminal.printError(`Unknown command ${JSON.stringify(unknown)}${question}\n`);
}

/** Help goes to standard output when it was requested, and to standard error after a mistake. */
function printHelp(terminal: Terminal, help: string, code: number): number {
  if (code === 0) terminal.write(help);
  else terminal.printError(help.trimEnd());
  return code;
}

interface FoundLeaf {
  readonly leaf: Leaf;
  readonly wantsHelp?: boolean;
  readonly flagsBefore?: boolean;
  readonly rest: readonly string[];
}

async function runLeaf({ leaf, wantsHelp, flagsBefore, rest }: FoundLeaf, terminal: Terminal): Promise<number> {
  if (wantsHelp) return printHelp(terminal, helpOf(manualOf(leaf)), 0);
  if (flagsBefore) return rejectMisplacedFlags(leaf, terminal);
  return leaf.kind === 'command' ? runCommand(leaf.load(), rest, terminal) : leaf.run(rest, terminal);
}

function rejectMisplacedFlags(leaf: Leaf, terminal: Terminal): number {
  terminal.printError('Invalid flags before the subcommand. If these flags are for');
  terminal.printError('the subcommand, please put them after the subcommand.\n');
  return printHelp(terminal, helpOf(manualOf(leaf)), 1);
}

async function runCommand(command: Command, argv: readonly string[], terminal: Terminal) {
  const help = helpOf(command);
  let misplaced: string | undefined;
  try {
    const { values, args } = parseFlags(flagsOf(command), argv);
    misplaced = args.find((one) => Object.hasOwn(values, /^--?([^=]+)/.exec(one)?.[1] ?? ''));
    const client = once(() => connect(values, terminal, command.isAnonymous));
    return await command.run({ flags: values, args, terminal, help, client });
  } catch (error) {
    const showsHelp = error instanceof FlagError || (error instanceof CommandError && error.showsHelp);
    const message =
      error instanceof CommandError || error instanceof FlagError ? error.message : `Error: ${messageOf(error)}`;
    const told = terminal.showStatus ? reasonFirst(message) : message;
    terminal.printError(showsHelp ? `${told}\n\n${help.trimEnd()}` : told);
    if (misplaced !== undefined && message.includes('Too many arguments'))
      terminal.printError(`The flag ${misplaced.split('=')[0]} must come before the arguments.`);
    if (error instanceof FlagError) return command.invalidFlagCode ?? 1;
    return error instanceof CommandError ? error.exitCode : 1;
  }
}

/** Scripts look for Consul's wording, so only a terminal gets the reason before the status code. */
const reasonFirst = (message: string): string =>
  message.replace(/Unexpected response code: (\d{3}) \((.+)\)$/s, '$2 (HTTP $1)');

/** Loads the HTTP client on first use: commands without requests start faster. */
function connect(flags: Readonly<Record<string, unknown>>, terminal: Terminal, isAnonymous?: boolean) {
  const { HttpClient } =
    require('@tribune/agent-client/http-client') as typeof import('@tribune/agent-client/http-client');
  const { readSettings } = require('@tribune/agent-client/settings') as typeof import('@tribune/agent-client/settings');
  try {
    return new HttpClient(readSettings(flags, terminal.env, isAnonymous, terminal.printError));
  } catch (error) {
    throw new CommandError(`Error connecting to Consul agent: ${messageOf(error)}`);
  }
}

function once<T>(make: () => T): () => T {
  let made: { readonly value: T } | undefined;
  return () => (made ??= { value: make() }).value;
}

/** `tribune` without a command. */
function mainHelp(): string {
  return `Usage: tribune [--version] [--help] <command> [<args>]\n\nAvailable commands are:\n${list(commands)}\n${COMPLETION}\n`;
}

function groupHelp({ usage, about, commands: own }: Group): string {
  return `Usage: tribune ${usage}\n\n${about}\n\nSubcommands:\n${list(own)}`;
}

function list(table: Group['commands']): string {
  const names = Object.keys(table).sort();
  const width = Math.max(...names.map((name) => name.length));
  return names.map((name) => `    ${name.padEnd(width)}    ${table[name]!.synopsis}\n`).join('');
}
