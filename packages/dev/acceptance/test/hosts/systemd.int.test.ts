// These tests cover the unit and the Debian package beyond the checklist, on a client agent in production shape. They run in this order.
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '@tribune/testkit';
import { WORKERS } from '../../src/lab/checklist';
import { ARTIFACTS, bootWithReleases, installation } from '../../src/lab/hosts/artifacts';
import { startInProductionShape } from '../../src/lab/hosts/production-shape';
import { prints } from '../../src/lab/shell';

const UNITS = '/etc/systemd/system';
const [HTTP_FILE, GRPC_FILE] = ['/var/lib/tribune/http.sock', '/var/lib/tribune/grpc.sock'];
const ADDRESSES = { http: `127.0.0.1 unix://${HTTP_FILE}`, grpc: `127.0.0.1 unix://${GRPC_FILE}` };

let cluster, web, application;

const configure = (settings = {}) => web.write('/etc/tribune.d/zz.json', { addresses: ADDRESSES, ...settings });
const atServer = (path) => cluster.first.request('GET', path);
const restart = () => web.run('systemctl reset-failed; systemctl restart tribune');
const becomes = (name, value) =>
  eventually(`${name}=${value}`, async () => (await web.property(name)) === value, { pauseMs: 1000 });

async function override(settings) {
  await web.write(`${UNITS}/tribune.service.d/override.conf`, `[Service]\n${settings}\n`);
  await web.run('systemctl daemon-reload');
}

async function stop() {
  await web.run('systemctl stop tribune; systemctl reset-failed');
  await eventually('the removal', async () => (await atServer('/catalog/node/web-1')) === null);
}

async function start() {
  await web.run('systemctl start tribune');
  await cluster.healthy();
}

beforeAll(async () => {
  ({ web } = cluster = await bootWithReleases());
  await cluster.onAll(installation(ARTIFACTS['the Debian package']));
  await configure();
  await startInProductionShape(cluster);
  application = await cluster.applicationOn(web);
});
afterAll(() => cluster?.lab.dispose());

/** A UDP query is lost if it reaches a worker's own socket just as that closes, so it is repeated then, as resolvers do. */
async function failuresOfRestart(hasWorkers = false) {
  const before = await web.property('MainPID');
  const probes = [['health'], ['health', HTTP_FILE], ['dns', 8600, hasWorkers ? 30 : 1]];
  const failures = await application.during(restart, [
    ...probes,
    ...[8600, 8502, GRPC_FILE].map((one) => ['connect', one]),
  ]);
  expect(await web.property('MainPID')).not.toBe(before);
  expect(await web.property('NRestarts')).toBe('0');
  return failures;
}

async function expectInvisibleRestart() {
  const seen = async () => JSON.stringify(await atServer('/health/service/web'));
  await eventually('the tagged addresses', async () => (await seen()).includes('lan_ipv4'));
  const before = await seen();
  expect(await failuresOfRestart()).toEqual([]);
  expect(await seen()).toEqual(before);
  expect(await web.property('NFileDescriptorStore')).toBe('0');
}

test('a restart refuses no client, and changes nothing that the server sees', expectInvisibleRestart);

test('so it is without RestartKillSignal, which systemd before 244 lacks', async () => {
  await override('RestartKillSignal=SIGTERM');
  await expectInvisibleRestart();
  await stop();
  await override('');
  await start();
});

test('the agent may write no core dump', async () => {
  expect(await web.property('LimitCORE')).toBe('0');
});

test.each([
  ['workers', WORKERS],
  ['workers at a wildcard', { ...WORKERS, addresses: { ...ADDRESSES, dns: '0.0.0.0' } }],
  ['a process for each component', { layout: 'processes' }],
])('the sockets of %s are held, whether the agent has opened or inherited them', async (_case, settings) => {
  const hasWorkers = 'pieces' in settings;
  await stop();
  await configure(settings);
  await start();
  expect([...(await failuresOfRestart(hasWorkers)), ...(await failuresOfRestart(hasWorkers))]).toEqual([]);
  await configure({ ...settings, pieces: undefined, layout: undefined });
  expect(await failuresOfRestart(hasWorkers)).toEqual([]);
});

test('a restart can change the port and the address, also to a wildcard, whose sockets are held, too', async () => {
  await configure({ ports: { dns: 8653 } });
  await restart();
  expect(await web.run('ss -lntu')).not.toContain(':8600');
  await configure();
  await restart();
  await configure({ addresses: { ...ADDRESSES, dns: '0.0.0.0' } });
  await restart();
  expect(await failuresOfRestart()).toEqual([]);
});

test('a stop leaves the cluster, and closes the ports', async () => {
  await stop();
  expect(await web.run('ss -lntu; ls /var/lib/tribune')).not.toMatch(/:8[356]0\d\b|\.sock/);
});

test('an agent without a certificate starts while the servers are away, and says what it waits for', async () => {
  await web.cutLink();
  await web.run('find /var/lib/tribune -mindepth 1 ! -name node-id -delete; systemctl start tribune');
  expect(await web.property('StatusText')).toContain('Waiting for a certificate');
  await web.restoreLink();
  await cluster.healthy();
  expect([await web.property('StatusText'), await web.property('NRestarts')]).toEqual(['', '0']);
});

test('the agent takes the sockets of a socket unit, and names unused ones', async () => {
  await stop();
  const streams = [8500, 8600, 8502, 8999].map((port) => `ListenStream=127.0.0.1:${port}\n`);
  await web.write(`${UNITS}/tribune.socket`, `[Socket]\n${streams.join('')}ListenDatagram=127.0.0.1:8600\n`);
  await configure();
  await web.run('systemctl daemon-reload; systemctl start tribune.socket; : > /dev/tcp/127.0.0.1/8502');
  await cluster.healthy();
  expect(await failuresOfRestart()).toEqual([]);
  await configure(WORKERS);
  expect(await failuresOfRestart()).toEqual([]);
  expect(await web.journal()).toContain('the agent does not listen at 127.0.0.1:8999/tcp');
  await web.run(`systemctl stop tribune.socket tribune; rm ${UNITS}/tribune.socket`);
});

test('the watchdog restarts an agent whose worker hangs, and no other', async () => {
  await configure(WORKERS);
  await override('WatchdogSec=5');
  await restart();
  await sleep(7_000);
  expect(await web.property('NRestarts')).toBe('0');
  await web.run('systemctl kill --signal=STOP tribune; systemctl kill --signal=CONT --kill-who=main tribune');
  await becomes('NRestarts', '1');
  await becomes('ActiveState', 'active');
});

test('a removal leaves the cluster and keeps the files, and a purge keeps only those of the operator', async () => {
  await cluster.healthy();
  await web.run('apt-get remove --yes tribune');
  await prints(cluster.first, 'tribune members', /web-1 .* left/);
  await web.run('grep encrypt /etc/tribune.d/tribune.hcl; test -e /var/lib/tribune/node-id');
  await web.run('apt-get purge --yes tribune');
  expect(await web.run('ls -d /var/*/tribune /etc/tribune.d/*.hcl /etc/tribune.d/role.json 2> /dev/null || true')).toBe(
    '/etc/tribune.d/role.json\n/var/log/tribune\n',
  );
});
