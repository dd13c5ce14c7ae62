// Runs a client agent, and hands its data directory to the pod that replaces this one.
// The agent gets SIGQUIT if it has a successor, and so does not leave the cluster. Otherwise it gets SIGTERM.
const { spawn, spawnSync } = require('node:child_process');
const { createHash } = require('node:crypto');
const { once } = require('node:events');
const fs = require('node:fs');
const { get } = require('node:http');
const { setTimeout: sleep } = require('node:timers/promises');
const { NodeHandover } = require('./node-handover.js');
const { relayDns, relayTo } = require('./relay.js');

const { POD_NAMESPACE, DAEMON_SET, NODE_NAME, RELAY_CERTIFICATES, TRIBUNE_ADMIN_SOCKET } = process.env;
const DATA = '/tribune/data';
const CONFIG = '/tribune/config';
const OWN_SETTINGS = fs.readFileSync(`${CONFIG}/agent.json`);
const NODE_ID = `${DATA}/node-id`;
/** The startup probe creates this file when the agent has reached a server, and passes while it exists. */
const CONNECTED = `${DATA}/has-connected`;
const PORT = 8309;
const HTTP_PORT = RELAY_CERTIFICATES ? 8501 : 8500;
const DNS_PORT = 8600;
/** Within this time, kube-proxy takes a deleted pod out of the Services. */
const DRAIN_MS = 5_000;
/** An agent that reaches no server in this time gives way to its predecessor, before the cluster would declare the node failed. */
const TRIAL_MS = 40_000;
const PROBES_MAX = 4;

const log = (text) => console.error(`handover: ${text}`);
const logFailure = ({ message }) => log(`failed: ${message}`);
const service = { host: `${DAEMON_SET}-handover`, port: PORT };
const onNode = new NodeHandover({ service, node: NODE_NAME, directory: DATA });

/** It is defined while the agent should run. */
let agent;
/** It resolves with whether a successor has the data. */
let handedOver;
/** The address of the pod from which the data came. */
let predecessor;
let terminated;

const isOnTrial = () => predecessor && agent && !handedOver && !fs.existsSync(CONNECTED);

function startAgent() {
  const child = spawn('docker-entrypoint.sh', process.argv.slice(2), { stdio: 'inherit' });
  const started = (agent = { child, ended: once(child, 'exit').then(([status]) => status ?? 1) });
  void started.ended.then((status) => agent === started && onAgentExit(status));
}

async function stopAgent(signal) {
  const { child, ended } = agent;
  agent = undefined;
  child.kill(signal);
  return ended;
}

async function onAgentExit(status) {
  await giveWayUnlessReady();
  process.exit(status);
}

/** A predecessor that is still there takes over again, and the next container asks it for its data anew. */
async function giveWayUnlessReady() {
  if (!isOnTrial() || !(await onNode.isKeptBy(predecessor)) || !isOnTrial()) return;
  log('failed: the agent has not become ready, so the previous pod continues');
  await stopAgent('SIGQUIT');
  onNode.discard();
  process.exit(1);
}

/** Resolves with the status of /readyz, if the agent responds. */
async function readiness() {
  const probe = get({ socketPath: TRIBUNE_ADMIN_SOCKET, path: '/readyz', signal: AbortSignal.timeout(2000) });
  const [response] = await once(probe.on('error', () => {}), 'response').catch(() => []);
  return response?.resume().statusCode;
}

/** The successor must reach a server before the rollout continues, unless this agent cannot reach one either. */
async function stopForSuccessor() {
  const isCutOff = (await readiness()) === 503;
  await stopAgent('SIGQUIT');
  if (!isCutOff) fs.rmSync(CONNECTED, { force: true });
}

const offer = () => onNode.offer((send) => (handedOver = handOver(send)));

async function handOver(send) {
  await stopForSuccessor();
  try {
    void standBy(await send());
    log('the next pod has the data');
    return true;
  } catch (error) {
    logFailure(error);
    resume();
    return false;
  }
}

function relayTls() {
  const [ca, cert, key] = ['ca.crt', 'tls.crt', 'tls.key'].map((name) => fs.readFileSync(`${RELAY_CERTIFICATES}/${name}`));
  return { ca, cert, key, servername: DAEMON_SET };
}

