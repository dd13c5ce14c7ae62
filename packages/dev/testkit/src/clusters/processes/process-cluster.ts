import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { AgentPorts, AgentProcess } from '../../agents/agent-process';
import { eventually } from '../../eventually';
import { type AgentAuthority, agentAuthority } from '../certificates';
import { type ClusterDescription, summaryOf } from '../description';
import { TOKENS } from '../production-shape';
import { AgentFactory } from './agent-factory';
import { createAgentToken, createDnsToken, createTenants, useAgentToken } from './provisioning';
import { describeProcesses, type Member, type ProcessRequest } from './request';
import { noteForFailures } from './running-test';

/** One datacenter of real processes. The servers are `s0`, `s1` and so on, and the client agents `c0`, `c1` and so on. */
export class ProcessCluster {
  readonly description: ClusterDescription;
  /** It holds the certificates. */
  readonly directory: string;
  readonly agents: AgentProcess[] = [];
  readonly servers: AgentProcess[] = [];
  readonly clientAgents: AgentProcess[] = [];
  private readonly factory: AgentFactory;
  private authority: AgentAuthority | undefined;

  private constructor(private readonly request: ProcessRequest) {
    this.description = describeProcesses(request);
    this.directory = request.directory ?? mkdtempSync(join(tmpdir(), 'tribune-cluster-'));
    mkdirSync(this.directory, { recursive: true });
    this.factory = new AgentFactory(this.description, request, this.directory);
    noteForFailures(summaryOf(this.description));
  }

  /** Writes the files of all agents, and starts none. */
  static async create(request: ProcessRequest = {}): Promise<ProcessCluster> {
    const cluster = new ProcessCluster(request);
    await cluster.orDispose(cluster.prepare());
    return cluster;
  }

  static async start(request: ProcessRequest = {}): Promise<ProcessCluster> {
    return (await ProcessCluster.create(request)).start();
  }

  get datacenter(): string {
    return this.factory.datacenter;
  }

  get running(): AgentProcess[] {
    return this.servers.filter((server) => server.isRunning);
  }

  /** Starts the servers, creates the tokens and tenants, and starts the client agents. A failure ends all processes. */
  async start(): Promise<this> {
    await this.orDispose(this.launch());
    return this;
  }

  /** Creates a further server, which the caller starts. Add one agent at a time. */
  async addServer(settings: object = {}): Promise<AgentProcess> {
    return this.add(await this.factory.reserve(true), settings);
  }

  /** The same for a client agent. Unless it has its own `acl` block, the servers must run, because it needs a token. */
  async addClientAgent(settings: object = {}): Promise<AgentProcess> {
    const agent = await this.add(await this.factory.reserve(false), settings);
    if (!('acl' in settings)) await this.admit(agent);
    return agent;
  }

  /** Resolves when every running server answers reads, and a majority agrees on the leader. */
  async ready(): Promise<void> {
    await Promise.all(this.running.map((server) => server.ready()));
    await this.leader();
  }

  /** Starts the agents that do not run, and resolves when all are ready. Tests that share a cluster begin with it. */
  async revive(agents: readonly AgentProcess[] = this.agents): Promise<void> {
    await Promise.all(agents.map((agent) => agent.revive()));
    await this.leader();
  }

  /** Resolves when the catalog has all nodes as they will stay. */
  async registered(): Promise<void> {
    for (const agent of this.agents) await agent.registered(this.description.hasAcls ? TOKENS.operator : '');
  }

  /** Returns the server that itself and a majority name as leader. */
  leader(among: readonly AgentProcess[] = this.running): Promise<AgentProcess> {
    return eventually('a leader that a majority names', async () => {
      const names = await Promise.all(among.map((server) => this.namedBy(server)));
      const votes = (server: AgentProcess): number => names.filter((name) => name === server).length;
      return among.find((server, i) => names[i] === server && votes(server) * 2 > this.servers.length);
    });
  }

  followersOf(leader: AgentProcess): AgentProcess[] {
    return this.servers.filter((server) => server !== leader);
  }

  /** Returns the agent's number in the network. */
  indexOf(agent: AgentProcess): number {
    return this.agents.indexOf(agent);
  }

  serverAddresses(port: keyof AgentPorts): string[] {
    return this.factory.serverAddresses(port);
  }

  async dispose(): Promise<void> {
    await Promise.all(this.agents.map((agent) => agent.dispose()));
    await this.factory.network.close?.();
    if (!this.request.directory) rmSync(this.directory, { recursive: true, force: true });
  }

  private async prepare(): Promise<void> {
    const { servers, clientAgents, hasTls } = this.description;
    if (hasTls) await this.writeCertificates();
    const members: Member[] = [];
    while (members.length < servers + clientAgents) members.push(await this.factory.reserve(members.length < servers));
    for (const member of members) await this.add(member);
    await this.factory.network.open?.(this.agents);
  }

  private async writeCertificates(): Promise<void> {
    const { directory, datacenter } = this;
    // Loading it takes long, and most tests that import this package need no certificate.
    const x509 = require('@tribune/formats/x509') as typeof import('@tribune/formats/x509');
    this.authority = this.request.primary?.authority ?? (await agentAuthority(x509, directory, Date.now()));
    for (const role of ['server', 'client'] as const) {
      const files = await this.authority(datacenter, { role, directory, isLocal: true });
      for (const [path, text] of Object.entries(files)) writeFileSync(path, text, { mode: 0o600 });
    }
  }

  private async add(member: Member, settings?: object): Promise<AgentProcess> {
    const agent = await this.factory.create(member, settings);
    this.agents.push(agent);
    (member.isServer ? this.servers : this.clientAgents).push(agent);
    return agent;
  }

  private async launch(): Promise<void> {
    const { hasAcls, hasTenants } = this.description;
    await this.revive(this.servers);
    if (hasAcls) for (const server of this.servers) await server.accepts(TOKENS.operator);
    if (hasTenants && !this.request.primary) await createTenants(await this.leader());
    if (this.needsToken('dns')) await createDnsToken(await this.leader(), this.description);
    for (const agent of this.agents) await this.admit(agent);
    if (this.needsToken('agent')) for (const server of this.servers) await useAgentToken(server, this.indexOf(server));
    await this.revive();
  }

  private async admit(agent: AgentProcess): Promise<void> {
    if (this.needsToken('agent'))
      await createAgentToken(await this.leader(), this.indexOf(agent), agent.name, this.datacenter);
  }

  private needsToken(purpose: 'agent' | 'dns'): boolean {
    const { primary, tokens = {} } = this.request;
    return this.description.hasAcls && !primary && !(purpose in tokens);
  }

  private async namedBy({ http }: AgentProcess): Promise<AgentProcess | undefined> {
    const answer = await http.send('GET', '/v1/status/leader').catch(() => undefined);
    const address = answer?.status === 200 ? (JSON.parse(answer.text) as string) : '';
    return this.servers.find((server) => this.factory.addressOf(this.indexOf(server), 'server') === address);
  }

  private async orDispose(step: Promise<void>): Promise<void> {
    try {
      await step;
    } catch (error) {
      await this.dispose();
      throw error;
    }
  }
}
