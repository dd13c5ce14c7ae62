import { eventually } from '@tribune/testkit';

/** A shell is a place where an operator types commands, such as a host or a pod. */
export interface Shell {
  /** Runs a script, and stops at the first command that fails. Returns its output. */
  run(script: string): Promise<string>;
}

/** Repeats a script that only reads until its output matches, and returns that output. */
export function prints(shell: Shell, script: string, expected: RegExp): Promise<string> {
  let output = '';
  const matches = async (): Promise<string | false> => expected.test((output = await shell.run(script))) && output;
  return eventually(`${script} prints ${expected}`, matches, { pauseMs: 1000, details: () => output.slice(-4000) });
}

/** Returns the command `curl` with a token, by default that of the shell's environment. It fails on an error status. */
export const curlWith = (token = '${CONSUL_HTTP_TOKEN:-$(cat "${CONSUL_HTTP_TOKEN_FILE:-/dev/null}")}'): string =>
  `curl -sS --fail-with-body -H "X-Consul-Token: ${token}"`;
