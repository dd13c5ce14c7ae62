#!/usr/bin/env node
// Records again what Consul's command line does: node record.mjs <consul binary> [group...]
// Every entry of recorded/*.json keeps its `argv` and `stdin`; everything else is taken from this run.
import { execFile, spawn } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { join } from 'node:path';
import { eventually } from '@tribune/testkit';

const [consul, ...wanted] = process.argv.slice(2);
const folder = join(import.meta.dirname, 'recorded');
const AGENT = { host: '127.0.0.1', port: 39305 };
const PROXY_PORT = 39306;
const configuration = `node_name = "cnode"
encrypt = "BQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQUFBQU="
ports { http = ${AGENT.port} server = 39300 serf_lan = 39301 serf_wan = 39302 dns = -1 grpc = -1 grpc_tls = 39307 }`;

/** Another cluster, for the group `peering`. */
const PEER = { host: '127.0.0.1', port: 39315 };
const peerConfiguration = `node_name = "cnode2"
datacenter = "east"
ports { http = ${PEER.port} server = 39310 serf_lan = 39311 serf_wan = 39312 dns = -1 grpc = -1 grpc_tls = 39317 }`;
/** Requests that let the other cluster use a service. */
const exportTo = (Peer, Name) => [
  ['PUT', '/v1/agent/service/register', JSON.stringify({ Name })],
  [
    'PUT',
    '/v1/config',
    JSON.stringify({ Kind: 'exported-services', Name: 'default', Services: [{ Name, Consumers: [{ Peer }] }] }),
  ],
];

const accessControl = '\nacl { enabled = true default_policy = "deny" }';

/** The secret of the management token. */
const MANAGEMENT = '00000000-0000-4000-8000-0000000000aa';
const bootstrap = ['PUT', '/v1/acl/bootstrap', JSON.stringify({ BootstrapSecret: MANAGEMENT })];
const policy = (Name) => [
  'PUT',
  '/v1/acl/policy',
  JSON.stringify({ Name, Rules: `key_prefix "${Name}/" { policy = "write" }` }),
];

/** Requests that prepare the state for a group. */
const SETUP = {
  watch: [['PUT', '/v1/kv/wk/1', 'one']],
  acl: [],
  'acl-policy': [bootstrap],
  'acl-token': [
    bootstrap,
    policy('app'),
    policy('web'),
    ['PUT', '/v1/acl/role', '{"Name":"ops","Policies":[{"Name":"web"}]}'],
  ],
  'acl-role': [bootstrap, policy('app'), policy('web')],
  'acl-auth-method': [bootstrap],
  'acl-templated-policy': [bootstrap],
  'acl-refused': [bootstrap],
  peering: exportTo('east', 'web'),
};
/** Requests to the other cluster. What they answer can be named in arguments: `token-01`. */
const PEER_SETUP = [...exportTo('west', 'db'), ['POST', '/v1/peering/token', '{"PeerName":"west"}']];

/**
 * Ids and peering tokens that an agent chose, in the order of their appearance: recordings have numbers in their place,
 * and stay as they are.
 */
