import type * as Http from 'node:http';
import { dirname, join } from 'node:path';
import type { ClusterCa } from '@tribune/model';
import type * as X509 from '@tribune/formats/x509';
import {
  agentAuthority,
  describeCluster,
  SizeChoice,
  summaryOf,
  tlsSettingsOf,
  type ClusterDescription,
  type ClusterRequest,
} from '@tribune/testkit';
import { Machine } from '../machine/machine';
import { Network } from '../machine/network';
import type { SimProcess } from '../machine/process';
import { Timeline } from '../machine/timeline';
import { SimAgent } from './agent';
import { Rollout, type Builds } from './rollout';
import { Clients } from './clients';
import { clusterCaSettingsOf, installCa, newCaIn } from './cluster-ca';
import { Deployment, type Agent } from './deployment';
import { DividedAgent } from './divided-agent';
import { provision } from './provision';
import { APPLICATIONS_ADDRESS, PORTS, settingsOf, type AgentPlace } from './settings';

const CLI = join(dirname(require.resolve('@tribune/cli')), 'run.js');
export const TLS_DIRECTORY = '/tmp';

export interface ClusterOptions extends ClusterRequest {
  /** @default all processes run this checkout */
  readonly builds?: Builds | undefined;
  /** Some applications read slowly, and all sockets have small buffers. @default false */
  readonly hasSlowReaders?: boolean;
  /** The agents' certificates come from a CA of the cluster, which separate programs cannot use. @default false */
  readonly hasClusterCa?: boolean;
  /** Further members of every agent's `acl`. */
  readonly acl?: Readonly<Record<string, string>>;
  /** Further configuration of the servers. */
  readonly serverSettings?: object;
  /** The agents' machines have IPv6 addresses, and no others. @default false */
  readonly isIpv6?: boolean;
  /** The scenario starts the agents itself. @default false */
  readonly isUnstarted?: boolean;
  /** Gets the logs of all agents, and the faults. */
  readonly print?: (line: string) => void;
}

/** A cluster's place among several that share a network and the applications' machine. */
export interface Site {
  /** Its datacenter is `dc<number>`. */
  readonly number: number;
  readonly applications: SimProcess;
}

/** Starts the applications' machine in a new network. */
export function applicationsOn(timeline: Timeline): SimProcess {
  const machine = new Machine('apps', APPLICATIONS_ADDRESS, timeline, new Network(timeline));
  // The applications count as running beside their agents, which the checkers blame for every delay.
  machine.network.lossless = machine;
  const applications = machine.spawn();
  const { createServer } = applications.require<typeof Http>('node:http');
  createServer({})
    .on('request', (_request, response) => response.end())
    .listen({ port: PORTS.application });
  return applications;
}

/** Production agents on simulated machines, and a further machine for the applications that use them. */
export class Cluster extends Deployment<SimAgent> {
  readonly network: Network;
  readonly agents: readonly SimAgent[];
  readonly clients: Clients;
  readonly checkUrl = `http://${APPLICATIONS_ADDRESS}:${PORTS.application}/`;
  readonly applications: SimProcess;
  readonly description: ClusterDescription;
  readonly sizes: SizeChoice;
  readonly rollout: Rollout;
  /** Issues the TLS files of this cluster's agents. */
  issueFiles: (() => Promise<SimAgent['files']>) | undefined;
  private commonSettings: object;
  private readonly guests: SimAgent[] = [];

