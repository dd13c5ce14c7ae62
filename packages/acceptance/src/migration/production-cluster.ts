import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type AgentPorts, AgentProcess, eventually } from '@tribune/testkit';
import { run } from '../client-program';
import { CONSUL, Machine, MANAGEMENT } from './machine';

/** The default token of the client agents, with which applications work. */
const APPLICATION = '7c1e5f0e-3a52-4c0b-8d6e-2f4b9a1c6d22';
const APPLICATION_RULES = `key_prefix "" { policy = "write" } session_prefix "" { policy = "write" }
  service_prefix "" { policy = "write" } node_prefix "" { policy = "read" } agent_prefix "" { policy = "read" }`;
const GOSSIP_KEY = 'pUqJrVyVRj5jsiYEkM/tFQYfWyJIv4s3XkvDwy7Cu5s=';
const SERVER_ADDRESSES = [11, 12, 13];
/** Each machine has an address of its own. */
const GRPC_TLS_PORT = 8503;
const KEYS_PER_TRANSACTION = 100;

interface RaftConfiguration {
  readonly Servers: readonly { readonly Node: string; readonly Voter: boolean; readonly Leader: boolean }[];
}

/** Three servers and two client agents of Consul, with ACLs that deny by default, mutual TLS, `auto_encrypt` and sidecars. */
export class ProductionCluster {
  readonly folder = mkdtempSync(join(tmpdir(), 'tribune-migration-'));
  readonly servers: Machine[] = [];
  readonly clients: Machine[] = [];

  private constructor(private readonly ports: AgentPorts) {}

  static async create(): Promise<ProductionCluster> {
    return new ProductionCluster(await AgentProcess.choosePorts());
  }

  /** Resolves when everything runs, with this many keys of 100 bytes. */
  async start(keys: number, serverSettings: object = {}): Promise<void> {
    await run(CONSUL, ['tls', 'ca', 'create'], { cwd: this.folder });
    await run(CONSUL, ['tls', 'cert', 'create', '-server'], { cwd: this.folder });
    for (const address of SERVER_ADDRESSES) (await this.addServer(address, serverSettings)).startConsul();
    const first = this.servers[0]!;
    await this.hasVoters(SERVER_ADDRESSES.length);
    await first.api('PUT', '/v1/acl/policy', { Name: 'application', Rules: APPLICATION_RULES });
    await first.api('PUT', '/v1/acl/token', { SecretID: APPLICATION, Policies: [{ Name: 'application' }] });
    await first.api('PUT', '/v1/config', { Kind: 'service-defaults', Name: 'web', Protocol: 'http' });
    await first.api('PUT', '/v1/connect/intentions/exact?source=api&destination=web', { Action: 'allow' });
    await first.api('POST', '/v1/query', { Name: 'nearest-web', Service: { Service: 'web' } });
    for (const address of [21, 22]) (await this.addClient(address)).startConsul();
    await this.fill(keys);
    await eventually('all instances and their sidecars', async () => {
      const sidecars = await this.clients[0]!.api<unknown[]>('GET', '/v1/catalog/service/web-sidecar-proxy');
      const instances = await this.clients[1]!.api<unknown[]>('GET', '/v1/health/service/web?passing');
      return sidecars.length === this.clients.length && instances.length === this.clients.length;
    });
  }

  async addServer(address: number, settings: object = {}): Promise<Machine> {
    const certificate = {
      cert_file: join(this.folder, 'dc1-server-consul-0.pem'),
      key_file: join(this.folder, 'dc1-server-consul-0-key.pem'),
    };
    const server = await this.machine(`s${address}`, address, {
      server: true,
      bootstrap_expect: SERVER_ADDRESSES.length,
      connect: { enabled: true },
      auto_encrypt: { allow_tls: true },
      tls: this.tls(certificate, { verify_incoming: true }),
      acl: { enabled: true, default_policy: 'deny', tokens: { initial_management: MANAGEMENT, agent: MANAGEMENT } },
      ...settings,
    });
    this.servers.push(server);
    return server;
  }

  /** The Raft configuration as a client agent, or before those a server, gets it. */
  async raft(): Promise<RaftConfiguration['Servers']> {
    const asked = this.clients[0] ?? this.servers[0]!;
    return (await asked.api<RaftConfiguration>('GET', '/v1/operator/raft/configuration')).Servers;
  }

  async hasVoters(count: number): Promise<void> {
    await eventually(`${count} voters`, async () => {
      const servers = await this.raft();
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
    for (const machine of machines) {
      if (logs) writeFileSync(join(logs, `${machine.name}.log`), machine.output);
      await machine.agent.dispose();
    }
    rmSync(this.folder, { recursive: true });
  }

  private async addClient(address: number): Promise<Machine> {
    const sidecar = { sidecar_service: { proxy: { upstreams: [{ destination_name: 'db', local_bind_port: 9191 }] } } };
    const client = await this.machine(`c${address}`, address, {
      auto_encrypt: { tls: true },
      tls: this.tls({}, {}),
      acl: { enabled: true, default_policy: 'deny', tokens: { agent: MANAGEMENT, default: APPLICATION } },
      service: { name: 'web', port: 8080, check: { ttl: '1h', status: 'passing' }, connect: sidecar },
    });
    this.clients.push(client);
    return client;
  }

  private tls(certificate: object, rpc: object): object {
    const defaults = { ca_file: join(this.folder, 'consul-agent-ca.pem'), verify_outgoing: true, ...certificate };
    return { defaults, internal_rpc: { verify_server_hostname: true, ...rpc } };
  }

  private async machine(name: string, last: number, settings: object): Promise<Machine> {
    const address = `127.0.0.${last}`;
    const retry_join = SERVER_ADDRESSES.map((server) => `127.0.0.${server}:${this.ports.serf_lan}`);
    const common = { bind_addr: address, client_addr: address, encrypt: GOSSIP_KEY, retry_join, retry_interval: '1s' };
    return new Machine(
      await AgentProcess.create(
        name,
        { ...common, ports: { ...this.ports, grpc_tls: GRPC_TLS_PORT }, ...settings },
        this.ports,
      ),
    );
  }

  private async fill(keys: number): Promise<void> {
    const Value = Buffer.alloc(100, 'x').toString('base64');
    for (let first = 0; first < keys; first += KEYS_PER_TRANSACTION) {
      const set = (_: unknown, at: number): object => ({ KV: { Verb: 'set', Key: `data/${first + at}`, Value } });
      await this.servers[0]!.api('PUT', '/v1/txn', Array.from({ length: KEYS_PER_TRANSACTION }, set));
    }
  }
}
