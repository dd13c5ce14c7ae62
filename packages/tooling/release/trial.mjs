// Before a release is finished, each of its artefacts that can run on this machine starts an agent and stores a key.
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { isInstalled } from '../suites/requirements.mjs';
import { check } from './release-error.mjs';

const START_MS = 60_000;
const isLinux = process.platform === 'linux';
const { arch } = process;

/** `unpack` is a script that gets the file as `$0` in an empty directory. `program` is the command that runs there afterwards. */
const KINDS = [
  { name: new RegExp(`-linux-${arch}$`), canRun: isLinux, unpack: 'cp "$0" tribune', program: ['./tribune'] },
  {
    name: new RegExp(`-linux-${arch}\\.tar\\.gz$`),
    canRun: isLinux,
    unpack: 'tar -xzf "$0" --strip-components=1',
    program: ['bin/tribune'],
  },
  {
    name: new RegExp(`^tribune_.*_${arch === 'x64' ? 'amd64' : arch}\\.deb$`),
    canRun: isLinux && isInstalled('dpkg-deb'),
    unpack: 'dpkg-deb --extract "$0" .',
    program: ['usr/lib/tribune/node', 'usr/bin/tribune'],
  },
  {
    name: new RegExp(`\\.${arch === 'x64' ? 'x86_64' : 'aarch64'}\\.rpm$`),
    canRun: isLinux && isInstalled('rpm2cpio') && isInstalled('cpio'),
    unpack: 'rpm2cpio "$0" | cpio --extract --make-directories --quiet',
    program: ['usr/bin/tribune'],
  },
  {
    name: /^tribune-\d.*\.tgz$/,
    canRun: true,
    unpack: 'npm install --global --offline --prefix . --cache cache "$0"',
    program: ['bin/tribune'],
  },
];

async function freePorts(count) {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => server.address().port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

/** `agent` and `client` are the commands that stand for `tribune`. */
async function storeKey(name, { agent, client = agent, cwd }) {
  const [http, server, gossip] = await freePorts(3);
  const ports = `ports { http = ${http} server = ${server} serf_lan = ${gossip} serf_wan = -1 grpc = -1 dns = -1 }`;
  const running = spawn(agent[0], [...agent.slice(1), 'agent', '-dev', '-hcl', ports], { cwd });
  let log = '';
  let hasEnded = false;
  for (const stream of [running.stdout, running.stderr]) stream.on('data', (text) => (log += text));
  running.on('error', (error) => (log += error.message));
  const ended = new Promise((resolve) => running.once('close', resolve)).then(() => (hasEnded = true));
  const kv = (command, ...words) =>
    spawnSync(client[0], [...client.slice(1), 'kv', command, `-http-addr=127.0.0.1:${http}`, ...words], { cwd });
  try {
    const deadline = Date.now() + START_MS;
    while (kv('put', 'color', 'blue').status !== 0) {
      check(!hasEnded && Date.now() < deadline, `${name} did not store a key:\n${log}`);
      await delay(500);
    }
    check(String(kv('get', 'color').stdout) === 'blue\n', `${name} did not return the key that it stored:\n${log}`);
    console.error(`${name} starts and stores a key.`);
  } finally {
    running.kill();
    await ended;
  }
}

/** Throws a `ReleaseError` for the first package in the directory that fails. */
export async function tryPackages(directory) {
  for (const name of readdirSync(directory)) {
    const kind = KINDS.find((one) => one.name.test(name));
    if (!kind?.canRun) {
      if (kind) console.error(`${name} was not started: this machine cannot unpack or run it.`);
      continue;
    }
    const cwd = mkdtempSync(join(tmpdir(), 'tribune-trial-'));
    try {
      execFileSync('sh', ['-c', kind.unpack, join(directory, name)], { cwd, stdio: ['ignore', 'ignore', 2] });
      await storeKey(name, { agent: kind.program, cwd });
    } finally {
      rmSync(cwd, { recursive: true });
    }
  }
}

export function tryImage(engine, image) {
  const name = `tribune-trial-${process.pid}`;
  const agent = [engine, 'run', '--rm', '--network=none', `--name=${name}`, image];
  return storeKey(image, { agent, client: [engine, 'exec', name, 'tribune'] });
}
