import { spawnSync } from 'node:child_process';
import { delimiter, join } from 'node:path';
import { type AgentProcess, ROOT } from '@tribune/testkit';

export { ManualBlocks } from '@tribune/testkit';

const PATH = `${join(ROOT, 'node_modules/.bin')}${delimiter}${process.env.PATH}`;

export const isInstalled = (program: string): boolean =>
  spawnSync('sh', ['-c', 'command -v "$0"', program]).status === 0;

const HAS_DIG = isInstalled('dig');

/** Runs a script against an agent, in its directory, and stops at the first command that fails. Returns all output. */
export function paste(agent: AgentProcess, script: string, expectedStatus = 0): string {
  const address = `127.0.0.1:${agent.ports.http}`;
  const own = script.replaceAll('127.0.0.1:8500', address).replaceAll('-p 8600', `-p ${agent.ports.dns}`);
  // The project does not install dig, so a machine without it skips those lines.
  const prelude = `exec 2>&1; curl() { command curl -sS --fail-with-body "$@"; }; ${HAS_DIG ? '' : 'dig() { :; }'}`;
  const env = { ...process.env, PATH, CONSUL_HTTP_ADDR: address };
  if (own.includes('/var/lib/')) throw new Error(`The script would touch the data of the machine's own agent:\n${own}`);
  const options = { cwd: agent.folder, env, encoding: 'utf8', timeout: 200_000 } as const;
  const { stdout, status } = spawnSync('sh', ['-ec', `${prelude}\n${own}`], options);
  if (status !== expectedStatus) throw new Error(`The script exited with ${status}:\n${own}\n${stdout}`);
  return stdout;
}
