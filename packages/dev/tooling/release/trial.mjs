// Before a release is finished, its images start in the container engine that has built them, and store a key.
import { spawn, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { COMPONENTS } from '../containers/engine.mjs';
import { check } from './release-error.mjs';

const WAIT_MS = 180_000;
const RETRY_MS = 500;
const STOP_MS = 30_000;
const SERVER = `server = true, bootstrap = true, bind_addr = "127.0.0.1", data_dir = "/tribune/data", ports { grpc = 8502 }
  node_name = "trial", node_id = "${randomUUID()}"`;

/** Runs a command to its end. One that hangs fails. */
function run([command, ...argv]) {
  const options = { encoding: 'utf8', timeout: WAIT_MS, killSignal: 'SIGKILL' };
  const { status, stdout, stderr, error } = spawnSync(command, argv, options);
  return { isOk: status === 0, output: stdout, problem: error?.message ?? stdout + stderr };
}

function start([command, ...argv]) {
  const child = spawn(command, argv);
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
async function storeKey(name, { programs, probes, kv }) {
  const running = programs.map((program) => start(program));
  const deadline = Date.now() + WAIT_MS;
  async function succeed(command) {
    for (;;) {
      const { isOk, output, problem } = run(command);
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
