import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AgentProcess, ROOT } from '@tribune/testkit';

/** The programs in JavaScript that documents show, each until it has printed what it is for. */
describe('what documents show', () => {
  const folder = mkdtempSync(join(tmpdir(), 'tribune-examples-'));
  let agent: AgentProcess;
  beforeAll(async () => {
    symlinkSync(join(ROOT, 'proto'), join(folder, 'proto'));
    symlinkSync(join(__dirname, '../node_modules'), join(folder, 'node_modules'));
    agent = await AgentProcess.create('one', { server: true, bootstrap: true });
    await agent.start().ready();
    await agent.http.put('/v1/agent/service/register', { ID: 'web-1', Name: 'web', Port: 80 });
    await agent.http.until<object[]>('/v1/catalog/service/web', ({ length }) => length > 0);
  });
  afterAll(async () => {
    await agent.dispose();
    rmSync(folder, { recursive: true });
  });

  /** Pages of the web UI have relative addresses and a token. */
  const PAGE = `const token = ''; const load = fetch; globalThis.fetch = (path, init) => load('http://127.0.0.1:8500' + path, init);`;

  const examples = [...readFileSync(join(ROOT, 'docs/guides/applications.md'), 'utf8').matchAll(/```js\n(.*?)```/gs)];
  const [streams, grpc] = examples.map(([, code]) => code!);

  test.each([
    ['event streams', streams, 'module', PAGE, /event: 'snapshot'.*"Name":"web"/s],
    ['gRPC', grpc, 'commonjs', '', /"snapshot":\{.*"id":"web-1"/],
  ])('%s: the example works', async (_, code, type, before, expected) => {
    const program = `${before}\n${code}`
      .replaceAll('127.0.0.1:8500', `127.0.0.1:${agent.ports.http}`)
      .replaceAll('127.0.0.1:8502', `127.0.0.1:${agent.ports.grpc}`);
    const child = spawn(process.execPath, [`--input-type=${type}`, '--eval', program], { cwd: folder });
    let output = '';
    await new Promise((end) => {
      for (const stream of [child.stdout, child.stderr])
        stream.on('data', (data: Buffer) => expected.test((output += data.toString())) && end(0));
      child.once('exit', end);
    });
    child.kill();
    expect(output).toMatch(expected);
  });

  test('the first steps work when they are pasted as a whole', () => {
    const steps = /```sh\n(curl .*?)```/s.exec(readFileSync(join(ROOT, 'README.md'), 'utf8'))![1]!;
    const script = steps.replaceAll('8500', String(agent.ports.http)).replaceAll(' 8600', ` ${agent.ports.dns}`);
    const { stdout } = spawnSync('sh', ['-c', script], { encoding: 'utf8' });
    expect(stdout).toMatch(/"Port": 8080/);
    if (spawnSync('dig', ['-v']).error === undefined) expect(stdout).toMatch(/^192\.0\.2\.1$/m);
  });
});
