import { writeFileSync } from 'node:fs';
import { run } from '../src/run';
import { progressText } from '../src/terminal/progress';
import { StatusLine } from '../src/terminal/status-line';
import { FakeTerminal } from './fake-terminal';
import { CliAgent } from './cli-agent';

const SECRET = '11111111-2222-3333-4444-555555555555';
const ACCESS = `acl { enabled = true default_policy = "deny" tokens { initial_management = "${SECRET}" agent = "${SECRET}" } }`;

let agent;
beforeAll(async () => {
  agent = await CliAgent.start(ACCESS, SECRET);
  for (const key of ['shop/db', 'shop/deep/a', 'shop/d$(reboot)', 'top']) await agent.run('kv', 'put', key, 'old');
  await agent.put('/v1/catalog/register', '{"Node":"n","Address":"10.0.0.1","Service":{"Service":"web"}}');
});
afterAll(() => agent.stop());

const environment = () => ({ CONSUL_HTTP_ADDR: agent.address, CONSUL_HTTP_TOKEN: SECRET });

async function onTerminal(...argv) {
  const statuses = [];
  const terminal = new FakeTerminal({ env: environment() });
  Object.assign(terminal, { hasColour: true, showStatus: (text) => statuses.push(text) });
  const code = await run(argv, terminal);
  return { code, statuses, stdout: terminal.stdout, stderr: terminal.stderr };
}

async function completions(line, env = environment()) {
  const terminal = new FakeTerminal({ env: { ...env, COMP_LINE: `tribune ${line}` } });
  await run([], terminal);
  return (terminal.stdout + terminal.stderr).split('\n').filter(Boolean);
}

test('long work shows a status line on a terminal and removes it at the end', async () => {
  const file = agent.path('backup.snap');
  const commands = {
    'Importing: 0 of 1 keys': ['kv', 'import', '[{"key": "a", "value": ""}]'],
    Exporting: ['kv', 'export'],
    Saving: ['snapshot', 'save', file],
    Restoring: ['snapshot', 'restore', file],
  };
  for (const [title, argv] of Object.entries(commands)) {
    const { code, statuses } = await onTerminal(...argv);
    expect([code, statuses[0], statuses.at(-1)]).toEqual([0, expect.stringContaining(title), '']);
  }
  expect((await agent.run('kv', 'export')).stderr).toBe('');
});

test('the status line has the share and the time left, and stays below other output', () => {
  const text = progressText({ title: 'Importing', unit: 'keys', total: 10_000 }, 2_500, 3_000);
  expect(text).toBe('Importing: 2,500 of 10,000 keys (25%), 9s left');
  let screen = '';
  const line = new StatusLine({ columns: 10, write: (chunk) => (screen += chunk) });
  line.show(text);
  line.above(() => (screen += 'a\n'));
  line.show('');
  expect(screen.split('\r\x1b[K')).toEqual(['', 'Importing', 'a\nImporting', '']);
});

test('a diff has colours only on a terminal', async () => {
  await agent.run('kv', 'put', 'top', 'new');
  const { stdout } = await onTerminal('kv', 'diff', 'top');
  expect(stdout).toContain('\x1b[31m-old\x1b[0m');
  expect(stdout).toContain('\x1b[32m+new\x1b[0m');
  expect((await agent.run('kv', 'diff', 'top')).stdout).not.toContain('\x1b');
});

test('keys, services, kinds and entries are completed', async () => {
  await agent.put('/v1/config', '{"Kind":"service-defaults","Name":"web"}');
  expect(await completions('kv get -stale shop/d')).toEqual(['shop/db', 'shop/deep/']);
  expect(await completions('kv put sh')).toEqual(['shop/', 'shop/db', 'shop/deep/']);
  expect(await completions('health explain w')).toEqual(['web']);
  expect(await completions('intention check web w')).toEqual(['web']);
  expect(await completions('kv propose -service=w')).toEqual(['web']);
  expect(await completions('config read -kind service-r')).toEqual(['service-resolver', 'service-router']);
  expect(await completions('config read -kind=service-defaults -name ')).toEqual(['web']);
  expect(await completions('kv put top ')).toEqual([]);
});

test('completion uses the token of the line, and is silent after a refusal', async () => {
  const env = { CONSUL_HTTP_ADDR: agent.address };
  expect(await completions(`kv get -token=${SECRET} t`, env)).toEqual(['top']);
  expect(await completions('kv get -token=wrong t', env)).toEqual([]);
});

test('messages name the mistake', async () => {
  const file = agent.path('input.json');
  writeFileSync(file, '{"Kind":"service-defaults","Name":"web","Protocol":"htp"}');
  expect((await agent.run('kv', 'import', file)).stderr).toContain(`write @${file}`);
  expect((await agent.run('config', 'write', file)).stderr).toMatch(/Unexpected response code: 500 [^—]*htp[^—]*$/);
  expect((await onTerminal('config', 'write', file)).stderr).toMatch(/web: (?!Unexpected)[^]*\(HTTP 500\)\n$/);
});

test('a refused entry to which a router refers gets advice', async () => {
  await agent.put('/v1/config', '{"Kind":"proxy-defaults","Name":"global","Config":{"protocol":"http"}}');
  await agent.put(
    '/v1/config',
    '{"Kind":"service-router","Name":"front","Routes":[{"Destination":{"Service":"back"}}]}',
  );
  const file = agent.path('back.json');
  writeFileSync(file, '{"Kind":"service-defaults","Name":"back","Protocol":"tcp"}');
  expect((await agent.run('config', 'write', file)).stderr).toContain('is referenced by gateway/router');
});
