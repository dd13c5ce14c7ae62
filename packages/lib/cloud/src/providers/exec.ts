import { execFile } from 'node:child_process';
import { isIP } from 'node:net';
import { EXEC } from '../discovery/query';
import type { Environment } from '../remote';

const TIMEOUT_MS = 60_000;
const OUTPUT_BYTES_MAX = 1 << 20;
const QUOTED_MAX = 300;

/** Returns the program and its arguments. They are split at spaces, and no shell sees them. */
export function commandOf(query: string): readonly string[] {
  const words = query.slice(EXEC.length).match(/\S+/g);
  if (!words) throw new Error('exec= needs a command');
  return words;
}

/** Runs a program that prints IP addresses, with or without ports. */
export async function addressesFrom(command: readonly string[], env: Environment): Promise<readonly string[]> {
  const addresses = (await outputOf(command, env)).match(/\S+/g) ?? [];
  const wrong = addresses.find((one) => !isIP(one) && !isIP(one.replace(/^\[?(.*?)\]?:\d{1,5}$/, '$1')));
  if (wrong === undefined) return addresses;
  throw new Error(`${command[0]} printed ${JSON.stringify(wrong.slice(0, QUOTED_MAX))}, which is not an IP address`);
}

function outputOf([program = '', ...args]: readonly string[], env: Environment): Promise<string> {
  const options = { env, timeout: TIMEOUT_MS, killSignal: 'SIGKILL', maxBuffer: OUTPUT_BYTES_MAX } as const;
  return new Promise((resolve, reject) => {
    execFile(program, args, options, (error, stdout, stderr) => {
      if (!error) return resolve(stdout);
      // The error's own message repeats the arguments, which can hold secrets.
      const reason = error.killed ? `no result within ${TIMEOUT_MS / 1_000} s` : (error.code ?? error.signal);
      const said = stderr.trim().slice(-QUOTED_MAX);
      const status = typeof reason === 'number' ? `exit status ${reason}` : String(reason);
      reject(new Error(`${program}: ${status}${said && `: ${said}`}`));
    }).stdin?.end();
  });
}
