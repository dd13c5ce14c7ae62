import { randomBytes, randomUUID } from 'node:crypto';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, ROOT, skipUnless } from '@tribune/testkit';
import { ask, CONSUL, installArchive } from '../../src/lab/windows-programs';
import { Wine } from '../../src/lab/wine';

const [OPERATOR, AGENT, WEB] = [randomUUID(), randomUUID(), randomUUID()];
const SERVERS = ['127.0.0.11', '127.0.0.12', '127.0.0.13'];
const TRIBUNE = [process.execPath, join(ROOT, 'dist/tribune.js')];
const SHARED = { retry_join: SERVERS, retry_interval: '1s', encrypt: randomBytes(32).toString('base64') };
const ACL = { enabled: true, default_policy: 'deny', enable_token_persistence: true };
const HOME = 'C:\\ProgramData\\my consul';
const DATA = `${HOME}\\data`;
const FLAGS = ['agent', `-config-dir=${HOME}\\config`];
let wine: Wine;

const onLinux = (line) =>
  wine.sandbox.run(
    `CONSUL_HTTP_ADDR=${SERVERS[0]}:8500 CONSUL_HTTP_TOKEN=${OPERATOR} "$@"`,
    ...TRIBUNE,
    ...line.split(' '),
  );
const becomes = (status) =>
  eventually(status, async () => new RegExp(`^windows +\\S+ +${status}`, 'm').test(await onLinux('members')));
const servesWeb = (id) =>
  eventually(id, async () => (await ask(wine, 'GET /v1/health/service/web?passing', undefined, WEB)).includes(id));
const register = (ID, check = { OSService: 'EventLog' }) =>
  ask(wine, 'PUT /v1/agent/service/register', { ID, Name: 'web', Check: { ...check, Interval: '1s' } }, WEB);
const stateIs = (state) => eventually(state, async () => (await wine.run('sc', 'query', 'consul')).includes(state));

function configure(more = {}) {
  const ca_file = wine.write(`${HOME}\\ca.pem`, readFileSync(join(wine.sandbox.directory, 'consul-agent-ca.pem')));
  const tls = { defaults: { ca_file, verify_outgoing: true }, internal_rpc: { verify_server_hostname: true } };
  const own = { node_name: 'windows', bind_addr: '127.0.0.1', data_dir: DATA, auto_encrypt: { tls: true }, tls };
  const settings = {
    ...SHARED,
    ...own,
    acl: { ...ACL, tokens: { agent: AGENT } },
    disable_update_check: true,
    ...more,
  };
  wine.write(`${HOME}\\config\\agent.json`, JSON.stringify(settings));
}

beforeAll(async () => {
  wine = await Wine.start();
  installArchive(wine);
  await onLinux('tls ca create');
  await onLinux('tls cert create -server');
  const files = {
    ca_file: 'consul-agent-ca.pem',
    cert_file: 'dc1-server-consul-0.pem',
    key_file: 'dc1-server-consul-0-key.pem',
  };
  const tls = {
    defaults: { ...files, verify_outgoing: true },
    internal_rpc: { verify_incoming: true, verify_server_hostname: true },
  };
  const acl = { ...ACL, tokens: { initial_management: OPERATOR, agent: OPERATOR } };
  const settings = { ...SHARED, server: true, bootstrap_expect: 3, auto_encrypt: { allow_tls: true }, tls, acl };
  writeFileSync(join(wine.sandbox.directory, 'server.json'), JSON.stringify(settings));
  const servers = SERVERS.map((address, at) =>
    wine.startOnLinux(
      ...TRIBUNE,
      'agent',
      '-config-file=server.json',
      `-node=s${at}`,
      `-data-dir=s${at}`,
      `-bind=${address}`,
      `-client=${address}`,
    ),
  );
  await servers[0].prints('Synced node info');
  await onLinux(`acl token create -secret=${AGENT} -node-identity=windows:dc1`);
  await onLinux(`acl token create -secret=${WEB} -service-identity=web`);
});
beforeEach(() => configure());
afterAll(() => wine.sandbox.dispose());

const { CONSUL_BINARY } = process.env;