/** Relays until this pod ends. If the successor fails or is rolled back, the agent runs here again. */
async function standBy(host) {
  const relay = relayTo({ host, port: HTTP_PORT }, RELAY_CERTIFICATES && relayTls()).on('error', logFailure).listen(HTTP_PORT);
  const dns = new AbortController();
  for (const listener of relayDns(DNS_PORT, { host, port: DNS_PORT }, dns.signal)) listener.on('error', logFailure);
  for (let misses = 0; misses < PROBES_MAX; await sleep(1000)) misses = (await onNode.isKeptBy(host)) ? 0 : misses + 1;
  if (terminated) return;
  relay.close().closeAllConnections();
  dns.abort();
  resume();
}

/** The ConfigMap may by now have the settings with which the successor has failed. */
function pinSettings() {
  const directory = (process.env.TRIBUNE_CONFIG_DIR = '/tmp/config');
  fs.rmSync(directory, { recursive: true, force: true });
  fs.mkdirSync(directory);
  fs.writeFileSync(`${directory}/agent.json`, OWN_SETTINGS);
  for (const name of fs.readdirSync(CONFIG))
    if (name !== 'agent.json' && !name.startsWith('..')) fs.symlinkSync(`${CONFIG}/${name}`, `${directory}/${name}`);
}

function resume() {
  pinSettings();
  log('this pod continues');
  fs.writeFileSync(CONNECTED, '');
  handedOver = undefined;
  startAgent();
  void offerOnceSettled();
}

/** An agent that is still starting cannot tell whether the servers are away, which decides about the next trial. */
async function offerOnceSettled() {
  const endMs = performance.now() + TRIAL_MS;
  while (performance.now() < endMs && (await readiness()) !== 200) await sleep(1000);
  if (!terminated) offer();
}

async function terminate() {
  await giveWayUnlessReady();
  onNode.offer(undefined);
  if (await handedOver) return sleep(DRAIN_MS, 0);
  return agent ? stopAgent('SIGTERM') : 0;
}

/**
 * A pod with an invalid configuration fails before it stops its predecessor. `tribune validate` also refuses settings with which an
 * agent runs, so this asks the agent itself: given an unknown flag, every release lists all its problems and exits.
 */
function validate() {
  const unknown = '-only-list-problems';
  const { stderr } = spawnSync('docker-entrypoint.sh', [...process.argv.slice(2), '-log-file=', unknown], { encoding: 'utf8' });
  const problems = stderr.split('\n').filter((line) => line.startsWith('==> ') && !line.includes(unknown));
  if (problems.length === 0) return;
  console.error(problems.join('\n'));
  process.exit(1);
}

async function receive() {
  // A container that restarts in its pod still has its data.
  if (fs.existsSync(NODE_ID)) return;
  validate();
  predecessor = await onNode.receive();
  setTimeout(giveWayUnlessReady, TRIAL_MS);
  log(predecessor ? 'received the data of the previous pod' : 'this node has no previous pod');
}

/** With the same ID, the cluster accepts the agent at once even if no data has arrived. */
function ensureNodeId() {
  const hash = createHash('sha256').update(`${POD_NAMESPACE}/${DAEMON_SET}/${NODE_NAME}`).digest('hex');
  const id = hash.match(/(.{8})(.{4})(.{4})(.{4})(.{12})/).slice(1).join('-');
  if (!fs.existsSync(NODE_ID)) fs.writeFileSync(NODE_ID, id, { mode: 0o600 });
}

async function main() {
  process.on('SIGTERM', () => (terminated ??= terminate().then(process.exit)));
  for (const signal of ['SIGHUP', 'SIGINT', 'SIGQUIT']) process.on(signal, () => agent?.child.kill(signal));
  await onNode.listen(PORT);
  await receive().catch((error) => {
    logFailure(error);
    // The predecessor continues, and the next container asks it again.
    if (error.isInterrupted) process.exit(1);
  });
  ensureNodeId();
  startAgent();
  offer();
}

void main();
