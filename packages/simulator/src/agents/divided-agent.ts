import { Machine } from '../machine/machine';
import type { SimProcess } from '../machine/process';
import { SimAgent } from './agent';
import type { Resources } from './history';

export const COMPONENTS = ['gossip', 'raft-core', 'health-runner', 'catalog-api', 'dns-gateway'] as const;
export type ComponentName = (typeof COMPONENTS)[number];

export const PIECES_TOKEN = 'the-secret-of-the-components';
export const GATEWAY_TOKEN = 'the-secret-of-the-gateways';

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

  override start(): void {
    this.engine = this.machine.spawn();
    for (const name of this.names) this.replace(name);
  }

  /** Starts a new instance, which applications use from now on. The former one is left as it is. */
  replace(name: ComponentName): SimAgent {
    this.programs.set(name, this.add(name));
    return this.component(name);
  }

  /** Starts a further instance. */
  add(name: ComponentName, settings: object = {}): SimAgent {
    const machine = this.isServer && name !== this.owner ? this.containerFor(name) : this.machine;
    const program = new SimAgent(machine, this.isServer, { ...this.settingsOf(name, machine), ...settings }, name);
    program.files = this.files;
    program.failures = this.failures;
    program.start();
    this.process.adopt(program.process);
    return program;
  }

  override configure(settings: object): void {
    this.settings = { ...this.settings, ...settings };
    for (const [name, program] of this.programs) {
      program.files = this.files;
      program.configure(this.settingsOf(name, program.machine));
    }
  }

  override hasPrinted(pattern: RegExp): boolean {
    return [...this.programs.values()].some((program) => program.hasPrinted(pattern));
  }

  override async stop(signal?: NodeJS.Signals): Promise<void> {
    await Promise.all([...this.programs.values()].map((program) => program.stop(signal)));
    this.process.kill();
  }

  private containerFor(name: ComponentName): Machine {
    const { timeline, network } = this.machine;
    const address = name === 'gossip' ? this.nodeAddress : network.freeAddress();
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
