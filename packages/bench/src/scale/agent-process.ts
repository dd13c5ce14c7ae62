import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { joinHostPort } from '@tribune/platform';
import { certificatesOf, GOSSIP_KEY, KEY_EXCHANGE, portsOf, ROOT_TOKEN, secretOf, SERVERS, type Plan } from './plan';

/** A real server or client agent with ACLs that deny by default, mutual TLS and encrypted gossip. It keeps its data over a restart. */
export class AgentProcess {
  readonly log: string;
  private readonly file: string;
  private child: ChildProcess | undefined;

  constructor(
    private readonly plan: Plan,
    readonly name: string,
    readonly host: string,
    private readonly role: 'server' | 'client',
  ) {
    this.log = join(plan.directory, `${name}.log`);
    this.file = join(plan.directory, `${name}.json`);
    writeFileSync(this.file, JSON.stringify(configuration(plan, name, host, role)));
  }

  get pid(): number | undefined {
    return this.child?.pid;
  }

  start(): void {
    const [program = '', ...words] = this.plan.program.split(' ');
    const log = openSync(this.log, 'a');
    const env = { ...process.env, CHECKPOINT_DISABLE: '1' };
    // Linux shares the cores between sessions, so a server in one of its own is not starved by the load.
    const detached = this.role === 'server';
    this.child = spawn(program, [...words, 'agent', `-config-file=${this.file}`], {
      stdio: ['ignore', log, log],
      env,
      detached,
    });
    closeSync(log);
  }

  /** Sends the signal at once, and resolves when the process has ended. */
  async kill(): Promise<void> {
    const { child } = this;
    this.child = undefined;
    if (child?.kill('SIGKILL')) await once(child, 'exit');
  }
}

function configuration(plan: Plan, name: string, host: string, role: 'server' | 'client'): object {
  const ports = portsOf(plan);
  const isServer = role === 'server';
  // The default of 50 certificates per second would set the pace of a large mesh, as it does with Consul.
  const connect = { enabled: true, ca_config: { csr_max_per_second: 10_000 } };
  return {
    node_name: name,
    bind_addr: host,
    client_addr: host,
    data_dir: join(plan.directory, name),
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
