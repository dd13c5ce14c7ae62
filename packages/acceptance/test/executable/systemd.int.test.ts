import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { get, type RequestOptions } from 'node:http';
import { connect, type NetConnectOpts } from 'node:net';
import { dirname, join, relative } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually, freePorts, ROOT, TRIBUNE } from '@tribune/testkit';
import * as packets from 'dns-packet';
import { PrivateSystemd } from '../../src/private-systemd';

const UNITS = '/etc/systemd/system';
const TOKEN = '00000000-0000-4000-8000-000000000001';
const [HTTP_FILE, GRPC_FILE] = ['/var/lib/tribune/http.sock', '/var/lib/tribune/grpc.sock'];
const ADDRESSES = { http: `127.0.0.1 unix://${HTTP_FILE}`, grpc: `127.0.0.1 unix://${GRPC_FILE}` };
const WORKERS = { pieces: { 'catalog-api': { instances: 2 }, 'dns-gateway': { instances: 2 } } };

let systemd: PrivateSystemd;
/** A UDP query is lost if it reaches a worker's own socket just as that closes, so it is repeated then, as resolvers do. */
let hasWorkers = false;
let ports: Record<'http' | 'dns' | 'grpc' | 'serf_lan' | 'server', number>;

const api = async (host: string, path: string, init?: RequestInit): Promise<string> =>
  (await fetch(`http://${host}:${ports.http}/v1${path}`, init)).text();
const atServer = (path: string, init?: RequestInit): Promise<string> => api('127.0.0.2', path, init);
const isHealthy = async (): Promise<boolean> =>
  (await atServer('/health/service/web?passing').catch(() => '')).includes('"Node":"client"');
const property = (name: string): Promise<string> => systemd.systemctl('show', '--value', '-p', name, 'tribune');

function configure(directory: string, host: string, settings: object): void {
  const acl = { enabled: true, default_policy: 'deny', tokens: { initial_management: TOKEN, default: TOKEN } };
  const common = { bind_addr: host, client_addr: host, ports: { ...ports, serf_wan: -1 }, acl };
  systemd.write(`${directory}/agent.json`, JSON.stringify({ ...common, ...settings }));
}

const configureClient = (settings: object = {}): void =>
  configure('/etc/tribune.d', '127.0.0.1', {
    ...{ node_name: 'client', data_dir: '/var/lib/tribune', retry_join: ['127.0.0.2'] },
    services: [{ name: 'web', check: { tcp: `127.0.0.2:${ports.http}`, interval: '1s' } }],
    addresses: ADDRESSES,
    ...settings,
  });

beforeAll(async () => {
  const [http, dns, grpc, serf_lan, server] = await freePorts(5);
  ports = { http, dns, grpc, serf_lan, server };
  systemd = new PrivateSystemd();
  const program = join('/opt/tribune', relative(ROOT, TRIBUNE));
  systemd.write('/programs/tribune', `#!/bin/sh\nexec /opt/node/node ${program} "$@"\n`);
  systemd.write(`${UNITS}/tribune.service`, readFileSync(join(ROOT, 'deploy/systemd/tribune.service'), 'utf8'));
  systemd.write(`${UNITS}/tribune.service.d/log.conf`, '[Service]\nStandardOutput=append:/var/log/client\n');
  systemd.write(`${UNITS}/server.service`, '[Service]\nExecStart=tribune agent -config-dir=/etc/server.d\n');
  const alone = { node_name: 'server', data_dir: '/var/lib/server', server: true, bootstrap_expect: 1 };
  configure('/etc/server.d', '127.0.0.2', alone);
  configureClient();
  // The unit hides /home and /tmp, where the checkout may be.
  await systemd.boot({ '/opt/tribune': ROOT, '/opt/node': dirname(process.execPath) });
  await systemd.systemctl('start', 'server');
  await eventually('a leader', async () => (await atServer('/status/leader').catch(() => '')).includes(':'));
  await systemd.systemctl('start', 'tribune');
  await eventually('the instance', isHealthy);
});
afterEach(() => void (hasWorkers = false));
afterAll(() => systemd.dispose());

