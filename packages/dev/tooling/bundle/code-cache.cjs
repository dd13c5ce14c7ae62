// code-cache.cjs FOLDER: runs an agent and some commands from the bundle for a moment, and keeps what V8 compiled for them.
const { mkdtempSync, rmSync, writeSync } = require('node:fs');
const { once } = require('node:events');
const { createServer } = require('node:net');
const { tmpdir } = require('node:os');
const { join } = require('node:path');
const { setFlagsFromString } = require('node:v8');

const { load, writeCodeCaches } = require(join(process.argv[2], 'load-bundle.js'));
load('startup');
const { runCommandLine } = load('command');

/** This is enough for an emulated processor, too. */
const TIMEOUT_MS = 120_000;
const POLL_MS = 20;
const folder = mkdtempSync(join(tmpdir(), 'tribune-code-cache-'));

/** Ports that were free a moment ago. All are held until the last is known, so that they differ. */
async function freePorts(count) {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => server.address().port);
  await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
  return ports;
}

async function configuration() {
  const [dns, grpc, server, serf, http] = await freePorts(5);
  const socket = process.platform === 'win32' ? undefined : `unix://${join(folder, 'http')}`;
  process.env.CONSUL_HTTP_ADDR = socket ?? `127.0.0.1:${http}`;
  return `addresses { http = "${socket ?? '127.0.0.1'}" }
    ports { http = ${http} dns = ${dns} grpc = ${grpc} server = ${server} serf_lan = ${serf} serf_wan = -1 }`;
}

/** Runs a command as if it were the command line of this process. The result is its exit code. */
async function tribune(...words) {
  process.argv = [process.execPath, 'tribune', ...words];
  return runCommandLine();
}

function end(problem) {
  rmSync(folder, { recursive: true, force: true });
  // `process.stderr` is silenced.
  if (problem) writeSync(2, `no code cache, programs start more slowly: ${problem}\n`);
  process.exit(0);
}

async function train() {
  // V8 drops the compiled code of functions that have not run for a while: here, of all that run only at the start.
  setFlagsFromString('--no-flush-bytecode');
  setTimeout(() => end(`the agent did not answer within ${TIMEOUT_MS} ms`), TIMEOUT_MS);
  const config = await configuration();
  for (const stream of [process.stdout, process.stderr]) stream.write = () => true;
  const agent = tribune('agent', '-dev', '-bind=127.0.0.1', '-log-level=error', '-hcl', config);
  void agent.then(() => end('the agent did not start'));
  while ((await tribune('kv', 'put', 'key', 'value')) !== 0)
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  await tribune('kv', 'get', 'key');
  await tribune('members');
  await tribune('info');
  await tribune('catalog', 'nodes', '-service=consul');
  // A cache is for the flags under which it was written.
  setFlagsFromString('--flush-bytecode');
  writeCodeCaches();
  end();
}

train().catch((error) => end(error.message));
