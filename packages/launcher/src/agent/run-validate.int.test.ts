import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { TestAuthority } from '@tribune/formats/testing';
import { runAgent } from './run-agent';
import { runValidate } from './run-validate';

let folder: string;
let printed: { out: string; error: string };
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'validate-'));
  printed = { out: '', error: '' };
  jest.spyOn(process.stdout, 'write').mockImplementation((text) => ((printed.out += String(text)), true));
  jest.spyOn(process.stderr, 'write').mockImplementation((text) => ((printed.error += String(text)), true));
});
afterEach(() => {
  jest.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}
const good = (): string => file('good.hcl', 'data_dir = "/d" bind_addr = "127.0.0.1"');
const bad = (): string => file('bad.hcl', 'data_dir = "/d" bind_addr = "127.0.0.1" bogus = 1 ports { http = "x" }');

test('accepts a valid file; -quiet prints nothing', async () => {
  expect(await runValidate([good()])).toBe(0);
  expect(printed).toEqual({ out: 'Configuration is valid!\n', error: '' });
  expect(await runValidate(['-quiet', good()])).toBe(0);
  expect(printed.out).toBe('Configuration is valid!\n');
});

test('lists all problems and exits with 1', async () => {
  expect(await runValidate([bad()])).toBe(1);
  expect(printed.error).toBe(
    `Config validation failed: 2 error(s) occurred:\n\n* ${folder}/bad.hcl:1: bogus: invalid config key\n* ${folder}/bad.hcl:1: ports.http: expected a whole number, got "x"\n\n`,
  );
});

test('refuses a provider that does not exist, and warns of an argument that is ignored', async () => {
  const joining = (query) => file('join.hcl', `data_dir = "/d" bind_addr = "127.0.0.1" retry_join_wan = ["${query}"]`);
  expect(await runValidate([joining('provider=k8s namespce=a')])).toBe(0);
  expect(printed.error).toBe('retry_join_wan: the argument namespce is ignored; did you mean namespace?\n');
  expect(await runValidate([joining('host=a provider=vsphere')])).toBe(1);
  expect(printed.error).toMatch(/join.hcl: retry_join_wan: the provider "vsphere" is not supported: .* or exec=/);
});

test("refuses a server's certificate that its CA does not trust, if servers verify each other", async () => {
  const [own, other] = [await TestAuthority.create(), await TestAuthority.create()];
  for (const one of [own, other]) await one.write('a');
  const codeOf = (certificate: string, more = 'verify_outgoing = true', isServer = true) =>
    runValidate([
      file(
        'tls.hcl',
        `data_dir = "/d" bind_addr = "127.0.0.1" server = ${isServer} tls { defaults { ${more} key_file = "unreadable"
        ca_file = ${JSON.stringify(own.caFile)} cert_file = ${JSON.stringify(certificate)} } }`,
      ),
    ]);
  const [trusted, foreign] = [own.certFile('a'), other.certFile('a')];
  expect([await codeOf(trusted), await codeOf('elsewhere.pem'), await codeOf(foreign, '')]).toEqual([0, 0, 0]);
  expect([await codeOf(foreign, undefined, false), await codeOf(foreign)]).toEqual([0, 1]);
  expect(printed.error).toMatch(
    /tls.internal_rpc: cert_file .* is not signed by a CA in ca_file .*issued by CN=Test CA/,
  );
  for (const one of [own, other]) one.remove();
});

test('files can be of another extension, folders are read whole, and no argument is an error', async () => {
  expect(
    await runValidate(['-config-format', 'hcl', file('good.conf', 'data_dir = "/d" bind_addr = "127.0.0.1"')]),
  ).toBe(0);
  rmSync(join(folder, 'good.conf'));
  good();
  expect(await runValidate([folder])).toBe(0);
  expect(await runValidate([])).toBe(1);
  expect(printed.error).toBe('Must specify at least one config file or directory\n');
});

test('an agent with an invalid configuration exits with 1 before it starts', async () => {
  expect(await runAgent(['-config-file', bad(), '-bootstrap'])).toBe(1);
  expect(printed.out).toBe('');
  expect(printed.error.split('\n')).toEqual([
    `==> ${folder}/bad.hcl:1: bogus: invalid config key`,
    `==> ${folder}/bad.hcl:1: ports.http: expected a whole number, got "x"`,
    "==> bootstrap: 'bootstrap = true' requires 'server = true'",
    '',
  ]);
});

test.each([
  ['bogus = 1', 'invalid config key'],
  ['ports {', 'invalid HCL'],
  ['tls { defaults { ca_file = "missing.pem", verify_outgoing = true } }', 'missing.pem'],
  ['pid_file = "missing/agent.pid"', 'agent.pid'],
])('the reason why an agent does not start with %s is in log_file', async (mistake, reason) => {
  const log_file = join(folder, 'logs', 'agent.log');
  file('a.json', JSON.stringify({ log_file, log_json: true, data_dir: join(folder, 'data'), bind_addr: '127.0.0.1' }));
  file('b.hcl', mistake);
  expect(await runAgent(['-config-dir', folder])).toBe(1);
  const lines = readFileSync(log_file, 'utf8')
    .split('\n')
    .filter((line) => line.includes('Error starting agent'));
  expect(lines.map((line) => JSON.parse(line))).toMatchObject([{ reason: expect.stringContaining(reason) }]);
});

test('a log_file that cannot be opened is reported on standard error', async () => {
  expect(await runAgent(['-config-file', good(), `-log-file=${join(good(), 'agent.log')}`])).toBe(1);
  expect(printed.error).toMatch(/^==> Error starting agent: .*good\.hcl/);
});
