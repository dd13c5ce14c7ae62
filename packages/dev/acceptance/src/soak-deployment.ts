import { once, setMaxListeners } from 'node:events';
import { existsSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import {
  Clients,
  Deployment,
  provision,
  RealTimeline,
  type Agent,
  type Resources,
} from '@tribune/simulator/real-agents';
import {
  aclOf,
  type AgentPorts,
  AgentProcess,
  FREQUENT_SNAPSHOTS,
  type Member,
  ProcessCluster,
} from '@tribune/testkit';
import { chosenLinks } from './links/chosen-links';
import type { Links } from './links/links';
import { NamespaceLinks } from './links/namespace-links';

const NAMES = ['server-1', 'server-2', 'server-3', 'client-1', 'client-2'];

/** A process of the agent, through all its restarts. */
export class SoakAgent implements Agent {
  readonly failures: string[] = [];
  readonly name: string;
  readonly address: string;
  readonly ports: AgentPorts;
  private exit = new AbortController();
  private isStopping = false;

  constructor(
    readonly real: AgentProcess,
    readonly isServer: boolean,
  ) {
    ({ name: this.name, host: this.address, ports: this.ports } = real);
  }

  get exited(): AbortSignal {
    return this.exit.signal;
  }

  get nodeId(): string | undefined {
    const path = join(this.real.dataFolder, 'node-id');
    return existsSync(path) ? readFileSync(path, 'utf8').trim() : undefined;
  }

  get resources(): Resources {
    const directory = `/proc/${this.real.process.pid}/fd`;
    return { sockets: readdirSync(directory).filter((name) => isSocket(join(directory, name))).length };
  }

  start(): void {
    const { process: child } = this.real.start();
    const exit = (this.exit = new AbortController());
    setMaxListeners(0, exit.signal);
    this.isStopping = false;
    void child.exited.then(() => {
      if (!this.isStopping) this.failures.push(child.output.slice(-4_000));
      exit.abort();
    });
  }

  stop(signal: NodeJS.Signals): Promise<void> {
    this.isStopping = true;
    return this.real.process.stop(signal);
  }
}

function isSocket(descriptor: string): boolean {
  try {
    return readlinkSync(descriptor).startsWith('socket:');
  } catch {
    // It has been closed meanwhile.
    return false;
  }
}

/** The simulator's cluster as real processes: three servers and two client agents with TLS, ACLs and tenants. */
export class SoakDeployment extends Deployment<SoakAgent> {
  readonly agents: SoakAgent[] = [];
  readonly clients = new Clients({ require, after: (delayMs, run) => this.timeline.after(delayMs, run) });
  readonly links: Links = chosenLinks(NAMES.length);
  private readonly application = createServer((_request, response) => response.end());
  private processes: ProcessCluster | undefined;

  constructor(
    private readonly seed: number,
    print: (line: string) => void,
  ) {
    super(new RealTimeline(seed, print));
  }

  get checkUrl(): string {
    const { address, port } = this.application.address() as AddressInfo;
    return `http://${address}:${port}/`;
  }

  get wallMs(): number {
    return Date.now();
  }

  async start(): Promise<void> {
    const { links, agents } = this;
    await once(this.application.listen(0, links instanceof NamespaceLinks ? links.outside : '127.0.0.1'), 'listening');
    // With the same ports, a client agent can ask any server for its certificate.
    const ports = await AgentProcess.choosePorts();
    const settingsOf = (member: Member): object => this.settingsOf(member);
    // The faults and the counts of sockets concern one process for each agent.
    this.processes = await ProcessCluster.create({
      seed: this.seed,
      layout: 'combined',
      network: links,
      portsOf: () => ports,
      settingsOf,
    });
    for (const real of this.processes.agents) agents.push(new SoakAgent(real, this.processes.servers.includes(real)));
    for (const agent of agents) agent.start();
    await provision(this);
  }

  async dispose(): Promise<void> {
    for (const agent of this.agents) this.clients.disconnect(agent);
    await (this.processes?.dispose() ?? this.links.close());
    this.application.close().closeAllConnections();
  }

  private settingsOf({ index, isServer }: Member): object {
    return {
      node_name: NAMES[index],
      client_addr: this.links.place(index).bind,
      // The simulator's provisioning gives the servers their own tokens, too.
      acl: aclOf(isServer, index),
      ...(isServer && FREQUENT_SNAPSHOTS),
    };
  }
}
