import { readFileSync } from 'node:fs';
import { get } from 'node:http';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '@tribune/testkit';
import { freePorts } from '../../src/agent-process';
import { ROOT, TRIBUNE } from '../../src/child';
import { freshResolver } from '../../src/dns-resolver';
import { PrivateSystemd } from '../../src/private-systemd';

const UNITS = '/etc/systemd/system';
const TOKEN = '00000000-0000-4000-8000-000000000001';

let systemd: PrivateSystemd;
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
    ...settings,
  });

beforeAll(async () => {
  const [http, dns, grpc, serf_lan, server] = await freePorts(5);
  ports = { http, dns, grpc, serf_lan, server };
  systemd = new PrivateSystemd();
  systemd.write('/programs/tribune', `#!/bin/sh\nexec ${process.execPath} ${TRIBUNE} "$@"\n`);
  systemd.write(`${UNITS}/tribune.service`, readFileSync(join(ROOT, 'deploy/systemd/tribune.service'), 'utf8'));
  systemd.write(`${UNITS}/tribune.service.d/log.conf`, '[Service]\nStandardOutput=append:/var/log/client\n');
  systemd.write(`${UNITS}/server.service`, '[Service]\nExecStart=tribune agent -config-dir=/etc/server.d\n');
  const alone = { node_name: 'server', data_dir: '/var/lib/server', server: true, bootstrap_expect: 1 };
  configure('/etc/server.d', '127.0.0.2', alone);
  configureClient();
  await systemd.boot(ROOT, process.execPath.replace(/\/node$/, ''));
  await systemd.systemctl('start', 'server');
  await eventually('a leader', async () => (await atServer('/status/leader').catch(() => '')).includes(':'));
  await systemd.systemctl('start', 'tribune');
  await eventually('the instance', isHealthy);
});
afterAll(() => systemd.dispose());

/** Each request has a connection of its own. */
const PROBES: Record<string, () => Promise<unknown>> = {
  http: () =>
    new Promise((resolve, reject) =>
      get(`http://127.0.0.1:${ports.http}/v1/health/service/web`, { agent: false }, (response) =>
        response.resume().statusCode === 200 ? resolve(200) : reject(new Error(`status ${response.statusCode}`)),
      ).on('error', reject),
    ),
  dns: () => freshResolver(`127.0.0.1:${ports.dns}`).resolve4('web.service.consul'),
  grpc: () =>
    new Promise((resolve, reject) => {
      const socket = connect(ports.grpc, '127.0.0.1', () => resolve(socket.destroy())).on('error', reject);
    }),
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

test('a restart refuses no client, and changes nothing that the server sees', async () => {
  await api('127.0.0.1', '/session/create', { method: 'PUT' });
  const seen = (): Promise<string[]> =>
    Promise.all(['/session/list', '/health/service/web'].map((path) => atServer(path)));
  await eventually('the tagged addresses', async () => (await seen())[1].includes('lan_ipv4'));
  const before = await seen();
  expect(await errorsOfRestart()).toEqual([]);
  expect(await seen()).toEqual(before);
  expect(await property('NFileDescriptorStore')).toBe('0');
});

test('a restart can change the address, also to a wildcard, whose sockets are held, too', async () => {
  await systemd.systemctl('reset-failed');
  // The server has the former port at its own address.
  ports = { ...ports, dns: (await freePorts(1))[0] };
  configureClient();
  await systemd.systemctl('restart', 'tribune');
  configureClient({ addresses: { dns: '0.0.0.0' } });
  await systemd.systemctl('restart', 'tribune');
  expect(await errorsOfRestart()).toEqual([]);
  expect(await property('NRestarts')).toBe('0');
});

test('a stop leaves the cluster, and closes the ports', async () => {
  await systemd.systemctl('stop', 'tribune');
  await eventually('the removal', async () => (await atServer('/catalog/node/client')).trim() === 'null');
  await expect(PROBES.http()).rejects.toThrow('ECONNREFUSED');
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
  expect(systemd.read('/var/log/client')).toContain(`the agent does not listen at 127.0.0.1:${unused}/tcp`);
});

test('the watchdog restarts an agent that hangs, and no other', async () => {
  systemd.write(`${UNITS}/tribune.service.d/watchdog.conf`, '[Service]\nWatchdogSec=5\n');
  await systemd.systemctl('daemon-reload');
  await systemd.systemctl('restart', 'tribune');
  await sleep(7_000);
  expect(await property('NRestarts')).toBe('0');
  await systemd.systemctl('kill', '--signal=STOP', 'tribune');
  await eventually('the restart', async () => (await property('NRestarts')) === '1');
  await eventually('the next agent', async () => (await property('ActiveState')) === 'active');
});
