#!/usr/bin/env node
// `npm run cluster`: three servers and two clients on loopback, each in its own process. Data is stored in
// .tribune/cluster. A process that ends is restarted after 3 s.
import { closeSync, mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { get as getHttp } from 'node:http';
import { get as getHttps } from 'node:https';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { clusterAgents, DATACENTERS_MAX, folder } from './cluster-agents.mjs';
import { spawnAgent, onStop } from './lifeline.mjs';
import { setUpAgent } from './setup.mjs';

const RESTART_MS = 3000;
/** The commands that are shown also work later. */
const READY_MS_MAX = 30_000;
const USAGE = `usage: npm run cluster -- [--fresh] [--secure] [--apart] [--datacenters N] [--instances N]

--fresh          deletes the data of earlier runs first
--secure         access control with default deny, TLS and encrypted gossip
--apart          each component of a server in a process of its own
--datacenters N  so many datacenters with five agents each, at most ${DATACENTERS_MAX}
--instances N    so many processes for the HTTP API of each server, or auto`;

function readOptions() {
  try {
    const flag = { type: 'boolean', default: false };
    const datacenters = { type: 'string', default: '1' };
    const instances = { type: 'string', default: '1' };
    const { values } = parseArgs({
      options: { fresh: flag, secure: flag, apart: flag, help: flag, datacenters, instances },
    });
    const count = Number(values.datacenters);
    if (!Number.isInteger(count) || count < 1 || count > DATACENTERS_MAX)
      throw new Error(`--datacenters must be 1 to ${DATACENTERS_MAX}`);
    const several = values.instances === 'auto' ? 'auto' : Number(values.instances);
    if (values.apart && several !== 1) throw new Error('--instances cannot be combined with --apart');
    if (!values.help)
      return {
        isFresh: values.fresh,
        isSecure: values.secure,
        isApart: values.apart,
        datacenters: count,
        instances: several,
      };
    console.log(USAGE);
    process.exit(0);
  } catch (error) {
    console.error(`${error.message}\n\n${USAGE}`);
    process.exit(1);
  }
}

let stopping = false;
const running = new Map();

function start(agent) {
  const { name, configuration } = agent;
  const home = join(folder, name);
  mkdirSync(home, { recursive: true });
  writeFileSync(join(home, 'agent.json'), JSON.stringify(configuration, null, 2), { mode: 0o600 });
  const log = openSync(join(home, 'log'), 'a');
  const child = spawnAgent([`-config-file=${join(home, 'agent.json')}`], log);
  closeSync(log);
  running.set(name, child);
  child.on('exit', (code, signal) => {
    running.delete(name);
    if (stopping) return;
    const reason = signal ?? errorIn(join(home, 'log')) ?? `exit ${code}`;
    console.log(`${name} ended (${reason}); restarting in ${RESTART_MS / 1000} s`);
    setTimeout(
      () => stopping || (start(agent), console.log(`${name} restarted, pid ${running.get(name).pid}`)),
      RESTART_MS,
    );
  });
}

/** The error with which an agent ended, if it wrote one. */
const errorIn = (log) =>
  readFileSync(log, 'utf8')
    .trimEnd()
    .split('\n')
    .at(-1)
    .match(/^==> (.*)/)?.[1];

/** Resolves when the agent answers, which needs a leader and, with access control, the token. */
async function untilReady({ ports }, secrets) {
  const get = ports.http > 0 ? getHttp : getHttps;
  const ca = secrets && readFileSync(join(folder, 'consul-agent-ca.pem'));
  const options = { ca, agent: false, timeout: 1_000, headers: secrets ? { 'X-Consul-Token': secrets.token } : {} };
  const status = () =>
    new Promise((resolve) => {
      const request = get(`${addressOf(ports)}/v1/session/list`, options, (answer) => {
        answer.resume();
        resolve(answer.statusCode);
      });
      request.on('timeout', () => request.destroy()).on('error', resolve);
    });
  for (const endMs = Date.now() + READY_MS_MAX; Date.now() < endMs && !stopping; await sleep(100))
    if ((await status()) === 200) return;
}

const addressOf = ({ http, https }) => (http > 0 ? `http://127.0.0.1:${http}` : `https://127.0.0.1:${https}`);

function describe(agents, secrets) {
  const width = Math.max(...agents.map(({ name }) => name.length)) + 3;
  console.log(`\n${'agent'.padEnd(width)}pid      HTTP                      DNS    log`);
  for (const { name, ports, piece } of agents) {
    const log = join('.tribune/cluster', name, 'log');
    const pid = String(running.get(name)?.pid).padEnd(9);
    const of = (server, text) => ((piece ?? server) === server ? String(text) : '');
    const served = of('catalog-api', addressOf(ports)).padEnd(26) + of('dns-gateway', ports.dns).padEnd(7);
    console.log(`${name.padEnd(width)}${pid}${served}${log}`);
  }
  const [first] = agents;
  const last = agents.findLast(({ configuration }) => configuration.datacenter === first.configuration.datacenter);
  const access = secrets
    ? `  export CONSUL_HTTP_ADDR=${addressOf(first.ports)} CONSUL_CACERT=$PWD/.tribune/cluster/consul-agent-ca.pem
  export CONSUL_HTTP_TOKEN=${secrets.token}     # may do everything
`
    : '';
  console.log(`
Try, from the project's folder:
${access}  node_modules/.bin/tribune members
  node_modules/.bin/tribune operator ${first.piece ? 'components' : 'raft list-peers'}
  node_modules/.bin/tribune kv put -http-addr=${addressOf(last.ports)} greeting hello    # through a client agent
  node_modules/.bin/tribune kv get greeting
  kill -9 PID                                                    # of the leader; write again at once
Ctrl-C stops all; the data stays in .tribune/cluster.`);
}

function stop() {
  if (stopping) return;
  stopping = true;
  for (const agent of running.values()) agent.kill('SIGTERM');
  const kill = setTimeout(() => running.forEach((agent) => agent.kill('SIGKILL')), 10_000);
  const wait = setInterval(() => {
    if (running.size > 0) return;
    clearInterval(wait);
    clearTimeout(kill);
  }, 50);
}

const options = readOptions();
await setUpAgent();
if (options.isFresh) rmSync(folder, { recursive: true, force: true });
const { agents, secrets } = clusterAgents(options);
agents.forEach(start);
onStop(stop);
await untilReady(agents.at(-1), secrets);
if (!stopping) describe(agents, secrets);