let chosen = [];
const CHOSEN = /\b(?!0000)[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b|\beyJDQSI6[\w+/]+=*/g;
const numbered = (one, at) => {
  const number = String(at + 1).padStart(2, '0');
  return one.startsWith('eyJ') ? `token-${number}` : `c${number}00000-0000-4000-8000-000000000000`;
};
const withNumbers = (text) =>
  text.replace(CHOSEN, (one) => {
    if (!chosen.includes(one)) chosen.push(one);
    return numbered(one, chosen.indexOf(one));
  });
const withIds = (text) => chosen.reduce((so, one, at) => so.replaceAll(numbered(one, at), one), text);

let exchanges = [];

function ask({ method, url, headers = {}, body, of = AGENT }) {
  return new Promise((resolve, reject) => {
    const sent = request({ ...of, method, path: url, headers }, async (response) => {
      const chunks = [];
      for await (const chunk of response) chunks.push(chunk);
      resolve({ status: response.statusCode, headers: response.headers, answer: Buffer.concat(chunks) });
    });
    sent.on('error', reject).end(body);
  });
}

/** `/v1/agent/self` is long, and most commands need no more than this of it. */
function shortened(url, answer, argv) {
  if (!url.startsWith('/v1/agent/self') || argv[0] === 'info') return answer;
  const { Config, DebugConfig } = JSON.parse(answer);
  const { Datacenter, NodeName, Version } = Config;
  if (argv[0] !== 'debug') return JSON.stringify({ Config: { Datacenter, NodeName } });
  const { ACLsEnabled, EnableDebug } = DebugConfig;
  return JSON.stringify({ Config: { Datacenter, NodeName, Version }, DebugConfig: { ACLsEnabled, EnableDebug } });
}

let argv = [];
const proxy = createServer(async (incoming, response) => {
  const chunks = [];
  for await (const chunk of incoming) chunks.push(chunk);
  const body = Buffer.concat(chunks);
  const { method, url } = incoming;
  const { 'accept-encoding': _, 'content-length': __, ...headers } = incoming.headers;
  const hasIds = /^.v1.(acl|peering)/.test(url);
  const got = hasIds
    ? await ask({ method, url: withIds(url), headers, body: withIds(body.toString()) })
    : await ask({ method, url, headers, body });
  if (hasIds) got.answer = Buffer.from(withNumbers(got.answer.toString()));
  const index = got.headers['x-consul-index'];
  exchanges.push({
    method,
    url,
    ...(body.length > 0 && { body: body.toString() }),
    status: got.status,
    ...(index !== undefined && { index }),
    answer: shortened(url, got.answer.toString(), argv),
  });
  const { 'content-length': ___, ...shown } = got.headers;
  response.writeHead(got.status, shown).end(got.answer);
});

function run({ argv: words, stdin }) {
  return new Promise((resolve) => {
    const env = { PATH: process.env.PATH, CONSUL_HTTP_ADDR: `127.0.0.1:${PROXY_PORT}`, CONSUL_HTTP_TOKEN: token };
    const child = execFile(consul, words, { env }, (error, stdout, stderr) =>
      resolve({ stdout, stderr, code: error ? error.code : 0 }),
    );
    child.stdin.end(stdin ?? '');
  });
}

let agent;
let peer;
let token = '';

const launch = (hcl) => spawn(consul, ['agent', '-dev', '-log-level=err', '-hcl', hcl], { stdio: 'ignore' });

const answers = (expected, url, of = AGENT) =>
  eventually(`${url} matches ${expected}`, async () => expected.test((await ask({ method: 'GET', url, of })).answer));

async function startAgent(isControlled) {
  agent?.kill();
  if (agent) await new Promise((resolve) => agent.once('exit', resolve));
  agent = launch(configuration + (isControlled ? accessControl : ''));
  token = isControlled ? MANAGEMENT : '';
  chosen = [];
  await answers(/cnode|:\d+/, isControlled ? '/v1/status/leader' : '/v1/coordinate/nodes');
}

async function startPeer() {
  peer = launch(peerConfiguration);
  await answers(/cnode/, '/v1/coordinate/nodes', PEER);
  await prepare(PEER_SETUP, true, PEER);
}

async function prepare(requests, hasIds, of = AGENT) {
  for (const [method, url, body] of requests) {
    const { status, answer } = await ask({ method, url, body, headers: { 'X-Consul-Token': token }, of });
    if (status !== 200) throw new Error(`${method} ${url}: ${answer}`);
    if (hasIds) withNumbers(answer.toString());
  }
}

process.on('exit', () => [agent, peer].forEach((one) => one?.kill()));
await new Promise((resolve) => proxy.listen(PROXY_PORT, '127.0.0.1', resolve));

const hasOwnAgent = (group) => /^(acl|peering)/.test(group);
const groups = readdirSync(folder)
  .map((file) => file.replace('.json', ''))
  .filter((group) => wanted.length === 0 || wanted.includes(group))
  // Groups with an agent of their own last.
  .sort((a, b) => Number(hasOwnAgent(a)) - Number(hasOwnAgent(b)) || (a < b ? -1 : 1));
for (const group of groups) {
  if (!agent || hasOwnAgent(group)) await startAgent(group.startsWith('acl'));
  if (group === 'peering') await startPeer();
  await prepare(SETUP[group] ?? [], hasOwnAgent(group));
  const file = join(folder, `${group}.json`);
  const recorded = [];
  for (const { argv: words, stdin } of JSON.parse(readFileSync(file, 'utf8'))) {
    [argv, exchanges] = [words, []];
    const outcome = await run({ argv, stdin });
    // Services arrive some time after the connection.
    if (argv[1] === 'establish' && outcome.code === 0) await answers(/"ImportedServices":\s*\[\s*"/, '/v1/peerings');
    // Both ask for it without using the answer.
    const used = exchanges.filter(({ url }) => url !== '/v1/agent/self' || !['maint', 'event'].includes(words[0]));
    recorded.push({ argv, ...(stdin !== undefined && { stdin }), exchanges: used, ...outcome });
  }
  writeFileSync(file, `${JSON.stringify(recorded, null, 2)}\n`);
}
process.exit();
