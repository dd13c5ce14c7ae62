import type { Resolver } from 'node:dns/promises';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually, PermanentError } from '../eventually';
import { freePort } from '../free-port';
import { binaryOf, Child, ROOT, TRIBUNE, TRIBUNE_APART, type ChildOptions } from './child';
import { freshResolver } from './dns-resolver';
import { HttpClient } from './http-client';
import { proxyVariables, type ProxyVariables } from './refusing-proxy';

/** It is long enough for a busy machine, and leaves a wait the time to repeat a query that was lost in a restart. */
const DNS_TIMEOUT_MS = 30_000;
const PROGRAMS_APART = 5;

export interface AgentPorts {
  readonly http: number;
  readonly grpc: number;
  readonly dns: number;
  readonly serf_lan: number;
  readonly serf_wan: number;
  readonly server: number;
  readonly https?: number;
  readonly grpc_tls?: number;
}

/** The script of a build of Tribune, or the words before `agent` of any program, such as Consul. */
export type Program = string | readonly string[];

/** How a benchmark runs an agent, which can be Consul's. */
export interface Launch extends Pick<ChildOptions, 'logFile' | 'isDetached'> {
  readonly program: Program;
}

interface CompleteConfiguration {
  readonly node_name: string;
  readonly client_addr: string;
  readonly ports: AgentPorts;
}

/** A `tribune agent` process with its own directory and ports. It can be killed and restarted with the same data. */
export class AgentProcess {
  readonly http: HttpClient;
  private child: Child | undefined;
  private environment: Record<string, string> = {};
  private program: Program = TRIBUNE;

  private constructor(
    readonly name: string,
    readonly ports: AgentPorts,
    readonly folder: string,
    /** Words before the command, for example `ip netns exec`. */
    private prefix: readonly string[],
    /** Address of its HTTP API. */
    readonly host: string,
    private readonly proxy: ProxyVariables,
    private readonly launch?: Launch,
  ) {
    this.http = new HttpClient(ports.http, undefined, host, (error) => this.explain(error));
  }

  static async create(
    name: string,
    configuration: Record<string, unknown>,
    ports?: AgentPorts,
    prefix: readonly string[] = [],
  ): Promise<AgentProcess> {
    const chosen = ports ?? (await AgentProcess.choosePorts());
    const folder = mkdtempSync(join(tmpdir(), `tribune-${name}-`));
    const defaults = {
      node_name: name,
      bind_addr: '127.0.0.1',
      client_addr: '127.0.0.1',
      data_dir: join(folder, 'data'),
      // An agent that starts before the one that it joins would wait for half a minute.
      retry_interval: '1s',
    };
    const complete = { ...defaults, ports: chosen, ...configuration };
    writeFileSync(join(folder, 'agent.json'), JSON.stringify(complete));
    return new AgentProcess(name, chosen, folder, prefix, complete.client_addr, await proxyVariables());
  }

