// The agents whose data is frozen. Each format has its own addresses, because they are part of the data.
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { AgentProcess } from '@tribune/testkit';
import { FOREVER } from './records.mjs';

export const ROOT_TOKEN = '11111111-1111-4111-8111-111111111111';

const PORTS = { http: 8500, grpc: 8502, dns: 8600, serf_lan: 8301, serf_wan: 8302, server: 8300 };
const tokens = { initial_management: ROOT_TOKEN, default: ROOT_TOKEN, agent: ROOT_TOKEN, replication: ROOT_TOKEN };
const ACL = { enabled: true, default_policy: 'deny', enable_token_persistence: true, tokens };

const SHARED = {
  encrypt: Buffer.alloc(32, 1).toString('base64'),
  retry_interval: '1s',
  acl: ACL,
  connect: { enabled: true },
  limits: { kv_max_value_size: 2 << 20, txn_max_req_len: 2 << 20 },
};
const SERVER = { server: true, bootstrap_expect: 1, journal: { retention: FOREVER } };

/** @type {(address: (name: string) => string) => Record<string, object>} */
const settingsOf = (address) => ({
  server: SERVER,
  secondary: {
    ...SERVER,
    ...{ datacenter: 'dc2', primary_datacenter: 'dc1', retry_join_wan: [address('server')] },
    ...{ acl: { ...ACL, enable_token_replication: true }, raft_snapshot_threshold: 100 },
    kv_replication: [{ source: 'dc1', prefix: 'app/', both_ways: true }],
  },
  client: { retry_join: [address('server')], stored_answers: { max_age: FOREVER, services: ['db'] } },
  peer: SERVER,
  founded: { ...SERVER, cluster_ca: true, auto_encrypt: { allow_tls: true } },
});

/** Leaves out the settings that the build refuses. @type {(program: string, settings: object, folder: string) => object} */
function knownOf(program, settings, folder) {
  const file = join(folder, 'probe.json');
  let known = { data_dir: folder, bind_addr: '127.0.0.1' };
  for (const [key, value] of Object.entries(settings)) {
    writeFileSync(file, JSON.stringify({ ...known, [key]: value }));
    const { status, stdout, stderr } = spawnSync(process.execPath, [program, 'validate', file]);
    if (status === 0) known = { ...known, [key]: value };
    else console.log(`Without ${key}: ${stdout.toString().trim()} ${stderr.toString().trim()}`);
  }
  return known;
}

/** @type {(commit: string, program: string, work: string) => Record<string, AgentProcess>} */
export function agentsOf(commit, program, work) {
  const network = `127.${Number.parseInt(commit.slice(0, 2), 16) || 1}.${Number.parseInt(commit.slice(2, 4), 16)}`;
  /** @type {(name: string) => string} */
  const address = (name) => `${network}.${['server', 'secondary', 'client', 'peer', 'founded'].indexOf(name) + 1}`;
  const agents = Object.entries(settingsOf(address)).map(([name, own]) => {
    const folder = join(work, name);
    mkdirSync(folder);
    const place = { node_name: name, bind_addr: address(name), client_addr: address(name), ports: PORTS };
    // The path is relative, so that the archive names no directory of this machine.
    const settings = { ...knownOf(program, { ...SHARED, ...own }, work), ...place, data_dir: `${name}/data` };
    return [name, AgentProcess.inFolder(folder, settings, { program })];
  });
  process.chdir(work);
  return Object.fromEntries(agents);
}

/** @type {(agents: readonly AgentProcess[]) => Promise<void>} */
export async function startAll(agents) {
  for (const agent of agents) {
    await agent.start().ready();
    await agent.registered();
  }
}
