// The agents of `npm run cluster`: their names, ports and configuration.
import { execFileSync } from 'node:child_process';
import { randomBytes, randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './setup.mjs';

const NAMES = ['server-1', 'server-2', 'server-3', 'client-1', 'client-2'];
const SERVERS = 3;
export const DATACENTERS_MAX = 5;

export const folder = join(root, '.tribune/cluster');
export const tribune = join(root, 'packages/cli/bin/tribune.cjs');

/** Below the ports that the system gives to clients. */
function portsOf(datacenter, i, isSecure) {
  const base = 8500 + datacenter * 100 + i * 20;
  return {
    http: isSecure ? -1 : base,
    https: isSecure ? base + 1 : -1,
    grpc: isSecure ? -1 : base + 2,
    grpc_tls: isSecure ? base + 7 : -1,
    dns: base + 3,
    serf_lan: base + 4,
    serf_wan: i < SERVERS ? base + 5 : -1,
    server: base + 6,
  };
}

/** Token, gossip key and certificates. They are made once, so that the cluster can be started again. */
function secretsFor(datacenters) {
  mkdirSync(folder, { recursive: true });
  const path = join(folder, 'secrets.json');
  if (!existsSync(path)) {
    const secrets = { token: randomUUID(), encrypt: randomBytes(32).toString('base64') };
    writeFileSync(path, JSON.stringify(secrets), { mode: 0o600 });
  }
  const create = (...args) => execFileSync(process.execPath, [tribune, 'tls', ...args], { cwd: folder });
  if (!existsSync(join(folder, 'consul-agent-ca.pem'))) create('ca', 'create');
  for (const name of datacenters)
    for (const kind of ['server', 'client'])
      if (!existsSync(join(folder, `${name}-${kind}-consul-0.pem`)))
        create('cert', 'create', `-${kind}`, `-dc=${name}`);
  return JSON.parse(readFileSync(path, 'utf8'));
}

/** Access control with default deny, and TLS on all ports that have it. */
function security({ token, encrypt }, datacenter, kind) {
  const file = (name) => join(folder, name);
  return {
    encrypt,
    acl: {
      enabled: true,
      default_policy: 'deny',
      // One token for everything, because all agents belong to the same user. Elsewhere each agent has its own.
      tokens: { initial_management: token, agent: token, dns: token, replication: token },
    },
    tls: {
      defaults: {
        ca_file: file('consul-agent-ca.pem'),
        cert_file: file(`${datacenter}-${kind}-consul-0.pem`),
        key_file: file(`${datacenter}-${kind}-consul-0-key.pem`),
        verify_outgoing: true,
      },
      internal_rpc: { verify_incoming: true, verify_server_hostname: true },
    },
  };
}

/** Returns a program for each component of a server. Only `raft-core` has the data directory, which a combined server uses, too. */
function componentsOf({ name, ports, configuration: { data_dir, ...shared } }) {
  const owner = `127.0.0.1:${ports.server + 3}`;
  const [token, gatewayToken] = [randomUUID(), randomUUID()];
  return ['raft-core', 'gossip', 'health-runner', 'catalog-api', 'dns-gateway'].map((piece) => {
    const pieces = {
      run: [piece],
      owner,
      ...(piece !== 'dns-gateway' && { token }),
      'dns-gateway': { token: gatewayToken },
    };
    const configuration = { ...shared, pieces, ...(piece === 'raft-core' && { data_dir }) };
    return { name: `${name}/${piece}`, ports, piece, configuration };
  });
}

/** `{ name, ports, configuration }` of all agents, and the secrets of a secure cluster. */
export function clusterAgents({ datacenters: count, isSecure, isApart, instances = 1 }) {
  const datacenters = Array.from({ length: count }, (_, i) => `dc${i + 1}`);
  const secrets = isSecure ? secretsFor(datacenters) : undefined;
  const addressesOf = (datacenter, port) => [0, 1, 2].map((i) => `127.0.0.1:${portsOf(datacenter, i, isSecure)[port]}`);
  const agents = datacenters.flatMap((datacenter, d) =>
    NAMES.map((short, i) => {
      const name = count === 1 ? short : `${datacenter}-${short}`;
      const ports = portsOf(d, i, isSecure);
      const server = i < SERVERS;
      const configuration = {
        node_name: name,
        datacenter,
        primary_datacenter: 'dc1',
        server,
        ...(server ? { bootstrap_expect: SERVERS, pieces: { 'catalog-api': { instances } } } : {}),
        ...(server && d > 0 ? { retry_join_wan: addressesOf(0, 'serf_wan'), retry_interval_wan: '1s' } : {}),
        data_dir: join(folder, name, 'data'),
        bind_addr: '127.0.0.1',
        client_addr: '127.0.0.1',
        retry_join: addressesOf(d, 'serf_lan'),
        retry_interval: '1s',
        ports,
        ...(secrets ? security(secrets, datacenter, server ? 'server' : 'client') : {}),
      };
      return { name, ports, configuration };
    }),
  );
  return { agents: agents.flatMap((one) => (isApart && one.configuration.server ? componentsOf(one) : one)), secrets };
}
