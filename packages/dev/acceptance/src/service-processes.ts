import { randomUUID } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  Child,
  eventually,
  freePorts,
  HttpClient,
  proxyVariables,
  ROOT,
  TRIBUNE,
  type ProxyVariables,
} from '@tribune/testkit';

export const SERVICES = ['gossip', 'raft-core', 'health-runner', 'catalog-api', 'dns-gateway'] as const;
export type ServiceName = (typeof SERVICES)[number];

/** Of deploy/processes/agent.hcl, and the defaults of the agent. */
const PORTS = { server: 8300, serf_lan: 8301, http: 8500, grpc: 8502, dns: 8600 };
const PIECES = { gossip: 8311, 'raft-core': 8309, 'health-runner': 8321, 'catalog-api': 8504, 'dns-gateway': 8602 };
const SECOND_DNS = 8601;
const TOKEN = randomUUID();
/** For /readyz and /metrics: one more for each piece. */
const ADMIN = 10_000;

export interface ServiceLaunch {
  /** @default this build */
  readonly program?: string;
  /** The name of a data directory of its own, or null for none. @default one directory for all */
  readonly volume?: string | null;
  readonly hcl?: string;
}

/**
 * The five pieces of a server as separate programs, started with the example in deploy/processes, other ports and another data
 * directory.
 */
export class ServiceProcesses {
  private readonly children = new Map<ServiceName | 'second-gateway', Child>();

  private constructor(
    private readonly folder: string,
    private readonly ports: ReadonlyMap<number, number>,
    private readonly proxy: ProxyVariables,
  ) {}

  static async create(): Promise<ServiceProcesses> {
    const pieces = Object.values(PIECES);
    const named = [...Object.values(PORTS), SECOND_DNS, ...pieces, ...pieces.map((port) => ADMIN + port)];
    const free = await freePorts(named.length);
    return new ServiceProcesses(
      mkdtempSync(join(tmpdir(), 'tribune-processes-')),
      new Map(named.map((port, i) => [port, free[i]!])),
      await proxyVariables(),
    );
  }

  /** The port that replaces `example`. */
  port(example: number): number {
    return this.ports.get(example)!;
  }

  start(service: ServiceName, launch: ServiceLaunch = {}): void {
    const environment = { ...this.proxy, TRIBUNE_ADMIN_ADDRESS: `127.0.0.1:${this.adminPort(service)}` };
    this.children.set(service, new Child(service, this.argvOf(service, launch), environment));
  }

  startSecondGateway(): Child {
    const own = `ports { dns = ${this.port(SECOND_DNS)} }`;
    const child = new Child('second-gateway', [...this.argvOf('dns-gateway'), '-hcl', own], this.proxy);
    this.children.set('second-gateway', child);
    return child;
  }

  async ready(service: ServiceName): Promise<void> {
    const admin = new HttpClient(this.adminPort(service));
    const child = this.child(service);
    await eventually(
      `${service} is ready`,
      async () => !child.running || (await admin.send('GET', '/readyz')).status === 200,
    ).finally(() => admin.close());
    if (!child.running) throw new Error(`${service} ended:\n${child.output}`);
  }

  async kill(service: ServiceName): Promise<void> {
    await this.children.get(service)?.stop('SIGKILL');
  }

  child(service: ServiceName): Child {
    return this.children.get(service)!;
  }

  async dispose(): Promise<void> {
    for (const child of [...this.children.values()].reverse()) await child.stop('SIGKILL');
    rmSync(this.folder, { recursive: true, force: true });
  }

  private argvOf(service: ServiceName, { program = TRIBUNE, volume, hcl = '' }: ServiceLaunch = {}): string[] {
    const directory = volume ? join(this.folder, volume, service) : this.folder;
    mkdirSync(directory, { recursive: true });
    const ports = Object.entries(PORTS).map(([name, port]) => `${name} = ${this.port(port)}`);
    const settings = [
      `data_dir = ${JSON.stringify(volume === null ? '' : directory)} ports { ${ports.join(' ')} }`,
      `pieces { owner = "127.0.0.1:${this.port(PIECES['raft-core'])}" token = "${TOKEN}" }`,
      hcl,
    ];
    const files = `-config-dir=${join(ROOT, 'deploy/processes')}`;
    return [program, 'agent', `-pieces=${service}`, files, ...settings.flatMap((text) => ['-hcl', text])];
  }

  private adminPort(service: ServiceName): number {
    return this.port(ADMIN + PIECES[service]);
  }
}
