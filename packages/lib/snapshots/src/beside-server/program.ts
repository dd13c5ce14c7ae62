import { messageOf } from '@tribune/platform/coded-error';
import { CommandError } from '@tribune/platform/command-error';
import { withoutPrivateKeys } from '@tribune/platform/private-keys';
import { runSnapshotAgent } from '../schedule/snapshot-agent';

const NO_FLAGS = {
  'config-file': [],
  'config-dir': [],
  'login-meta': [],
  recipient: [],
  'recipients-file': [],
  settings: [],
};

/** The snapshot agent of a server, which has all its settings from the environment. Returns the exit code. */
export async function runProgram(): Promise<number> {
  const ending = new AbortController();
  const interrupted = (): AbortSignal => {
    for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => ending.abort());
    return ending.signal;
  };
  const print = (line: string): void => void process.stdout.write(`${line}\n`);
  const printError = (line: string): void => void process.stderr.write(`${withoutPrivateKeys(line)}\n`);
  try {
    await runSnapshotAgent(NO_FLAGS, { env: process.env, print, printError, interrupted });
    return 0;
  } catch (error) {
    printError(error instanceof CommandError ? error.message : `Error: ${messageOf(error)}`);
    return 1;
  }
}
