import { join } from 'node:path';
import { joinHostPort } from '@tribune/platform';
import { AgentProcess } from '@tribune/testkit';
import { wordsOf } from '../agents/comparison';
import { certificatesOf, GOSSIP_KEY, KEY_EXCHANGE, portsOf, ROOT_TOKEN, secretOf, SERVERS, type Plan } from './plan';

/** Returns a real server or client agent with ACLs that deny by default, mutual TLS and encrypted gossip. */
export function securedAgent(plan: Plan, name: string, host: string, role: 'server' | 'client'): AgentProcess {
  // Linux shares the cores between sessions, so a server in one of its own is not starved by the load.
  const launch = { program: wordsOf(plan.program), logFile: logOf(plan, name), isDetached: role === 'server' };
  return AgentProcess.inFolder(join(plan.directory, name), configuration(plan, name, host, role), launch);
}

export const logOf = (plan: Plan, name: string): string => join(plan.directory, `${name}.log`);

function configuration(plan: Plan, name: string, host: string, role: 'server' | 'client') {
  const ports = portsOf(plan);
  const isServer = role === 'server';
  // The default of 50 certificates per second would set the pace of a large mesh, as it does with Consul.
  const connect = { enabled: true, ca_config: { csr_max_per_second: 10_000 } };
  return {
    node_name: name,
    bind_addr: host,
    client_addr: host,
    log_level: 'info',
    ports: { ...ports, dns: -1, serf_wan: -1, grpc: -1, ...(!isServer && { grpc_tls: -1 }) },
    retry_join: SERVERS.map((server) => joinHostPort(server, ports.serf_lan)),
    retry_interval: '1s',
    encrypt: GOSSIP_KEY.toString('base64'),
    // All clients have the same address here, and the process that runs a third of them can be slow to respond.
    limits: {
      rpc_handshake_timeout: '30s',
      http_max_conns_per_client: 100_000,
      rpc_max_conns_per_client: 100_000,
      grpc_max_conns_per_client: 0,
    },
    acl: {
      enabled: true,
      default_policy: 'deny',
      tokens: isServer ? { initial_management: ROOT_TOKEN, agent: ROOT_TOKEN } : { agent: secretOf(name) },
    },
    tls: {
      defaults: { ...certificatesOf(plan, role), verify_outgoing: true, tls_ecdh_curves: KEY_EXCHANGE },
      internal_rpc: { verify_incoming: true, verify_server_hostname: true },
    },
    ...(isServer && { server: true, bootstrap_expect: SERVERS.length, connect }),
  };
}
