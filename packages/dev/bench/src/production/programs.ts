/** Checks that the programs and tools of a benchmark exist, before it starts a cluster. */
import { spawnSync } from 'node:child_process';
import { wordsOf } from '../agents/comparison';

export type Tool = 'wrk' | 'dnsperf';

export interface Program {
  readonly command: string;
  /** It is "Tribune" or "Consul", for example. */
  readonly name: string;
  readonly version: string;
}

/** Ends the command because of a mistake in how it was called, for which a stack trace is of no use. */
export function refuse(message: string): never {
  console.error(message);
  process.exit(2);
}

export function requireTool(tool: Tool): void {
  if (spawnSync(tool, ['-h']).error) refuse(`This benchmark needs ${tool}. Install it, or add its directory to PATH.`);
}

/** Asks the program that an option names for its version. */
export function identify(option: string, command: string): Program {
  const [executable, ...words] = wordsOf(command);
  if (!executable) refuse(`--${option} needs a command.`);
  const env = { ...process.env, CHECKPOINT_DISABLE: '1' };
  const { error, stdout, stderr } = spawnSync(executable, [...words, 'version'], { encoding: 'utf8', env });
  if (error) refuse(`${executable} cannot be run (${error.message}). Install it, or give its path with --${option}.`);
  // Tribune's first line names the version of Consul that it stands in for.
  const [, name, version] = /^Implementation (\w+) v(\S+)/m.exec(stdout) ?? /^(\w+) v(\S+)/.exec(stdout) ?? [];
  if (!name || !version) refuse(`"${command} version" has printed no version. Check --${option}.\n${stderr}`);
  return { command, name, version };
}
