import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { treeCpuSeconds, treeMemoryMiB } from '../agents/agent';
import { AgentProcess } from './agent-process';
import { Api, inParallel } from './api';
import {
  allMembers,
  APP_TOKEN,
  DATABASE,
  databaseAddress,
  portsOf,
  proxyOf,
  ROOT_TOKEN,
  serverName,
  SERVERS,
  type Plan,
} from './plan';

const APP_RULES = `service_prefix "" { policy = "write" } node_prefix "" { policy = "read" } session_prefix "" { policy = "write" }`;
const FAILURE_LINE = /member failed, marking health critical: member=(\S+)/g;
const WRITERS = 64;

/** Three real servers, and what an operator does with them. */
export class Datacenter {
  readonly servers: readonly AgentProcess[];
  readonly api: Api;
  /** The CPU time of processes that were killed. */
  private pastCpuSeconds = 0;
  private changes = 0;

  constructor(private readonly plan: Plan) {
    const [program = '', ...words] = plan.program.split(' ');
    for (const command of ['tls ca create', 'tls cert create -server', 'tls cert create -client'])
      execFileSync(program, [...words, ...command.split(' ')], { cwd: plan.directory, stdio: 'ignore' });
    this.servers = SERVERS.map((host, place) => new AgentProcess(plan, serverName(place), host, 'server'));
    this.api = new Api(SERVERS, portsOf(plan).http, ROOT_TOKEN);
  }

  async start(): Promise<void> {
    const { api, plan } = this;
    for (const server of this.servers) server.start();
    await api.insist('PUT', '/acl/policy', { Name: 'app', Rules: APP_RULES });
    await api.insist('PUT', '/acl/token', { SecretID: APP_TOKEN, Policies: [{ Name: 'app' }] });
    if (plan.kind === 'proxies')
      await inParallel(allMembers(plan), WRITERS, (member) =>
        api.insist('PUT', '/catalog/register', proxyOf(plan, member)),
      );
  }

  /** Moves the instance that every member follows, and returns the number of this change. */
  async change(): Promise<number> {
    const change = ++this.changes;
    const Service = { Service: DATABASE, Address: databaseAddress(change), Port: 5432, Connect: { Native: true } };
    await this.api.insist('PUT', '/catalog/register', { Node: 'database', Address: '10.0.0.2', Service });
    return change;
  }

  async leader(): Promise<AgentProcess> {
    for (;;) {
      const address = await this.api.insist<string>('GET', '/status/leader');
      const leader = this.servers.find(({ host }) => address.startsWith(`${host}:`));
      if (leader) return leader;
    }
  }

  async kill(server: AgentProcess): Promise<void> {
    if (server.pid) this.pastCpuSeconds += treeCpuSeconds(server.pid);
    await server.kill();
  }

  /** Each election increases it. */
  async term(): Promise<number> {
    const { Stats } = await this.api.insist<{ Stats: { raft: { term: string } } }>('GET', '/agent/self');
    return Number(Stats.raft.term);
  }

  /** The nodes that a leader has marked as failed so far, once for each time. */
  failures(): readonly string[] {
    return this.servers.flatMap(({ log }) =>
      [...readFileSync(log, 'utf8').matchAll(FAILURE_LINE)].map(([, name]) => name!),
    );
  }

  cpuSeconds(): number {
    return this.servers.reduce((sum, { pid }) => sum + (pid ? treeCpuSeconds(pid) : 0), this.pastCpuSeconds);
  }

  /** The memory of the largest server, with its xDS workers. */
  memoryMiB(): number {
    return Math.max(...this.servers.map(({ pid }) => (pid ? treeMemoryMiB(pid) : 0)));
  }
}
