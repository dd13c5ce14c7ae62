import { once, setMaxListeners } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, readlinkSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as x509 from '@tribune/platform/x509';
import {
  Clients,
  Deployment,
  provision,
  RealTimeline,
  settingsOf,
  tlsFilesOf,
  tlsSettingsOf,
  type Agent,
  type Resources,
} from '@tribune/simulator/real-agents';
import { type AgentPorts, AgentProcess } from '@tribune/testkit';
import type { Links } from './links/links';
import { NamespaceLinks } from './links/namespace-links';
import { ProxiedLinks } from './links/proxied-links';
import { NETWORK } from './soak';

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
  readonly links: Links = NETWORK === 'namespaces' ? new NamespaceLinks(NAMES.length) : new ProxiedLinks();
  private readonly application = createServer((_request, response) => response.end());
  private readonly directory = mkdtempSync(join(tmpdir(), 'tribune-soak-'));

  constructor(seed: number, print: (line: string) => void) {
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
    for (const [path, text] of Object.entries(await tlsFilesOf(x509, this.directory, this.wallMs)))
      writeFileSync(path, text);
    // A client agent asks for its certificate at the port that it would use as a server.
    const ports = await AgentProcess.choosePorts();
    for (const place of NAMES.keys()) agents.push(await this.agentAt(place, ports));
    if (links instanceof ProxiedLinks)
      await links.open(
        agents.map(({ real }) => ({ ports, pid: () => (real.isRunning ? real.process.pid : undefined) })),
      );
    for (const agent of agents) agent.start();
    await provision(this);
  }

  async dispose(): Promise<void> {
    for (const agent of this.agents) this.clients.disconnect(agent);
    await Promise.all(this.agents.map(({ real }) => real.dispose()));
    await this.links.close();
    this.application.close().closeAllConnections();
    rmSync(this.directory, { recursive: true });
  }

  private async agentAt(place: number, ports: AgentPorts): Promise<SoakAgent> {
    const places = NAMES.map((name, at) => ({
      ...{ name, isServer: name.startsWith('server') },
      address: `${this.links.place(at).advertise}:${ports.serf_lan}`,
    }));
    const { name, isServer } = places[place]!;
    const { bind, advertise, prefix } = this.links.place(place);
    const { data_dir: _simulated, ...settings } = settingsOf(places, place) as Record<string, unknown>;
    const addresses = {
      bind_addr: bind,
      client_addr: bind,
      advertise_addr: advertise,
      ports: { ...ports, serf_wan: -1 },
    };
    const configuration = { ...settings, ...tlsSettingsOf(isServer, this.directory), ...addresses };
    return new SoakAgent(await AgentProcess.create(name, configuration, ports, prefix), isServer);
  }
}
