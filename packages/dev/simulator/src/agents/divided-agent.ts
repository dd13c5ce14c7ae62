import { Machine } from '../machine/machine';
import type { SimProcess } from '../machine/process';
import { SimAgent } from './agent';
import type { Resources } from './history';

export const COMPONENTS = ['gossip', 'raft-core', 'health-runner', 'catalog-api', 'dns-gateway'] as const;
export type ComponentName = (typeof COMPONENTS)[number];

export const PIECES_TOKEN = 'the-secret-of-the-components';
export const GATEWAY_TOKEN = 'the-secret-of-the-gateways';

/** A gateway serves `/readyz` on this port. */
export const ADMIN_PORT = 8310;

interface Settings {
  readonly acl?: object;
  readonly pieces?: object;
}

/**
 * An agent whose components are separate programs. On a server, each runs in a container with an address of its own and a read-only
 * disk, except for `raft-core`, which has the machine's. Those of a client agent share its machine. What happens to `machine` and
 * `process` happens to all of them.
 */
export class DividedAgent extends SimAgent {
  readonly names: readonly ComponentName[];
  /** A test can choose another one for a client agent before it starts. */
  owner: ComponentName;
  private readonly programs = new Map<ComponentName, SimAgent>();
  /** These are all instances, with the settings that only they have. */
  private readonly instances = new Map<SimAgent, { readonly name: ComponentName; readonly settings: object }>();
  private engine: SimProcess | undefined;

  /** @param nodeAddress that of `gossip`, which keeps it when it is replaced */
  constructor(
    machine: Machine,
    isServer: boolean,
    settings: object,
    public nodeAddress: string,
  ) {
    super(machine, isServer, settings);
    this.names = COMPONENTS.filter((name) => isServer || name !== 'raft-core');
    this.owner = isServer ? 'raft-core' : 'catalog-api';
  }

  override get address(): string {
    return this.nodeAddress;
  }

  get ownerAddress(): string {
    return `${this.isServer ? this.machine.address : '127.0.0.1'}:8309`;
  }

  get apiAddress(): string {
    return this.component('catalog-api').address;
  }

  get gateway(): SimAgent {
    return this.component('dns-gateway');
  }

  override get process(): SimProcess {
    return this.engine!;
  }

  override get exited(): AbortSignal {
    return this.component('catalog-api').exited;
  }

  override get resources(): Resources {
    const all = [...this.programs.values()].map(({ resources }) => resources);
    const most = (count: (one: Resources) => number | undefined): number =>
      Math.max(...all.map((one) => count(one) ?? 0));
    const places = new Set(all.flatMap(({ entries = {} }) => Object.keys(entries)));
    const sockets = most((one) => one.sockets);
    return {
      sockets,
      timers: sockets + most((one) => one.timers! - one.sockets),
      entries: Object.fromEntries([...places].map((place) => [place, most(({ entries }) => entries?.[place])])),
    };
  }

  component(name: ComponentName): SimAgent {
    return this.programs.get(name)!;
  }

  /** Returns the running instances of a component, with its standbys and replicas. */
  instancesOf(wanted: ComponentName): SimAgent[] {
    return [...this.instances].flatMap(([program, { name }]) =>
      name === wanted && program.process.isAlive ? [program] : [],
    );
  }

  /** @param kept this component returns at its former address */
  override start(kept?: ComponentName): void {
    this.engine = this.machine.spawn();
    for (const name of this.names) this.replace(name, name === kept ? this.component(name).address : undefined);
  }

  /** Starts a new instance, which applications use from now on. The former one is left as it is. */
  replace(name: ComponentName, address?: string): SimAgent {
    this.programs.set(name, this.add(name, {}, name === 'gossip' ? this.nodeAddress : address));
    return this.component(name);
  }

  /** Replaces a component, and gives even a server's `gossip` another address. The agents' files keep naming the former one. */
  move(name: ComponentName): SimAgent {
    if (name === 'gossip' && this.isServer) this.nodeAddress = this.machine.network.freeAddress();
    return this.replace(name);
  }

  /** Starts a further instance, by default at a new address. */
  add(name: ComponentName, settings: object = {}, address?: string): SimAgent {
    const machine = this.isServer && name !== this.owner ? this.containerFor(name, address) : this.machine;
    const program = new SimAgent(machine, this.isServer, { ...this.settingsOf(name, machine), ...settings }, name);
    program.files = this.files;
    program.failures = this.failures;
    const env = name === 'dns-gateway' ? { TRIBUNE_ADMIN_ADDRESS: `0.0.0.0:${ADMIN_PORT}` } : {};
    program.launch = () => ({ ...this.launch(), env });
    program.start();
    this.instances.set(program, { name, settings });
    program.process.atExit(() => this.instances.delete(program));
    this.process.adopt(program.process);
    return program;
  }

  override configure(settings: object): void {
    this.settings = { ...this.settings, ...settings };
    for (const [program, own] of this.instances) {
      program.files = this.files;
      program.configure({ ...this.settingsOf(own.name, program.machine), ...own.settings });
    }
  }

  override misconfigure(mistake: object): void {
    for (const program of this.instances.keys()) program.misconfigure(mistake);
  }

  override hasPrinted(pattern: RegExp): boolean {
    return [...this.programs.values()].some((program) => program.hasPrinted(pattern));
  }

  override async stop(signal?: NodeJS.Signals): Promise<void> {
    await Promise.all([...this.instances.keys()].map((program) => program.stop(signal)));
    this.process.kill();
  }

  private containerFor(name: ComponentName, address = this.machine.network.freeAddress()): Machine {
    const { timeline, network } = this.machine;
    const former = this.programs.get(name)?.machine;
    return former?.address === address
      ? former
      : new Machine(`${this.name}-${name}`, address, timeline, network, this.machine);
  }

  /** Only the owner has the node's name, directory and tokens, and only `gossip` its key. */
  private settingsOf(name: ComponentName, { address }: Machine): object {
    const { acl, pieces: given } = this.settings as Settings;
    const isGateway = name === 'dns-gateway' && name !== this.owner;
    const tokens = { ...(!isGateway && { token: PIECES_TOKEN }), 'dns-gateway': { token: GATEWAY_TOKEN } };
    return {
      ...this.settings,
      bind_addr: address,
      pieces: { run: [name], owner: this.ownerAddress, ...tokens, ...given },
      ...(name !== this.owner && { node_name: undefined, data_dir: undefined, acl: { ...acl, tokens: {} } }),
      ...(name !== 'gossip' && { encrypt: undefined }),
    };
  }
}
