import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { aclOf, AgentProcess, eventually, loopbackFrom, type Member, ProcessCluster, UNVARIED } from '@tribune/testkit';
import { Machine, MANAGEMENT } from './machine';

/** The default token of the client agents, with which applications work. */
const APPLICATION = '7c1e5f0e-3a52-4c0b-8d6e-2f4b9a1c6d22';
const APPLICATION_RULES = `key_prefix "" { policy = "write" } session_prefix "" { policy = "write" }
  service_prefix "" { policy = "write" } node_prefix "" { policy = "read" } agent_prefix "" { policy = "read" }`;
/** Each machine has an address of its own. */
const GRPC_TLS_PORT = 8503;
const KEYS_PER_TRANSACTION = 100;

interface RaftConfiguration {
  readonly Servers: readonly { readonly Node: string; readonly Voter: boolean; readonly Leader: boolean }[];
}

const SIDECAR = { sidecar_service: { proxy: { upstreams: [{ destination_name: 'db', local_bind_port: 9191 }] } } };

const clientSettingsOf = ({ index }: Member): object => ({
  acl: aclOf(false, index, { agent: MANAGEMENT, default: APPLICATION, dns: undefined }),
  service: { name: 'web', port: 8080, check: { ttl: '1h', status: 'passing' }, connect: SIDECAR },
});

/** A cluster of Consul with applications, sidecars and data, whose machines can change their program. */
export class ProductionCluster {
  readonly folder: string;
  readonly servers: Machine[];
  readonly clients: Machine[];

  private constructor(private readonly processes: ProcessCluster) {
    this.folder = processes.directory;
    this.servers = processes.servers.map((agent) => new Machine(agent));
    this.clients = processes.clientAgents.map((agent) => new Machine(agent));
  }

  static async create(serverSettings: object = {}): Promise<ProductionCluster> {
    const ports = { ...(await AgentProcess.choosePorts()), grpc_tls: GRPC_TLS_PORT };
    const processes = await ProcessCluster.create({
      ...UNVARIED,
      hasTenants: false,
      hasPublicTls: true,
      tokens: { dns: undefined },
      network: loopbackFrom(11),
      portsOf: () => ports,
      settings: { leave_on_terminate: undefined, use_streaming_backend: false },
      settingsOf: (member) => (member.isServer ? serverSettings : clientSettingsOf(member)),
    });
    return new ProductionCluster(processes);
  }

  /** Resolves when everything runs, with this many keys of 100 bytes. */
  async start(keys: number): Promise<void> {
    for (const server of this.servers) server.startConsul();
    const first = this.servers[0]!;
    await this.hasVoters(this.servers.length, first);
    await first.api('PUT', '/v1/acl/policy', { Name: 'application', Rules: APPLICATION_RULES });
    await first.api('PUT', '/v1/acl/token', { SecretID: APPLICATION, Policies: [{ Name: 'application' }] });
    await first.api('PUT', '/v1/config', { Kind: 'service-defaults', Name: 'web', Protocol: 'http' });
    // A new cluster of Consul refuses intentions for a moment.
    await eventually('an intention', () =>
      first.api('PUT', '/v1/connect/intentions/exact?source=api&destination=web', { Action: 'allow' }),
    );
    await first.api('POST', '/v1/query', { Name: 'nearest-web', Service: { Service: 'web' } });
    for (const client of this.clients) client.startConsul();
    await this.fill(keys);
    await eventually('all instances and their sidecars', async () => {
      const sidecars = await this.clients[0]!.api<unknown[]>('GET', '/v1/catalog/service/web-sidecar-proxy');
      const instances = await this.clients[1]!.api<unknown[]>('GET', '/v1/health/service/web?passing');
      return sidecars.length === this.clients.length && instances.length === this.clients.length;
    });
  }

  async addServer(settings: object): Promise<Machine> {
    const server = new Machine(await this.processes.addServer(settings));
    this.servers.push(server);
    return server;
  }

  async raft(asked: Machine = this.clients[0]!): Promise<RaftConfiguration['Servers']> {
    return (await asked.api<RaftConfiguration>('GET', '/v1/operator/raft/configuration')).Servers;
  }

  async hasVoters(count: number, asked?: Machine): Promise<void> {
    await eventually(`${count} voters`, async () => {
      const servers = await this.raft(asked);
      return servers.length === count && servers.every(({ Voter }) => Voter);
    });
  }

  /** The servers with the leader at the end. */
  async leaderLast(): Promise<readonly [Machine, Machine, Machine]> {
    const { Node } = await eventually('a leader', async () => (await this.raft()).find(({ Leader }) => Leader));
    const order = this.servers.toSorted((a, b) => Number(a.name === Node) - Number(b.name === Node));
    return [order[0]!, order[1]!, order[2]!];
  }

  /** The logs are kept in the directory that `TRIBUNE_LOGS` names. */
  async dispose(name: string): Promise<void> {
    const machines = [...this.servers, ...this.clients];
    await Promise.all(machines.map((machine) => machine.stop()));
    const logs = process.env.TRIBUNE_LOGS && join(process.env.TRIBUNE_LOGS, name.replace(/\W+/g, '-'));
    if (logs) mkdirSync(logs, { recursive: true });
    if (logs) for (const machine of machines) writeFileSync(join(logs, `${machine.name}.log`), machine.output);
    await this.processes.dispose();
  }

  private async fill(keys: number): Promise<void> {
    const Value = Buffer.alloc(100, 'x').toString('base64');
    for (let first = 0; first < keys; first += KEYS_PER_TRANSACTION) {
      const set = (_: unknown, at: number): object => ({ KV: { Verb: 'set', Key: `data/${first + at}`, Value } });
      await this.servers[0]!.api('PUT', '/v1/txn', Array.from({ length: KEYS_PER_TRANSACTION }, set));
    }
  }
}
