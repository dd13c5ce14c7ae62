import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { AgentProcess, ROOT } from '@tribune/testkit';

/** The binaries of other platforms are left out, because they would have to be downloaded. */
const PACK = `
  import { writeFileSync } from 'node:fs';
  import { buildInfo } from '../bundle/build-info.mjs';
  import { npmPackage } from './npm-package.mjs';
  writeFileSync(process.argv[1], npmPackage(buildInfo(), [process.platform + '-' + process.arch]).content);`;

const project = mkdtempSync(join(tmpdir(), 'tribune-npm-'));
const run = async (command: string, argv: readonly string[], cwd = project): Promise<string> =>
  (await promisify(execFile)(command, argv, { cwd })).stdout;
afterAll(() => rmSync(project, { recursive: true, force: true }));

test('the npm package installs without a network, and its server stores a key', async () => {
  const tarball = join(project, 'tribune.tgz');
  await run(process.execPath, ['--input-type=module', '-e', PACK, tarball], join(ROOT, 'packages/dev/tooling/package'));
  writeFileSync(join(project, 'package.json'), '{}');
  await run('npm', ['install', '--offline', '--no-audit', '--no-fund', `--cache=${join(project, 'cache')}`, tarball]);
  const tribune = join(project, 'node_modules/.bin/tribune');
  // `@tribune/client/testing` runs this file.
  const start = join(project, 'node_modules/tribune/start.js');
  const agent = (await AgentProcess.create('npm', { server: true, bootstrap: true })).run(start).start();
  try {
    await agent.ready();
    const address = `-http-addr=127.0.0.1:${agent.ports.http}`;
    await run(tribune, ['kv', 'put', address, 'color', 'blue']);
    expect(await run(tribune, ['kv', 'get', address, 'color'])).toBe('blue\n');
  } finally {
    await agent.dispose();
  }
});
