// Before a release is finished, each of its artefacts that can run on this machine starts an agent and stores a key.
import { spawn, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { COMPONENTS } from '../containers/engine.mjs';
import { isInstalled } from '../suites/requirements.mjs';
import { check } from './release-error.mjs';

const WAIT_MS = 180_000;
const RETRY_MS = 500;
const STOP_MS = 30_000;
const SERVER = `server = true, bootstrap = true, bind_addr = "127.0.0.1", data_dir = "/tribune/data", ports { grpc = 8502 }
  node_name = "trial", node_id = "${randomUUID()}"`;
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

/** Runs a command to its end. One that hangs fails. */
function run([command, ...argv], cwd) {
  const options = { cwd, encoding: 'utf8', timeout: WAIT_MS, killSignal: 'SIGKILL' };
  const { status, stdout, stderr, error } = spawnSync(command, argv, options);
  return { isOk: status === 0, output: stdout, problem: error?.message ?? stdout + stderr };
}

function start([command, ...argv], cwd) {
  const child = spawn(command, argv, { cwd });
  const state = { log: '', hasEnded: false };
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (state.log += text));
  child.on('error', (error) => (state.log += error.message));
  const ended = new Promise((resolve) => child.once('close', resolve)).then(() => (state.hasEnded = true));
  const stop = () => {
    child.kill();
    setTimeout(() => child.kill('SIGKILL'), STOP_MS).unref();
    return ended;
  };
  return Object.assign(state, { stop });
}

/** While all `programs` run, each of the `probes` must succeed, and then the commands that `kv` returns. */
async function storeKey(name, { programs, probes = [], kv, cwd }) {
  const running = programs.map((program) => start(program, cwd));
  const deadline = Date.now() + WAIT_MS;
  async function succeed(command) {
    for (;;) {
      const { isOk, output, problem } = run(command, cwd);
      await delay(RETRY_MS);
      const ended = running.filter(({ hasEnded }) => hasEnded);
      const logs = (ended.length > 0 ? ended : running).map(({ log }) => log).join('');
      check(ended.length === 0 && (isOk || Date.now() < deadline), `${name} did not store a key:\n${logs}${problem}`);
      if (isOk) return output;
    }
  }
  try {
    for (const command of [...probes, kv('put', 'color', 'blue')]) await succeed(command);
    check((await succeed(kv('get', 'color'))) === 'blue\n', `${name} did not return the key that it stored.`);
    console.error(`${name} starts and stores a key.`);
  } finally {
    await Promise.all(running.map(({ stop }) => stop()));
  }
}

async function tryPackage(file, { unpack, program }) {
  const name = basename(file);
  const cwd = mkdtempSync(join(tmpdir(), 'tribune-trial-'));
  try {
    const { isOk, problem } = run(['sh', '-c', unpack, file], cwd);
    check(isOk, `${name} could not be unpacked:\n${problem}`);
    const [http, server, gossip] = await freePorts(3);
    const ports = `ports { http = ${http} server = ${server} serf_lan = ${gossip} serf_wan = -1 grpc = -1 dns = -1 }`;
    const kv = (command, ...words) => [...program, 'kv', command, `-http-addr=127.0.0.1:${http}`, ...words];
    await storeKey(name, { programs: [[...program, 'agent', '-dev', '-hcl', ports]], kv, cwd });
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

/** Throws a `ReleaseError` for the first package in the directory that fails. */
export async function tryPackages(directory) {
  for (const name of readdirSync(directory)) {
    const kind = KINDS.find((one) => one.name.test(name));
    if (kind?.canRun) await tryPackage(join(directory, name), kind);
    else if (kind) console.error(`${name} was not started: this machine cannot unpack or run it.`);
  }
}

/** The containers share one loopback interface, have no other network, and must all pass their health check. */
async function tryContainers(engine, name, images, command) {
  const containers = images.map((_, i) => `tribune-trial-${process.pid}-${i}`);
  try {
    for (const [i, image] of images.entries()) {
      const network = i === 0 ? 'none' : `container:${containers[0]}`;
      const options = ['--detach', '--pull=never', `--network=${network}`, `--name=${containers[i]}`];
      const { isOk, problem } = run([engine, 'run', ...options, image, ...command]);
      check(isOk, `${name} did not start:\n${problem}`);
    }
    await storeKey(name, {
      // Each ends when its container does.
      programs: containers.map((container) => [engine, 'logs', '--follow', container]),
      probes: containers.map((container) => [engine, 'exec', container, 'healthcheck.js']),
      kv: (...words) => [engine, 'exec', containers[0], 'tribune', 'kv', ...words],
    });
  } finally {
    for (const container of containers.toReversed()) run([engine, 'rm', '--force', '--volumes', container]);
  }
}

/** Throws a `ReleaseError` if the agent's image fails, or a server made of the images of the components. */
export async function tryImages(engine, tag) {
  const agent = `tribune/agent:${tag}`;
  await tryContainers(engine, agent, [agent], ['agent', '-dev']);
  const images = COMPONENTS.map((name) => `tribune/${name}:${tag}`);
  await tryContainers(engine, `A server of the components' images ${tag}`, images, ['-hcl', SERVER]);
}
