import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import { eventually, TRIBUNE } from '@tribune/testkit';
import { CliAgent } from './cli-agent';

let agent: CliAgent;
beforeAll(async () => void (agent = await CliAgent.start()));
afterAll(() => agent.stop());

async function withServer<T>(listener: RequestListener, work: (flag: string) => Promise<T>): Promise<T> {
  const server = createServer(listener).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return work(`-http-addr=127.0.0.1:${server.address().port}`).finally(() => server.close().closeAllConnections());
}

const textOf = (entries: readonly object[]): string => `${JSON.stringify(entries, null, '\t')}\n`;

test('an export that arrives in many pieces is one list', async () => {
  const entries = Array.from({ length: 30 }, (_, i) => ({
    key: `big/${100 + i}/ü{,`,
    flags: i,
    value: Buffer.alloc(i % 3 === 0 ? 200_000 : i - 1, i).toString('base64'),
  }));
  expect((await agent.run('kv', 'import', JSON.stringify(entries))).code).toBe(0);
  expect(await agent.run('kv', 'export', 'big/')).toEqual({ code: 0, stdout: textOf(entries), stderr: '' });
  expect(JSON.parse(await agent.get('/v1/kv/big/?recurse&stream'))).toEqual(
    JSON.parse(await agent.get('/v1/kv/big/?recurse')),
  );
  expect((await agent.run('kv', 'export', 'none/')).stdout).toBe('[]\n');
});

const PAIR = { Key: 'a', Flags: 0, Value: null };

test.each(['', '    '])('a server that sends the list at once, indented by "%s", is understood', async (indent) => {
  const exported = await withServer(
    (_request, response) => response.end(JSON.stringify([PAIR], null, indent)),
    (flag) => agent.run('kv', 'export', flag),
  );
  expect(exported.stdout).toBe(textOf([{ key: 'a', flags: 0, value: '' }]));
});

test.each(['end', 'destroy'])(
  'an export whose response stops early with %s fails, and is no valid JSON',
  async (how) => {
    const { code, stdout } = await withServer(
      (_request, response) => response.write(`[\n${JSON.stringify(PAIR)},\n`, () => response[how]()),
      (flag) => agent.run('kv', 'export', flag),
    );
    expect(code).toBe(1);
    expect(() => JSON.parse(stdout)).toThrow();
  },
);

test.each(['SIGINT', 'SIGTERM', 'SIGHUP'] as const)('a snapshot that %s interrupts leaves no file', async (signal) => {
  const folder = agent.path(signal);
  mkdirSync(folder);
  await withServer(
    (_request, response) => response.write('a part'),
    async (flag) => {
      const command = spawn(process.execPath, [TRIBUNE, 'snapshot', 'save', flag, `${folder}/backup.snap`]);
      await eventually(() => readdirSync(folder).length > 0);
      command.kill(signal);
      expect((await once(command, 'exit'))[0]).toBeGreaterThan(128);
    },
  );
  expect(readdirSync(folder)).toEqual([]);
});

test('an entry that indentation makes too long gets status 413', async () => {
  const nested = `${'['.repeat(900)}${Array(200_000).fill(1).join()}${']'.repeat(900)}`;
  await agent.put('/v1/config', `{"Kind": "proxy-defaults", "Name": "global", "Config": {"deep": ${nested}}}`);
  for (const path of ['proxy-defaults/global', 'proxy-defaults'])
    expect((await fetch(`http://${agent.address}/v1/config/${path}?pretty`)).status).toBe(413);
});
