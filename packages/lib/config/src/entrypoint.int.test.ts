import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const root = join(__dirname, '../../../..');
let directory: string;

beforeEach(() => void (directory = mkdtempSync(join(tmpdir(), 'entrypoint-'))));
afterEach(() => rmSync(directory, { recursive: true }));

/** Runs the image's entrypoint with programs that print their arguments. `owner` is the user of the volume's `node-id`. */
function run(variables: Record<string, string>, { user = '1000', owner = '' } = {}): string {
  const programs = {
    'init.sh': 'echo "$@"',
    chown: 'echo chown "$@"',
    id: `echo ${user}`,
    stat: owner === '' ? 'exit 1' : `echo ${owner}`,
  };
  for (const [name, body] of Object.entries(programs))
    writeFileSync(join(directory, name), `#!/bin/sh\n${body}\n`, { mode: 0o755 });
  const env = { PATH: `${directory}:${process.env.PATH}`, CONSUL_DATA_DIR: directory, ...variables };
  const { stdout, stderr } = spawnSync('sh', [join(root, 'deploy/docker/docker-entrypoint.sh'), 'agent'], { env });
  return `${String(stdout)}${String(stderr)}`;
}

test('accepts the variables that the manual gives to agents', () => {
  const names = ['TRIBUNE_TENANCY', 'TRIBUNE_V8_TUNING', 'TRIBUNE_CLOUD_METADATA', 'TRIBUNE_GRPC_ADDR'];
  expect(run(Object.fromEntries(names.map((name) => [name, '1'])))).toMatch(/^tribune agent /);
  expect(run({ TRIBUNE_TENANCI: '1' })).toBe('unknown variable TRIBUNE_TENANCI\n');
});

test('CONSUL_BIND and CONSUL_CLIENT are flags, and replace the interfaces', () => {
  const command = run({ CONSUL_BIND: '-bind=10.0.0.1', CONSUL_BIND_INTERFACE: 'eth0', CONSUL_CLIENT: '-client=::' });
  expect(command).toMatch(/ -bind=10\.0\.0\.1 -client=::\n$/);
});

test('an interface can be the loopback', () => {
  const command = run({ CONSUL_BIND_INTERFACE: 'eth0', CONSUL_CLIENT_INTERFACE: 'lo' });
  expect(command).toContain(' -client=127.0.0.1 -bind={{ GetInterfaceIP "eth0" }}');
});

test("as root, it runs as the owner of a volume of Consul's image, or gives all files to CONSUL_UID", () => {
  const volume = { user: '0', owner: '100' };
  expect(run({}, volume)).toMatch(/^chown 100:1000 \S+\nsetpriv --reuid=100 /);
  expect(run({ CONSUL_UID: '7' }, volume)).toMatch(/\nchown -R 7:1000 \S+\nsetpriv --reuid=7 /);
  expect(run({}, { user: '0' })).toMatch(/^chown 1000:1000 \S+\nsetpriv --reuid=1000 /);
});

test('as another user, it says who owns the volume', () => {
  expect(run({}, { owner: '100' })).toContain('belongs to user 100');
});

test('empty variables for permissions count as set', () => {
  expect(run({ CONSUL_DISABLE_PERM_MGMT: '' }, { user: '0' })).toMatch(/^tribune agent /);
  expect(run({ CONSUL_ALLOW_PRIVILEGED_PORTS: '' }, { user: '0' })).toContain(
    '--ambient-caps=+net_bind_service tribune',
  );
});
