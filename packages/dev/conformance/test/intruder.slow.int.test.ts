import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { eventually, PermanentError } from '@tribune/testkit';
import { freePort } from './free-port';

const ROOT = resolve(__dirname, '..');
const TRIBUNE = resolve(ROOT, '../../../node_modules/.bin/tribune');
const SECRET = '11111111-aaaa-4bbb-8ccc-000000000001';
/** Some for each route. More find more: see `fuzz.mjs`. */
const REQUESTS = 2_000;

test('random requests without permissions show nothing that is stored, and change nothing', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'intruder-'));
  const [port, grpc, server, serf] = await Promise.all([freePort(), freePort(), freePort(), freePort()]);
  const ports = `http = ${port} dns = -1 grpc = ${grpc} server = ${server} serf_lan = ${serf} serf_wan = -1`;
  const tokens = `tokens { initial_management = "${SECRET}" agent = "${SECRET}" }`;
  const acl = `acl { enabled = true default_policy = "deny" ${tokens} }`;
  writeFileSync(join(folder, 'agent.hcl'), `ports { ${ports} }\nconnect { enabled = true }\n${acl}\n`);
  const agent = spawn(TRIBUNE, ['agent', '-dev', `-config-dir=${folder}`], { stdio: 'ignore' });
  const ended = once(agent, 'exit');
  const address = `http://127.0.0.1:${port}`;
  try {
    // Its own node is in the catalog once everything has started.
    const isReady = async (): Promise<boolean> => {
      if (agent.exitCode !== null) throw new PermanentError('it has ended');
      const signal = AbortSignal.timeout(10_000);
      const answer = await fetch(`${address}/v1/catalog/nodes?token=${SECRET}`, { signal }).catch(() => undefined);
      return answer?.status === 200 && ((await answer.json()) as object[]).length > 0;
    };
    await eventually('the agent starts', isReady);
    const fuzz = [join(ROOT, 'fuzz.mjs'), '--a', address, '--token', SECRET, '--requests', String(REQUESTS)];
    const { stdout } = await promisify(execFile)(process.execPath, fuzz).catch((error: { stdout: string }) => error);
    expect(stdout.trim()).toBe(`${REQUESTS} requests, 0 kinds of differences`);
  } finally {
    agent.kill();
    await ended;
    rmSync(folder, { recursive: true, force: true });
  }
});