const readAt = (target: RequestOptions): Promise<unknown> =>
  new Promise((resolve, reject) =>
    get({ ...target, path: '/v1/health/service/web', agent: false }, (response) =>
      text(response).then((body) => (response.statusCode === 200 ? resolve(body) : reject(new Error(body))), reject),
    ).on('error', reject),
  );

const connectTo = (target: NetConnectOpts): Promise<unknown> =>
  new Promise((resolve, reject) => {
    const socket = connect(target, () => resolve(socket.destroy())).on('error', reject);
  });

/** Node's resolver waits at most five seconds, which is less than workers need to start on a busy machine. */
async function resolveWeb(): Promise<void> {
  const socket = createSocket('udp4');
  const query = packets.encode({ id: 1, questions: [{ type: 'A', name: 'web.service.consul' }] });
  socket.connect(ports.dns, '127.0.0.1', () => socket.send(query));
  const repeating = hasWorkers ? setInterval(() => socket.send(query), 2_000) : undefined;
  const received = once(socket, 'message', { signal: AbortSignal.timeout(60_000) });
  const [response] = (await received.finally(() => {
    clearInterval(repeating);
    socket.close();
  })) as [Buffer];
  if (!packets.decode(response).answers?.length) throw new Error('no record');
}

/** Each request has a connection of its own. */
const PROBES: Record<string, () => Promise<unknown>> = {
  http: () => readAt({ host: '127.0.0.1', port: ports.http }),
  dns: resolveWeb,
  dnsByTcp: () => connectTo({ host: '127.0.0.1', port: ports.dns }),
  grpc: () => connectTo({ host: '127.0.0.1', port: ports.grpc }),
  httpByFile: () => readAt({ socketPath: systemd.pathOf(HTTP_FILE) }),
  grpcByFile: () => connectTo({ path: systemd.pathOf(GRPC_FILE) }),
};

/** Restarts the client agent while clients use it, and returns their errors. */
async function errorsOfRestart(): Promise<string[]> {
  const errors: string[] = [];
  let isOver = false;
  const clients = Object.entries(PROBES).map(async ([name, probe]) => {
    while (!isOver) {
      await probe().catch((error: Error) => errors.push(`${name}: ${error.message}`));
      await sleep(20);
    }
  });
  const before = await property('MainPID');
  await systemd.systemctl('restart', 'tribune');
  isOver = true;
  await Promise.all(clients);
  expect(await property('MainPID')).not.toBe(before);
  return errors;
}

async function expectInvisibleRestart(): Promise<void> {
  await api('127.0.0.1', '/session/create', { method: 'PUT' });
  const seen = (): Promise<string[]> =>
    Promise.all(['/session/list', '/health/service/web'].map((path) => atServer(path)));
  await eventually('the tagged addresses', async () => (await seen())[1].includes('lan_ipv4'));
  const before = await seen();
  expect(await errorsOfRestart()).toEqual([]);
  expect(await seen()).toEqual(before);
  expect(await property('NFileDescriptorStore')).toBe('0');
}

test('a restart refuses no client, and changes nothing that the server sees', expectInvisibleRestart);

test('so it is without RestartKillSignal, which systemd before 244 lacks', async () => {
  const overrideWith = async (settings: string): Promise<void> => {
    systemd.write(`${UNITS}/tribune.service.d/signal.conf`, `[Service]\n${settings}\n`);
    await systemd.systemctl('daemon-reload');
  };
  await overrideWith('RestartKillSignal=SIGTERM');
  await expectInvisibleRestart();
  await systemd.systemctl('stop', 'tribune');
  await eventually('the removal', async () => (await atServer('/catalog/node/client')).trim() === 'null');
  await overrideWith('');
  await systemd.systemctl('start', 'tribune');
  await eventually('the instance', isHealthy);
});

