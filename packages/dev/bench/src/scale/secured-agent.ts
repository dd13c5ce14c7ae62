import { join } from 'node:path';
import { joinHostPort } from '@tribune/platform';
import {
  aclOf,
  type AgentPorts,
  AgentProcess,
  GOSSIP_KEY,
  loopbackFrom,
  type ProcessRequest,
  roleSettingsOf,
  tlsSettingsOf,
} from '@tribune/testkit';
import { wordsOf } from '../agents/comparison';
import { KEY_EXCHANGE, portsOf, secretOf, SERVERS, type Plan } from './plan';

const TLS_VARIANT = { hasAutoEncrypt: false, hasPublicTls: true };

/** All clients have the same address here, and the process that runs a third of them can be slow to respond. */
const LIMITS = {
  rpc_handshake_timeout: '30s',
  http_max_conns_per_client: 100_000,
  rpc_max_conns_per_client: 100_000,
  grpc_max_conns_per_client: 0,
};

/** The default of 50 certificates per second would set the pace of a large mesh, as it does with Consul. */
const CONNECT = { enabled: true, ca_config: { csr_max_per_second: 10_000 } };

export const logOf = (plan: Plan, name: string): string => join(plan.directory, `${name}.log`);

const allPortsOf = (plan: Plan): AgentPorts => ({ ...portsOf(plan), dns: -1, serf_wan: -1, grpc: -1 });

export const serversOf = (plan: Plan): ProcessRequest => ({
  ...TLS_VARIANT,
  servers: SERVERS.length,
  clientAgents: 0,
  program: wordsOf(plan.program),
  directory: plan.directory,
  // Linux shares the cores between sessions, so a server in one of its own is not starved by the load.
  isDetached: true,
  network: loopbackFrom(1),
  portsOf: () => allPortsOf(plan),
  tokens: { dns: undefined },
  settings: { limits: LIMITS, connect: CONNECT, tls: tlsOf(plan, true) },
});

/** Returns a client agent for these servers. A zone's process runs it, which knows only the plan. */
export function securedAgent(plan: Plan, name: string, host: string): AgentProcess {
  const servers = SERVERS.map((server) => joinHostPort(server, portsOf(plan).serf_lan));
  const configuration = {
    node_name: name,
    bind_addr: host,
    client_addr: host,
    ports: { ...allPortsOf(plan), grpc_tls: -1 },
    ...roleSettingsOf(false, servers),
    leave_on_terminate: true,
    retry_interval: '1s',
    encrypt: GOSSIP_KEY,
    limits: LIMITS,
    acl: aclOf(false, 0, { agent: secretOf(name), dns: undefined }),
    tls: tlsOf(plan, false),
  };
  const launch = { program: wordsOf(plan.program), logFile: logOf(plan, name) };
  return AgentProcess.inFolder(join(plan.directory, name), configuration, launch);
}

function tlsOf({ directory }: Plan, isServer: boolean): object {
  const { tls } = tlsSettingsOf(isServer, directory, TLS_VARIANT);
  return { ...tls, defaults: { ...tls.defaults, tls_ecdh_curves: KEY_EXCHANGE } };
}
