import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually, freePort } from '@tribune/testkit';

const TRIBUNE = join(__dirname, '../../../cli/bin/tribune.cjs');
const PORTS = ['http', 'grpc', 'dns', 'server', 'serf_lan', 'serf_wan'];

/** Starts an agent on loopback with these HCL settings, and returns its responses to the paths. */
export async function responsesOf(settings: string, paths: readonly string[]): Promise<readonly string[]> {
  const ports = await Promise.all(PORTS.map(() => freePort()));
  const dataDir = mkdtempSync(join(tmpdir(), 'tribune-manual-'));
  const hcl = `${settings}\nports { ${PORTS.map((name, at) => `${name} = ${ports[at]}`).join(', ')} }`;
  const flags = ['-bind=127.0.0.1', `-data-dir=${dataDir}`, '-log-level=error', '-hcl', hcl];
  const agent = spawn(process.execPath, [TRIBUNE, 'agent', ...flags], { stdio: ['ignore', 'ignore', 'inherit'] });
  const exited = once(agent, 'exit');
  const get = async (path: string): Promise<string> => (await fetch(`http://127.0.0.1:${ports[0]}${path}`)).text();
  try {
    // DNS is the last component to start.
    const hasStarted = async (): Promise<boolean> => (await get('/metrics')).includes('tribune_dns_gateway_');
    await eventually('the agent starts', async () => agent.exitCode !== null || (await hasStarted()));
    return await Promise.all(paths.map(get));
  } finally {
    agent.kill('SIGKILL');
    await exited;
    rmSync(dataDir, { recursive: true, force: true });
  }
}