// Consul's Windows build cannot list the network interfaces under Wine 10, so its Linux build writes the files.
skipUnless(Boolean(CONSUL_BINARY), 'Consul in CONSUL_BINARY').test(
  'it takes over the data directory of a client agent of Consul',
  async () => {
    const paths = `data_dir = "${wine.path(DATA)}" tls { defaults { ca_file = "consul-agent-ca.pem" } }`;
    const former = wine.startOnLinux(
      'env',
      'CHECKPOINT_DISABLE=1',
      CONSUL_BINARY,
      'agent',
      `-config-dir=${wine.path(HOME)}/config`,
      `-hcl=${paths}`,
    );
    await former.prints('Synced node info');
    await register('of-consul', { TCP: '127.0.0.1:8500' });
    await servesWeb('of-consul');
    await former.pressCtrlC();
    await becomes('left');
    const agent = wine.start(CONSUL, ...FLAGS);
    await servesWeb('of-consul');
    expect(agent.output()).toContain(/Node ID: .*/.exec(former.output())[0]);
    await agent.pressCtrlC();
  },
);

test('a client agent joins Linux servers with TLS and ACLs, outlasts a leader change, and leaves at Ctrl-C', async () => {
  // Wine keeps an access list only as the mode of Linux, and always adds that of the parent directory.
  const paths = ['data', 'config', 'config/agent.json'].map((name) => join(wine.path(HOME), name));
  await wine.sandbox.run('mkdir -p "$1"; chmod 777 "$@"; chmod 700 "$1/.."', ...paths);
  const agent = wine.start(CONSUL, ...FLAGS);
  await agent.prints('Synced node info');
  await onLinux('operator raft transfer-leader');
  await register('in-console');
  await servesWeb('in-console');
  expect(await ask(wine, 'GET /v1/health/service/web')).toMatch(/^\[]/);
  expect(paths.filter((path) => statSync(path).mode & 0o007)).toEqual([]);
  expect(await agent.pressCtrlC()).toBe(0);
  await becomes('left');
  expect(agent.output()).not.toMatch(/\[ERROR]|other users/);
});

test('as a service it keeps its registrations, leaves when it is stopped, and reports a failed start', async () => {
  await wine.run('sc', 'create', 'consul', 'binPath=', `"${CONSUL}" ${FLAGS[0]} "${FLAGS[1]}"`, 'start=', 'auto');
  for (const isFirst of [true, false]) {
    await wine.run('net', 'start', 'consul');
    await stateIs('RUNNING');
    await eventually('the API', () => ask(wine, 'GET /v1/status/leader'));
    if (isFirst) await register('in-service');
    await servesWeb('in-service');
    await wine.run('sc', 'stop', 'consul');
    await stateIs('STOPPED');
    await becomes('left');
    await eventually('the end of the process', async () => !(await wine.isRunning(CONSUL)));
  }
  const log_file = wine.write(`${HOME}\\consul.log`, '');
  const mistakes = { log_levle: { log_levle: 'debug' }, 'listen tcp': { client_addr: SERVERS[0] } };
  for (const [reason, settings] of Object.entries(mistakes)) {
    configure({ ...settings, log_file });
    await wine.start('sc', 'start', 'consul').ended;
    await eventually(reason, () => readFileSync(wine.path(log_file), 'utf8').includes(reason));
    await eventually('the end of the process', async () => !(await wine.isRunning(CONSUL)));
    await stateIs('STOPPED');
    // This code would show a reported stop, after which Windows runs no recovery action.
    expect(await wine.run('sc', 'query', 'consul')).not.toContain('1066');
  }
});

test('the signal that Node raises for a closed console makes a client agent leave', async () => {
  const close = `setInterval(() => { try { fs.rmSync('C:/close'); } catch { return; } process.emit('SIGHUP'); }, 200).unref();`;
  const preload = wine.write('C:\\close.cjs', `const fs = require('node:fs'); ${close}`);
  const batch = `set NODE_OPTIONS=--require ${preload}\r\n"${CONSUL}" ${FLAGS[0]} "${FLAGS[1]}"\r\n`;
  const agent = wine.start('cmd', '/C', wine.write('C:\\console.bat', batch));
  await agent.prints('Synced node info');
  wine.write('C:\\close', '');
  await becomes('left');
  expect(await agent.ended).toBe(0);
  expect(agent.output()).not.toContain('reloading');
});
