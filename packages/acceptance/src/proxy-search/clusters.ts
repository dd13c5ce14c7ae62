import { execFileSync } from 'node:child_process';
import { randomBytes, randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { AgentProcess, eventually, freePort, textOf } from '@tribune/testkit';

export const MANAGEMENT_TOKEN = randomUUID();
export const AS_OPERATOR = { 'X-Consul-Token': MANAGEMENT_TOKEN };
const REPLICATION_RULES = 'acl = "write" operator = "write" service_prefix "" { policy = "read" intentions = "read" }';

/** Sends an operator's request, such as `PUT /config`. It must be idempotent, because it is repeated after a leader change. */
export async function ask<T>(agent: AgentProcess, line: string, body?: object): Promise<T> {
  const [method, path] = line.split(' ') as [string, string];
  const data = Buffer.isBuffer(body) ? body : JSON.stringify(body);
  const send = async (): Promise<string> =>
    textOf(line, await agent.http.send(method, `/v1${path}`, data, AS_OPERATOR));
  return JSON.parse((await eventually(line, send, { pauseMs: 500, timeoutMs: 90_000 })) || 'null') as T;
}

interface Role {
  readonly datacenter: string;
  /** The number of servers in its datacenter, or 0 for a client agent. */
  readonly servers: number;
  readonly tokens: object;
  readonly settings?: object;
}

/** Creates a token with these rules, and returns its secret. */
export async function tokenWith(server: AgentProcess, Rules: string): Promise<string> {
  const { ID } = await ask<{ ID: string }>(server, 'PUT /acl/policy', { Name: randomUUID(), Rules });
  return (await ask<{ SecretID: string }>(server, 'PUT /acl/token', { Policies: [{ ID }] })).SecretID;
}

/** Three servers and a client agent in `dc1`, the secondary datacenter `dc2`, and the cluster `east`, all with ACLs and TLS. */
export class Clusters {
  readonly agents: AgentProcess[] = [];
  readonly servers: AgentProcess[] = [];
  client!: AgentProcess;
  secondary!: AgentProcess;
  peer!: AgentProcess;
  private readonly gossipKey = randomBytes(32).toString('base64');

  /** @param program the words before a command of the binary under test */
  constructor(
    readonly program: readonly string[],
    readonly directory: string,
  ) {}

  get primary(): AgentProcess {
    return this.servers.find((server) => server.isRunning)!;
  }

  /** @param workers the number of processes that serve the client agent's API */
  async start(workers: number): Promise<void> {
    this.tls('ca', 'create');
    this.tls('cert', 'create', '-client', '-dc', 'dc1');
    for (const datacenter of ['dc1', 'dc2', 'east']) this.tls('cert', 'create', '-server', '-dc', datacenter);
    const tokens = { initial_management: MANAGEMENT_TOKEN, agent: MANAGEMENT_TOKEN };
    for (const name of ['server-1', 'server-2', 'server-3'])
      this.servers.push(await this.add(name, { datacenter: 'dc1', servers: 3, tokens }));
    this.peer = await this.add('peer', { datacenter: 'east', servers: 1, tokens });
    await this.primary.accepts(MANAGEMENT_TOKEN);
    const agent = await tokenWith(
      this.primary,
      'node "client" { policy = "write" } service_prefix "" { policy = "read" }',
    );
    this.client = await this.add('client', {
      datacenter: 'dc1',
      servers: 0,
      tokens: { agent },
      settings: { pieces: { 'catalog-api': { instances: workers } } },
    });
    this.secondary = await this.add('secondary', {
      datacenter: 'dc2',
      servers: 1,
      tokens: { agent: MANAGEMENT_TOKEN, replication: await tokenWith(this.primary, REPLICATION_RULES) },
      settings: { primary_datacenter: 'dc1', retry_join_wan: this.addresses('serf_wan'), retry_interval_wan: '1s' },
    });
    for (const one of this.agents) await one.accepts(MANAGEMENT_TOKEN);
  }

  /** Starts the agents that are down, and waits until all of them serve. */
  async revive(): Promise<void> {
    await Promise.all(this.agents.map((agent) => agent.revive()));
  }

  async stop(): Promise<void> {
    for (const agent of this.agents) agent.http.close();
    await Promise.all(this.agents.map((agent) => agent.kill()));
  }

  private addresses(port: 'serf_lan' | 'serf_wan'): readonly string[] {
    return this.servers.map(({ ports }) => `127.0.0.1:${ports[port]}`);
  }

  private tls(...words: readonly string[]): void {
    execFileSync(this.program[0]!, [...this.program.slice(1), 'tls', ...words], { cwd: this.directory });
  }

  private async add(name: string, { datacenter, servers, tokens, settings }: Role): Promise<AgentProcess> {
    const { directory, program } = this;
    const isServer = servers > 0;
    const configuration = {
      node_name: name,
      datacenter,
      bind_addr: '127.0.0.1',
      client_addr: '127.0.0.1',
      ports: { ...(await AgentProcess.choosePorts()), grpc_tls: isServer ? await freePort() : -1 },
      server: isServer,
      bootstrap_expect: servers,
      retry_join: datacenter === 'dc1' ? this.addresses('serf_lan') : [],
      retry_interval: '1s',
      encrypt: this.gossipKey,
      // A node that leaves or fails during its restart would rightly lose its traffic.
      leave_on_terminate: false,
      gossip_lan: { suspicion_mult: 30 },
      connect: { enabled: true },
      acl: { enabled: true, default_policy: 'deny', enable_token_replication: datacenter === 'dc2', tokens },
      tls: { internal_rpc: this.tlsSettings(`${datacenter}-${isServer ? 'server' : 'client'}-consul-0`) },
      ...settings,
    };
    const launch = { program, logFile: join(directory, `${name}.log`) };
    const agent = AgentProcess.inFolder(join(directory, name), configuration, launch);
    this.agents.push(agent);
    return agent.start();
  }

  private tlsSettings(certificate: string): object {
    return {
      ca_file: join(this.directory, 'consul-agent-ca.pem'),
      cert_file: join(this.directory, `${certificate}.pem`),
      key_file: join(this.directory, `${certificate}-key.pem`),
      verify_incoming: true,
      verify_outgoing: true,
      verify_server_hostname: true,
    };
  }
}
