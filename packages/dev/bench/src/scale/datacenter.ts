import { readFileSync } from 'node:fs';
import { type AgentProcess, eventually, ProcessCluster } from '@tribune/testkit';
import { treeCpuSeconds, treeMemoryMiB } from '../agents/agent';
import { Api, inParallel } from './api';
import {
  allMembers,
  APP_TOKEN,
  DATABASE,
  databaseAddress,
  portsOf,
  proxyOf,
  ROOT_TOKEN,
  SERVERS,
  type Plan,
} from './plan';
import { logOf, serversOf } from './secured-agent';

const APP_RULES = `service_prefix "" { policy = "write" } node_prefix "" { policy = "read" } session_prefix "" { policy = "write" }`;
const FAILURE_LINE = /member failed, marking health critical: member=(\S+)/g;
const WRITERS = 64;

/** Three real servers, and what an operator does with them. */
export class Datacenter {
  readonly api: Api;
  /** The CPU time of processes that were killed. */
  private pastCpuSeconds = 0;
  private changes = 0;

  private constructor(
    private readonly plan: Plan,
    readonly servers: readonly AgentProcess[],
  ) {
    this.api = new Api(SERVERS, portsOf(plan).http, ROOT_TOKEN);
  }

  static async create(plan: Plan): Promise<Datacenter> {
    return new Datacenter(plan, (await ProcessCluster.create(serversOf(plan))).servers);
  }

  async start(): Promise<void> {
    const { api, plan } = this;
    for (const server of this.servers) server.start();
    await api.read('/acl/token/self?consistent');
    await api.write('PUT', '/acl/policy', { Name: 'app', Rules: APP_RULES });
    await api.write('PUT', '/acl/token', { SecretID: APP_TOKEN, Policies: [{ Name: 'app' }] });
    if (plan.kind === 'proxies')
      await inParallel(allMembers(plan), WRITERS, (member) =>
        api.write('PUT', '/catalog/register', proxyOf(plan, member)),
      );
  }

  /** Moves the instance that every member follows, and returns the number of this change. */
  async change(): Promise<number> {
    const change = ++this.changes;
    const Service = { Service: DATABASE, Address: databaseAddress(change), Port: 5432, Connect: { Native: true } };
    await this.api.read('/acl/token/self?consistent');
    await this.api.write('PUT', '/catalog/register', { Node: 'database', Address: '10.0.0.2', Service });
    return change;
  }

  leader(): Promise<AgentProcess> {
    return eventually('a leader', async () => {
      const address = await this.api.read<string>('/status/leader');
      return this.servers.find(({ host }) => address.startsWith(`${host}:`));
    });
  }

  async kill(server: AgentProcess): Promise<void> {
    if (server.isRunning) this.pastCpuSeconds += treeCpuSeconds(server.process.pid);
    await server.kill();
  }

  /** Each election increases it. */
  async term(): Promise<number> {
    const { Stats } = await this.api.read<{ Stats: { raft: { term: string } } }>('/agent/self');
    return Number(Stats.raft.term);
  }

  /** The nodes that a leader has marked as failed so far, once for each time. */
  failures(): readonly string[] {
    return this.servers.flatMap(({ name }) =>
      [...readFileSync(logOf(this.plan, name), 'utf8').matchAll(FAILURE_LINE)].map(([, node]) => node!),
    );
  }

  cpuSeconds(): number {
    return this.pids.reduce((sum, pid) => sum + treeCpuSeconds(pid), this.pastCpuSeconds);
  }

  /** The memory of the largest server, with its xDS workers. */
  memoryMiB(): number {
    return Math.max(0, ...this.pids.map(treeMemoryMiB));
  }

  private get pids(): number[] {
    return this.servers.filter((server) => server.isRunning).map((server) => server.process.pid);
  }
}