  constructor(
    timeline: Timeline,
    private readonly options: ClusterOptions,
    private readonly site?: Site,
  ) {
    const description = describeCluster(options.hasClusterCa ? { ...options, layout: 'combined' } : options);
    const { seed, servers, clientAgents, hasAcls, hasTenants, layout, sizes, settings } = description;
    super(timeline, hasAcls, `dc${site?.number ?? 1}`, hasTenants);
    this.description = description;
    this.commonSettings = settings;
    this.rollout = new Rollout(timeline, options.builds);
    this.hasFormerChecks = this.rollout.beginsOn('0.6.0');
    this.sizes = new SizeChoice(seed, sizes, this.rollout.hasPrevious);
    this.applications = site?.applications ?? applicationsOn(timeline);
    this.network = this.applications.machine.network;
    if (options.hasSlowReaders) this.network.slowReader = this.applications.machine;
    const { isIpv6 = false } = options;
    const places = [...placesOf(servers, true, isIpv6, site), ...placesOf(clientAgents, false, isIpv6, site)];
    const divided = { combined: 0, apart: servers, 'all-apart': servers + 1 }[layout];
    this.agents = places.map((_, place) => this.agentOf(places, place, place < divided));
    this.clients = new Clients(this.applications, this.namespace);
  }

  get wallMs(): number {
    return this.applications.machine.wallMs;
  }

  async start(): Promise<void> {
    if (this.description.hasTls) await this.distributeCertificates();
    if (this.options.isUnstarted) return;
    for (const agent of this.agents) agent.start();
    if (this.hasAcls) return provision(this);
    for (const agent of this.agents) await this.insist({ path: '/catalog/nodes', token: '' }, agent);
  }

  async install(ca: ClusterCa): Promise<void> {
    for (const agent of this.agents) await installCa(agent, ca);
  }

  /** Changes the files of all agents, also of those that are added later. */
  configure(settings: object): void {
    this.commonSettings = { ...this.commonSettings, ...settings };
    for (const agent of this.agents) agent.configure(settings);
  }

  /** Starts a further server, which is not one of `agents`. */
  addServer(name: string, settings: object = {}): SimAgent {
    const places = [...this.agents, { name, address: `10.0.2.${this.guests.length + 1}`, isServer: true }];
    const guest = this.agentOf(places, this.agents.length);
    guest.files = this.agents[0]!.files;
    // It joins a cluster that exists.
    guest.settings = { ...guest.settings, bootstrap_expect: 0, ...settings };
    this.guests.push(guest);
    guest.start();
    return guest;
  }

  /** Starts applications on the machine of an agent, so that their requests come from its address. */
  clientsOn({ machine }: SimAgent): Clients {
    return new Clients(machine.spawn(), this.namespace);
  }

  /** Starts the servers of another cluster, which know only each other unless `settings` say otherwise. */
  addCluster(size: number, settings: object = {}): readonly SimAgent[] {
    const places = Array.from({ length: size }, (_, at) => ({
      name: `other-${at + 1}`,
      address: `10.0.3.${at + 1}`,
      isServer: true,
    }));
    const servers = places.map((_, place) => this.agentOf(places, place));
    for (const server of servers) {
      server.files = this.agents[0]!.files;
      server.settings = { ...server.settings, ...settings };
      this.guests.push(server);
      server.start();
    }
    return servers;
  }

  /** The configuration with which a machine would be a client agent. */
  clientSettingsOf({ name, address }: SimAgent): object {
    return this.settingsOf([...this.agents, { name, address, isServer: false }], this.agents.length);
  }

  /** The server that leads according to itself, once there is one among these. */
  async leader(among = this.servers): Promise<SimAgent> {
    let leader: SimAgent | undefined;
    await this.until('a leader', async () => {
      for (const server of among) {
        const { text } = await this.clients.http(server, { path: '/status/leader', token: '' });
        if (text.includes(`"${server.machine.address}:`)) leader = server;
      }
      return leader !== undefined;
    });
    return leader!;
  }

  /** Runs `tribune` with these words against an agent, by default with the operator's token. */
  async command(
    agent: Agent,
    line: string,
    token = this.operatorToken,
  ): Promise<{ readonly code: number; readonly printed: string }> {
    let printed = '';
    const write = (text: string): void => void (printed += text);
    const print = (text: string): void => write(`${text}\n`);
    const env = {
      CONSUL_HTTP_ADDR: `${agent.apiAddress ?? agent.address}:${PORTS.http}`,
      CONSUL_HTTP_TOKEN: token,
    };
    const { run } = this.applications.require<{ run(words: string[], terminal: object): Promise<number> }>(CLI);
    const code = await run(line.split(' '), { env, write, print, printError: print });
    return { code, printed };
  }

