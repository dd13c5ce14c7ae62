import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import {
  AgentProcess,
  AS_OPERATOR,
  eventually,
  freePort,
  ProcessCluster,
  type ProcessRequest,
  textOf,
  TOKENS,
} from '@tribune/testkit';

const REPLICATION_RULES = 'acl = "write" operator = "write" service_prefix "" { policy = "read" intentions = "read" }';

/** Sends an operator's request, such as `PUT /config`. It must be idempotent, because it is repeated after a leader change. */
export async function ask<T>(agent: AgentProcess, line: string, body?: object): Promise<T> {
  const [method, path] = line.split(' ') as [string, string];
  const data = Buffer.isBuffer(body) ? body : JSON.stringify(body);
  const send = async (): Promise<string> =>
    textOf(line, await agent.http.send(method, `/v1${path}`, data, AS_OPERATOR));
  return JSON.parse((await eventually(line, send, { pauseMs: 500, timeoutMs: 90_000 })) || 'null') as T;
}

/** A node that fails during its restart would rightly lose its traffic. */
const SETTINGS = { gossip_lan: { suspicion_mult: 30 }, connect: { enabled: true } };

/** Creates a token with these rules, and returns its secret. */
export async function tokenWith(server: AgentProcess, Rules: string): Promise<string> {
  const { ID } = await ask<{ ID: string }>(server, 'PUT /acl/policy', { Name: randomUUID(), Rules });
  return (await ask<{ SecretID: string }>(server, 'PUT /acl/token', { Policies: [{ ID }] })).SecretID;
}

/** Three servers and a client agent in `dc1`, the secondary datacenter `dc2`, and the cluster `east`, all with ACLs and TLS. */
export class Clusters {
  servers: readonly AgentProcess[] = [];
  client!: AgentProcess;
  secondary!: AgentProcess;
  peer!: AgentProcess;
  private readonly all: ProcessCluster[] = [];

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
    const primary = await this.add('dc1', 3);
    this.servers = primary.servers;
    const pieces = { 'catalog-api': { instances: workers } };
    this.client = (await primary.addClientAgent({ node_name: 'client', pieces })).start();
    this.peer = (await this.add('east', 1, { settingsOf: () => ({ node_name: 'peer' }) })).servers[0]!;
    const tokens = { replication: await tokenWith(this.primary, REPLICATION_RULES) };
    const settingsOf = (): object => ({ node_name: 'secondary' });
    this.secondary = (await this.add('dc2', 1, { primary, tokens, settingsOf })).servers[0]!;
    await this.client.accepts(TOKENS.operator);
  }

  /** Starts the agents that are down, and waits until all of them serve. */
  async revive(): Promise<void> {
    await Promise.all(this.agents.map((agent) => agent.revive()));
  }

  async stop(): Promise<void> {
    for (const agent of this.agents) agent.http.close();
    await Promise.all(this.agents.map((agent) => agent.kill()));
  }

  private get agents(): AgentProcess[] {
    return this.all.flatMap(({ agents }) => agents);
  }

  private async add(datacenter: string, servers: number, request: ProcessRequest = {}): Promise<ProcessCluster> {
    const cluster = await ProcessCluster.start({
      datacenter,
      servers,
      clientAgents: 0,
      program: this.program,
      directory: join(this.directory, datacenter),
      hasAutoEncrypt: false,
      portsOf: async (index) => ({
        ...(await AgentProcess.choosePorts()),
        grpc_tls: index < servers ? await freePort() : -1,
      }),
      settings: SETTINGS,
      ...request,
    });
    this.all.push(cluster);
    return cluster;
  }
}