test.each([
  ['workers', WORKERS],
  ['workers at a wildcard', { ...WORKERS, addresses: { ...ADDRESSES, dns: '0.0.0.0' } }],
  ['a process for each component', { layout: 'processes' }],
])('the sockets of %s are held, whether the agent has opened or inherited them', async (_case, settings) => {
  await systemd.systemctl('reset-failed');
  // The server has the former port at its own address.
  ports = { ...ports, dns: (await freePorts(1))[0] };
  configureClient(settings);
  hasWorkers = 'pieces' in settings;
  await systemd.systemctl('kill', '--signal=KILL', '--kill-who=main', 'tribune');
  await systemd.systemctl('restart', 'tribune');
  await eventually('the agent', () => PROBES.http());
  await systemd.systemctl('reset-failed');
  expect([...(await errorsOfRestart()), ...(await errorsOfRestart())]).toEqual([]);
  configureClient({ ...settings, pieces: undefined, layout: undefined });
  expect(await errorsOfRestart()).toEqual([]);
  expect(await property('NRestarts')).toBe('0');
});

test('a restart can change the address, also to a wildcard, whose sockets are held, too', async () => {
  await systemd.systemctl('reset-failed');
  // The server has the former port at its own address.
  ports = { ...ports, dns: (await freePorts(1))[0] };
  configureClient();
  await systemd.systemctl('restart', 'tribune');
  configureClient({ addresses: { ...ADDRESSES, dns: '0.0.0.0' } });
  await systemd.systemctl('restart', 'tribune');
  expect(await errorsOfRestart()).toEqual([]);
  expect(await property('NRestarts')).toBe('0');
});

test('a stop leaves the cluster, and closes the ports', async () => {
  await systemd.systemctl('stop', 'tribune');
  await eventually('the removal', async () => (await atServer('/catalog/node/client')).trim() === 'null');
  await expect(PROBES.http()).rejects.toThrow('ECONNREFUSED');
  expect([HTTP_FILE, GRPC_FILE].filter((path) => existsSync(systemd.pathOf(path)))).toEqual([]);
});

test('the agent takes the sockets of a socket unit, and names unused ones', async () => {
  await systemd.systemctl('reset-failed');
  const [unused] = await freePorts(1);
  const streams = [ports.http, ports.dns, ports.grpc, unused].map((port) => `ListenStream=127.0.0.1:${port}\n`);
  systemd.write(`${UNITS}/tribune.socket`, `[Socket]\n${streams.join('')}ListenDatagram=127.0.0.1:${ports.dns}\n`);
  configureClient();
  await systemd.systemctl('daemon-reload');
  await systemd.systemctl('start', 'tribune.socket');
  await PROBES.grpc();
  await eventually('the instance', isHealthy);
  expect(await errorsOfRestart()).toEqual([]);
  configureClient(WORKERS);
  expect(await errorsOfRestart()).toEqual([]);
  expect(systemd.read('/var/log/client')).toContain(`the agent does not listen at 127.0.0.1:${unused}/tcp`);
});

test('the watchdog restarts an agent that hangs or has a worker that does, and no other', async () => {
  configureClient(WORKERS);
  await systemd.systemctl('reset-failed');
  systemd.write(`${UNITS}/tribune.service.d/watchdog.conf`, '[Service]\nWatchdogSec=5\n');
  await systemd.systemctl('daemon-reload');
  await systemd.systemctl('restart', 'tribune');
  await sleep(7_000);
  expect(await property('NRestarts')).toBe('0');
  await systemd.systemctl('kill', '--signal=STOP', '--kill-who=main', 'tribune');
  await eventually('the restart', async () => (await property('NRestarts')) === '1');
  await eventually('the next agent', async () => (await property('ActiveState')) === 'active');
  await systemd.systemctl('kill', '--signal=STOP', 'tribune');
  await systemd.systemctl('kill', '--signal=CONT', '--kill-who=main', 'tribune');
  await eventually('the second restart', async () => (await property('NRestarts')) === '2');
});