  /** Ends all processes. Throws the error of an agent or an application that has failed. */
  async close(): Promise<void> {
    const agents = [...this.agents, ...this.guests];
    for (const { machine } of [...agents, this.applications]) machine.losePower();
    await this.timeline.sleep(1);
    for (const { name, failures } of agents) if (failures.length > 0) throw new Error(`${name}: ${failures[0]}`);
    if (this.applications.uncaught) throw this.applications.uncaught.error;
  }

  private async distributeCertificates(): Promise<void> {
    if (this.options.hasClusterCa) return this.install(await newCaIn(this.applications));
    const x509 = this.applications.require<typeof X509>(require.resolve('@tribune/formats/x509'));
    const issue = await agentAuthority(x509, TLS_DIRECTORY, this.wallMs);
    this.issueFiles = () => issue(this.datacenter);
    const files = await this.issueFiles();
    for (const agent of this.agents) agent.files = files;
  }

  private agentOf(places: readonly AgentPlace[], place: number, isDivided = false): SimAgent {
    const { name, address, isServer } = places[place]!;
    const machine = new Machine(
      name,
      isDivided && isServer ? this.network.freeAddress() : address,
      this.timeline,
      this.network,
    );
    machine.site = this.site && this.datacenter;
    const settings = this.settingsOf(places, place);
    const agent = isDivided
      ? new DividedAgent(machine, isServer, settings, address)
      : new SimAgent(machine, isServer, settings);
    agent.launch = () => ({
      ...this.rollout.nextBuild(agent.name),
      chooseSize: this.sizes.choose,
      program: this.timeline,
    });
    return agent;
  }

  private settingsOf(places: readonly AgentPlace[], place: number): object {
    const { isServer } = places[place]!;
    const production: { readonly acl?: object } = settingsOf(places, place);
    const tls = this.options.hasClusterCa ? clusterCaSettingsOf(isServer) : tlsSettingsOf(isServer, TLS_DIRECTORY);
    return {
      ...production,
      ...(this.description.hasTls && tls),
      acl: this.hasAcls ? { ...production.acl, ...this.options.acl } : {},
      ...(isServer && { ...this.rollout.serverSettings, ...this.options.serverSettings }),
      ...this.commonSettings,
    };
  }
}

const placesOf = (count: number, isServer: boolean, isIpv6: boolean, site?: Site): AgentPlace[] =>
  Array.from({ length: count }, (_, at) => ({
    name: `${site ? `dc${site.number}-` : ''}${isServer ? 'server' : 'client'}-${at + 1}`,
    address: isIpv6 ? `fd00::${isServer ? 1 : 2}:${at + 1}` : `10.${site?.number ?? 0}.${isServer ? 0 : 1}.${at + 1}`,
    isServer,
  }));

/** Adds to an error what the seed has chosen, so that a failed test prints it. */
export function withSummary(error: unknown, { description }: Cluster): unknown {
  const { stack } = Object(error) as Partial<Error>;
  return stack ? Object.assign(error as Error, { stack: `${summaryOf(description)}\n${stack}` }) : error;
}

/** Starts a cluster in virtual time, runs `scenario` with it, and ends it. */
export function withCluster<T>(options: ClusterOptions, scenario: (cluster: Cluster) => Promise<T>): Promise<T> {
  const timeline = new Timeline(options.seed, options.print);
  return timeline.run(async () => {
    const cluster = new Cluster(timeline, options);
    try {
      await cluster.start();
      return await scenario(cluster);
    } catch (error) {
      throw withSummary(error, cluster);
    } finally {
      await cluster.close();
    }
  });
}
