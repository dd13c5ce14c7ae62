// `node packages/dev/acceptance/frozen/freeze.mjs COMMIT` builds a commit, and keeps what its agents store. See README.md.
import { hash } from 'node:crypto';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { binaryOf, eventually } from '@tribune/testkit';
import { create } from 'tar';
import { checkout } from '../../tooling/suites/release-checkout.mjs';
import { agentsOf, ROOT_TOKEN, startAll } from './agents.mjs';
import * as records from './records.mjs';
import { rejectClusters } from './rejection.mjs';

/** @typedef {import('@tribune/testkit').AgentProcess} Agent */

/** Agents write coordinates, uses of tokens and stored answers on timers. */
const TIMERS_MS = 75_000;
const FROZEN = ['server', 'secondary', 'client', 'founded'];

/** @type {(this: { Kind?: string }, key: string, value: unknown) => unknown} */
function toExpect(key, value) {
  // A later version gives a proxy a virtual address.
  if (key === 'ModifyIndex' && this.Kind === 'connect-proxy') return undefined;
  return typeof value === 'string' && value.length > 10_000 ? hash('sha256', value) : value;
}

/** @type {string[]} */
const refused = [];

/** @type {(agent: Agent, ...request: records.Request) => Promise<any>} */
async function send({ http }, line, body) {
  const [method, path] = line.split(' ');
  const bytes = typeof body === 'object' && !Buffer.isBuffer(body) ? JSON.stringify(body) : body;
  const { status, text } = await http.send(method, `/v1/${path}`, bytes);
  if (status === 200) return text === '' ? true : JSON.parse(text);
  refused.push(`${line} ${body?.Kind ?? ''}: ${status} ${text.slice(0, 160).trim()}`);
}

/** @type {(server: Agent, peer: Agent) => Promise<void>} */
async function peerWith(server, peer) {
  const Proxy = { DestinationServiceName: 'api' };
  const gateway = { Kind: 'mesh-gateway', Service: 'gateway', Port: 8443 };
  for (const Service of [gateway, { Service: 'api' }, { Kind: 'connect-proxy', Service: 'api-proxy', Port: 81, Proxy }])
    await send(peer, 'PUT catalog/register', { Node: 'far', Address: '10.2.0.1', Service });
  const Services = [{ Name: 'api', Consumers: [{ Peer: 'west' }] }];
  await send(peer, 'PUT config', { Kind: 'exported-services', Name: 'default', Services });
  for (const PeerName of ['west', 'deleted']) {
    const token = await send(peer, 'POST peering/token', { PeerName });
    if (token) await send(server, 'POST peering/establish', { PeerName, ...token });
  }
}

/** Returns whether the build has tenants. @type {(agents: Record<string, Agent>) => Promise<boolean>} */
async function fill({ server, secondary, client, peer, founded }) {
  for (const request of records.SERVER_WRITES) await send(server, ...request);
  const { ID } = await send(server, 'PUT session/create', {
    Node: 'db1',
    Checks: [],
    Behavior: 'delete',
    LockDelay: '20s',
  });
  await send(server, `PUT kv/lock?acquire=${ID}`, 'held');
  await peerWith(server, peer);
  await rejectClusters(server, ROOT_TOKEN);
  const [switchOn, ...inTenants] = records.TENANT_WRITES;
  const hasTenants = Boolean(await send(server, ...switchOn));
  await sleep(3_000);
  for (const request of hasTenants ? inTenants : []) await send(server, ...request);
  for (const request of records.FOUNDED_WRITES) await send(founded, ...request);
  for (const request of records.CLIENT_WRITES) await send(client, ...request);
  if (hasTenants) await send(client, ...records.TENANT_CLIENT_WRITE);
  // This is more than one snapshot of Raft, so that the directory has a snapshot and a log.
  for (let at = 0; at < 150; at++) await send(secondary, `PUT kv/many/${at}`, `${at}`);
  await client.dns.resolve4('db.service.consul');
  await server.http.send('GET', '/v1/kv/empty?token=22222222-2222-4222-8222-222222222222');
  await sleep(TIMERS_MS);
  // A peer that is away cannot confirm a deletion, which is therefore stored.
  await peer.kill();
  await send(server, 'DELETE peering/deleted');
  return hasTenants;
}

