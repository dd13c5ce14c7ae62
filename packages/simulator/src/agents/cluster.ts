import type * as Http from 'node:http';
import { Machine } from '../machine/machine';
import { Network } from '../machine/network';
import type { SimProcess } from '../machine/process';
import { Timeline } from '../machine/timeline';
import { SimAgent } from './agent';
import { Clients, type Request, type Response } from './clients';
import { provision } from './provision';
import { APPLICATIONS_ADDRESS, PORTS, settingsOf, type AgentPlace } from './settings';

const RETRY_MS = 500;
const PATIENCE_MS = 600_000;

export interface ClusterOptions {
  readonly seed: number;
  /** @default 3 */
  readonly servers?: number;
  /** @default 2 */
  readonly clientAgents?: number;
  /** Gets the logs of all agents, and the faults. */
  readonly print?: (line: string) => void;
}

/** Production agents on simulated machines, and a further machine for the applications that use them. */
export class Cluster {
  readonly network: Network;
  readonly agents: readonly SimAgent[];
  readonly servers: readonly SimAgent[];
  readonly clientAgents: readonly SimAgent[];
  readonly clients: Clients;
  private readonly applications: SimProcess;

  constructor(
    readonly timeline: Timeline,
    { servers = 3, clientAgents = 2 }: ClusterOptions,
  ) {
    this.network = new Network(timeline);
    const places = [...placesOf(servers, true), ...placesOf(clientAgents, false)];
    this.agents = places.map(
      ({ name, address, isServer }, place) =>
        new SimAgent(new Machine(name, address, timeline, this.network), isServer, settingsOf(places, place)),
    );
    this.servers = this.agents.filter(({ isServer }) => isServer);
    this.clientAgents = this.agents.filter(({ isServer }) => !isServer);
    this.applications = new Machine('apps', APPLICATIONS_ADDRESS, timeline, this.network).spawn();
    this.clients = new Clients(this.applications);
  }

  async start(): Promise<void> {
    const { createServer } = this.applications.require<typeof Http>('node:http');
    createServer({})
      .on('request', (_request, response) => response.end())
      .listen({ port: PORTS.application });
    for (const agent of this.agents) agent.start();
    await provision(this);
  }

  /** Sends a request, to any agent unless one is given, until it succeeds. It must therefore be idempotent. */
  async insist(request: Request, agent?: SimAgent): Promise<Response> {
    const endMs = this.timeline.nowMs + PATIENCE_MS;
    for (;;) {
      const response = await this.clients.http(agent ?? this.timeline.pick(this.agents), request);
      if (response.status === 200) return response;
      const isHopeless = this.timeline.nowMs > endMs || this.agents.some(({ failures }) => failures.length > 0);
      if (isHopeless) throw new Error(`${request.path} keeps failing: ${response.status} ${response.text}`);
      await this.timeline.sleep(RETRY_MS);
    }
  }

  /** Ends all processes. Throws the error of an agent or an application that has failed. */
  async close(): Promise<void> {
    for (const { machine } of [...this.agents, this.applications]) machine.losePower();
    await this.timeline.sleep(1);
    for (const { name, failures } of this.agents) if (failures.length > 0) throw new Error(`${name}: ${failures[0]}`);
    if (this.applications.uncaught) throw this.applications.uncaught.error;
  }
}

const placesOf = (count: number, isServer: boolean): AgentPlace[] =>
  Array.from({ length: count }, (_, at) => ({
    name: `${isServer ? 'server' : 'client'}-${at + 1}`,
    address: `10.0.${isServer ? 0 : 1}.${at + 1}`,
    isServer,
  }));

/** Starts a cluster in virtual time, runs `scenario` with it, and ends it. */
export function withCluster<T>(options: ClusterOptions, scenario: (cluster: Cluster) => Promise<T>): Promise<T> {
  const timeline = new Timeline(options.seed, options.print);
  return timeline.run(async () => {
    const cluster = new Cluster(timeline, options);
    try {
      await cluster.start();
      return await scenario(cluster);
    } finally {
      await cluster.close();
    }
  });
}