  /** Returns an agent that has exactly this configuration, in a directory that the caller chooses. */
  static inFolder(folder: string, configuration: CompleteConfiguration, launch: Launch): AgentProcess {
    const { node_name: name, ports, client_addr: host } = configuration;
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, 'agent.json'), JSON.stringify({ data_dir: join(folder, 'data'), ...configuration }));
    return new AgentProcess(name, ports, folder, [], host, {}, launch).run(launch.program);
  }

  static async choosePorts(): Promise<AgentPorts> {
    const [http, grpc, dns, lan, wan, server] = await freePorts(6);
    return { http: http!, grpc: grpc!, dns: dns!, serf_lan: lan!, serf_wan: wan!, server: server! };
  }

  get process(): Child {
    if (!this.child) throw new Error(`${this.name} is not started`);
    return this.child;
  }

  /** A resolver for one query to this agent. */
  get dns(): Resolver {
    return freshResolver(`${this.host}:${this.ports.dns}`, DNS_TIMEOUT_MS);
  }

  get dataFolder(): string {
    return join(this.folder, 'data');
  }

  get isRunning(): boolean {
    return this.child?.running === true;
  }

  start(...flags: string[]): this {
    const { program } = this;
    const [executable, ...words] = typeof program === 'string' ? [process.execPath, program] : program;
    const argv = [...words, 'agent', `-config-file=${join(this.folder, 'agent.json')}`, ...flags];
    // Releases up to 0.4.0 form no cluster behind a proxy, and Consul would ask its maker for updates.
    const isThisBuild = program === binaryOf(ROOT) || program === TRIBUNE_APART;
    const environment = { ...(isThisBuild ? this.proxy : { CHECKPOINT_DISABLE: '1' }), ...this.environment };
    this.child = new Child(this.name, argv, environment, this.prefix, { ...this.launch, executable });
    return this;
  }

  /** Environment variables and words before the command, for the next start. */
  surround(environment: Record<string, string>, prefix: readonly string[] = this.prefix): this {
    this.environment = environment;
    this.prefix = prefix;
    return this;
  }

  /** The program that the next start runs. */
  run(program: Program): this {
    this.program = program;
    return this;
  }

  /** Resolves when the agent has started all components and answers a read with default consistency, so when it knows a leader. */
  async ready(): Promise<this> {
    const serves = async (): Promise<boolean> => {
      // It will not serve any more.
      if (!this.process.running) return true;
      if (isStarting(this.process.output, this.program === TRIBUNE_APART ? PROGRAMS_APART : 1)) return false;
      return (await this.http.send('GET', '/v1/kv/?keys')).status !== 500;
    };
    await eventually(`${this.name} serves`, serves, { details: () => this.process.output.slice(-4000) });
    if (!this.process.running) throw new Error(`${this.name} ended:\n${this.process.output}`);
    return this;
  }

  /** Starts the agent again if an earlier test has stopped it, and resolves when it is ready. */
  revive(): Promise<this> {
    return (this.isRunning ? this : this.start()).ready();
  }

  /** Resolves when the agent accepts a token. The first leader serves reads before it has created the management token. */
  async accepts(token: string): Promise<this> {
    await eventually(`${this.name} accepts the token`, () =>
      this.http.json('/v1/acl/token/self', { 'X-Consul-Token': token }),
    );
    return this;
  }

  /** Resolves when both the leader and the agent have written their part of its node to the catalog. */
  async registered(token = ''): Promise<this> {
    const headers = { 'X-Consul-Token': token };
    type Row = { readonly Node: { readonly TaggedAddresses: { readonly lan?: string } | null } } | null;
    const hasAddresses = (row: Row): boolean => row?.Node.TaggedAddresses?.lan !== undefined;
    await this.http.until(`/v1/catalog/node/${this.name}`, hasAddresses, headers);
    const isAlive = (checks: readonly { readonly CheckID: string; readonly Status: string }[]): boolean =>
      checks.some(({ CheckID, Status }) => CheckID === 'serfHealth' && Status === 'passing');
    await this.http.until(`/v1/health/node/${this.name}`, isAlive, headers);
    return this;
  }

  async kill(): Promise<void> {
    await this.child?.stop('SIGKILL');
    // The other components hold their ports until they notice, and share the output.
    if (this.program === TRIBUNE_APART) await this.child?.ended;
  }

  async dispose(): Promise<void> {
    this.http.close();
    await this.kill();
    rmSync(this.folder, { recursive: true, force: true });
  }

  private explain(error: Error): Error {
    if (!this.child?.hasEndedItself) return error;
    return new PermanentError(`${this.name} has ended:\n${this.child.output.slice(-4000)}`, { cause: error });
  }
}

/** HTTP listens before DNS does. Only a log that is at the level `info` and still has its banner tells of the end of the start. */
const isStarting = (output: string, programs: number): boolean =>
  output.includes('==> Starting') && output.includes('[INFO]') && output.split('agent running').length <= programs;

/** Ports that no other test uses, also while the process that has one is down. */
export function freePorts(count: number): Promise<number[]> {
  return Promise.all(Array.from({ length: count }, () => freePort()));
}