/** @type {(agent: Agent, file: string) => Promise<void>} */
async function saveSnapshot({ host, ports }, file) {
  const response = await fetch(`http://${host}:${ports.http}/v1/snapshot`);
  if (!response.ok) throw new Error(await response.text());
  writeFileSync(file, Buffer.from(await response.arrayBuffer()));
}

/** Leaves out what the build lacks. @type {(agent: Agent, paths: readonly string[]) => Promise<object>} */
async function responsesOf(agent, paths) {
  const entries = [];
  for (const path of paths) entries.push([path, await send(agent, `GET ${path}`)]);
  return Object.fromEntries(entries);
}

/** These are the responses of the same build after a restart, so they show only what it has stored. */
async function expectations(/** @type {Record<string, Agent>} */ { server, secondary, client }, hasTenants) {
  client.start();
  await sleep(5_000);
  const storedAnswer = await client.dns.resolve4('db.service.consul').catch(() => undefined);
  await startAll([server, secondary]);
  await eventually('the client agent has a server', () => client.http.json('/v1/catalog/node/db1'));
  const hasJournal = 'Versions' in (await send(server, 'GET kv/flags?history'));
  return {
    storedAnswer,
    state: await responsesOf(server, [...records.STATE_READS, ...(hasTenants ? records.TENANT_READS : [])]),
    journal: hasJournal ? await responsesOf(server, records.JOURNAL_READS) : {},
    secondary: await responsesOf(secondary, records.SECONDARY_READS),
    client: await responsesOf(client, records.CLIENT_READS.slice(0, hasTenants ? undefined : -1)),
  };
}

/** Gives a server the CA of a new cluster, with the code of that build. @type {(build: string, server: Agent) => Promise<void>} */
async function installCa(build, { folder }) {
  const { newClusterCa, writeClusterCa } = await import(
    join(build, 'packages/cli/node_modules/@tribune/authority/dist/cluster/index.js')
  );
  const { systemClock: clock, systemRandom: random } = await import(
    join(build, 'packages/cli/node_modules/@tribune/platform/dist/index.js')
  );
  mkdirSync(join(folder, 'data'));
  writeClusterCa(join(folder, 'data'), await newClusterCa('', { clock, random }));
}

const [commit] = process.argv.slice(2);
const program = binaryOf(checkout(commit));
const work = mkdtempSync(join(tmpdir(), 'tribune-freeze-'));
const kept = join(work, 'kept');
const agents = agentsOf(commit, program, work);
try {
  await installCa(checkout(commit), agents.founded);
  await startAll(Object.values(agents));
  const hasTenants = await fill(agents);
  mkdirSync(kept);
  await saveSnapshot(agents.server, join(kept, 'backup.snap'));
  await saveSnapshot(agents.secondary, join(kept, 'secondary.snap'));
  await saveSnapshot(agents.founded, join(kept, 'founded.snap'));
  // No build leaves the cluster at this signal.
  await Promise.all(FROZEN.map((name) => agents[name].process.stop('SIGQUIT')));
  // The ballast only reserves space on the disk.
  const isStored = (/** @type {string} */ path) => !/\.sock$|\/(sockets|ballast)$/.test(path);
  for (const name of FROZEN) cpSync(agents[name].folder, join(kept, name), { recursive: true, filter: isStored });
  writeFileSync(join(kept, 'expected.json'), JSON.stringify(await expectations(agents, hasTenants), toExpect, 1));
  writeFileSync(join(kept, 'refused.txt'), refused.map((line) => `${line}\n`).join(''));
  const archive = new URL(`${commit.slice(0, 8)}.tar.gz`, import.meta.url).pathname;
  await create({ file: archive, cwd: kept, gzip: { level: 9 }, portable: true }, ['.']);
  console.log(`Wrote ${archive}. The build has refused:\n${refused.join('\n')}`);
} finally {
  await Promise.all(Object.values(agents).map((agent) => agent.dispose()));
  rmSync(work, { recursive: true });
}
