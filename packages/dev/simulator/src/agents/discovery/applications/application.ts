import type { Agent } from '../../deployment';
import { BOUNDS, InstanceModel, WEIGHTS, type NodeModel } from '../model';
import type { World } from '../world';
import type { Condition, Health } from './health';

const FIRST_PORT = 10_000;

export interface Blueprint {
  readonly service: string;
  /** Its ID begins with this, which tells a finding's reader what it is for. @default its service */
  readonly role?: string;
  readonly health: (application: Application) => Health;
  /** Further fields of its check. */
  readonly check?: object;
  /** Further fields of its service. */
  readonly fields?: object;
  /** It registers at its agent with this token. @default the applications' token */
  readonly token?: string;
}

/** One running instance. It tells the model whatever it does. Subclasses are the ways to register. */
export abstract class Application {
  readonly id: string;
  readonly port: number;
  readonly health: Health;
  readonly model: InstanceModel;
  /** Whether it wants to be registered. */
  isRunning = false;
  private readonly cleanups: (() => void)[] = [];
  private isClosed = false;
  /** What it has last registered. */
  private sent: { readonly service: { readonly Name: string }; readonly check: object } | undefined;
  private turn: Promise<unknown> = Promise.resolve();

  /** @param agent the agent that owns it, unless the servers do */
  constructor(
    readonly world: World,
    protected readonly blueprint: Blueprint,
    readonly node: NodeModel,
    readonly agent?: Agent,
  ) {
    const number = world.nextNumber();
    this.id = `${blueprint.role ?? blueprint.service}-${number}`;
    this.port = FIRST_PORT + number;
    this.health = blueprint.health(this);
    this.model = new InstanceModel(world.disturbances, this.id, blueprint.service, node, this.health.status);
    world.instances.push(this.model);
    if (world.ended.aborted) this.close();
    else world.ended.addEventListener('abort', () => this.close());
  }

  protected abstract sendRegistration(service: { readonly Name: string }, check: object): Promise<unknown>;
  protected abstract sendDeregistration(): Promise<unknown>;

  /** Registers it at a new address: at its start, or when it moves. */
  start(): Promise<void> {
    return this.inTurn(() => {
      this.model.addresses.push(this.world.host.newAddress());
      return this.announce();
    });
  }

  /** Registers it at its present address. That is also its tag, which shows it in lists of services. */
  async announce(): Promise<void> {
    const { service: Name, check, fields } = this.blueprint;
    const Address = this.model.addresses.at(-1)!;
    const service = { ID: this.id, Name, Address, Port: this.port, Tags: [Address], Weights: WEIGHTS, ...fields };
    await this.changeAddress(Address, () =>
      this.health.register(Address, async (own) => {
        this.sent = { service, check: { ...own, ...check } };
        await this.sendRegistration(service, this.sent.check);
      }),
    );
    this.isRunning = true;
  }

  /** Repeats its registration, at times with new notes. The model is not told, because nothing may change but a TTL's deadline. */
  repeat(): Promise<void> {
    const { world, model, node, health } = this;
    const repeat = async (): Promise<void> => {
      // After a fault the instance can be gone, and this would be a new registration.
      const isThere =
        world.disturbances.isCalm(world.since(), node.agent) && model.verdict('registered', world.since());
      if (isThere !== 'must' || world.cluster.hasFormerChecks) return;
      const { service, check } = this.sent!;
      const send = (): Promise<unknown> =>
        this.sendRepetition(service, { ...check, Notes: world.timeline.pick(['', 'edited']) });
      world.timeline.log('world', `${this.id} registers again`);
      await (health.repeat?.(send) ?? send());
    };
    return this.inTurn(() => (this.agent ? repeat() : world.atServers(repeat)));
  }

  protected sendRepetition(service: { readonly Name: string }, check: object): Promise<unknown> {
    return this.sendRegistration(service, check);
  }

  async stop(): Promise<void> {
    await this.inTurn(async () => {
      await this.changeAddress(undefined, () => this.sendDeregistration());
      this.isRunning = false;
    });
    this.retire();
  }

  /** Frees its port some time after it must have left the catalog. Until then it would notice further probes. */
  retire(): void {
    const { world, model } = this;
    world.spawn(async () => {
      await world.until(() => model.verdict('registered', world.since()) === 'must not');
      await world.pause(3 * BOUNDS.copy);
      this.close();
    });
  }

  become(condition: Condition): void {
    this.world.timeline.log('world', `${this.id} ${condition}`);
    if (!this.isClosed) this.health.become(condition);
  }

  /** An application sends one request at a time, so their order is known. */
  inTurn<T>(act: () => Promise<T>): Promise<T> {
    const result = this.turn.then(act);
    this.turn = result;
    return result;
  }

  every(pauseMs: number, step: () => unknown): void {
    this.world.spawn(async () => {
      for (await this.world.pause(pauseMs); !this.isClosed; await this.world.pause(pauseMs)) await step();
    });
  }

  onCrash(react: () => void): void {
    const listener = (agent: string): void => void (agent === this.node.agent && react());
    this.world.events.on('crash', listener);
    this.cleanups.push(() => this.world.events.off('crash', listener));
  }

  private changeAddress(address: string | undefined, act: () => Promise<unknown>): Promise<unknown> {
    const { world, model, agent } = this;
    world.timeline.log('world', `${this.id} ${address ? `registers at ${address}` : 'deregisters'}`);
    if (agent) return world.change(model.address, address, act, BOUNDS.sync);
    return world.atServers(() => world.change(model.address, address, act));
  }

  private close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.health.close();
    for (const cleanup of this.cleanups) cleanup();
  }
}
