import type { Agent } from '../../deployment';
import { TOKENS } from '../../settings';
import { BOUNDS, isCertain, STATUSES } from '../model';
import { Tenure } from '../tenure';
import type { World, Write } from '../world';
import { Application, type Blueprint } from './application';

const LEASE_MS = 8_000;
const RENEWAL_MS = 3_000;
/** Proxies get such instances as endpoints, without a sidecar for each. */
const NATIVE = { Connect: { Native: true } };

export const catalogRemoval = ({ node, id, world }: Application): Write => ({
  ...{ line: 'PUT /catalog/deregister', token: TOKENS.operator },
  body: { Node: node.name, ServiceID: id, Namespace: world.cluster.namespace || undefined },
});

/** It registers at the agent of its node. */
export class LocalApplication extends Application {
  constructor(world: World, blueprint: Blueprint, agent: Agent, node = world.node(agent.name)) {
    super(world, blueprint, node, agent);
  }

  protected sendRegistration(service: object, Check: object): Promise<unknown> {
    const body = { ...NATIVE, ...service, Namespace: this.world.cluster.namespace || undefined, Check };
    return this.world.insist({
      line: 'PUT /agent/service/register',
      body,
      agent: this.agent,
      token: this.blueprint.token,
    });
  }

  /** Like Nomad, it also registers the check alone. */
  protected override sendRepetition(service: object, check: object): Promise<unknown> {
    const { world, id, agent, blueprint } = this;
    if (world.timeline.random.next() < 0.5) return this.sendRegistration(service, check);
    const body = { Status: world.timeline.pick(STATUSES), ...check, ID: `service:${id}`, Name: 'up', ServiceID: id };
    const line = `PUT /agent/check/register?ns=${world.cluster.namespace}`;
    return world.insist({ line, body, agent, token: blueprint.token });
  }

  protected sendDeregistration(): Promise<unknown> {
    return this.world.insist({
      line: `PUT /agent/service/deregister/${this.id}?ns=${this.world.cluster.namespace}`,
      agent: this.agent,
    });
  }
}

/** It is the only service in the configuration file of its agent, which an operator reloads. */
export class ConfiguredApplication extends LocalApplication {
  protected override sendRegistration(service: object, Check: object): Promise<unknown> {
    const definition = {
      ...service,
      Check,
      Namespace: this.world.cluster.namespace || undefined,
      Token: TOKENS.application,
    };
    const inSnakeCase = (key: string): string => key.replace(/(?<=[a-z])(?=[A-Z])/g, '_').toLowerCase();
    return this.reloadWith([JSON.parse(JSON.stringify(definition).replace(/"\w+":/g, inSnakeCase)) as object]);
  }

  protected override sendRepetition(service: object, check: object): Promise<unknown> {
    return this.sendRegistration(service, check);
  }

  protected override sendDeregistration(): Promise<unknown> {
    return this.reloadWith([]);
  }

  private reloadWith(services: readonly object[]): Promise<unknown> {
    const { world, agent } = this;
    world.host.agentMachines!.define(agent!, services);
    return world.insist({ line: 'PUT /agent/reload', token: TOKENS.operator, agent });
  }
}

/** An operator registers it in the catalog, and a server runs its check. */
export class ExternalApplication extends Application {
  private readonly nodeAddress = this.world.host.newAddress();

  constructor(world: World, blueprint: Blueprint) {
    super(world, blueprint, world.node(`appliance-${world.nextNumber()}`));
  }

  protected sendRegistration(
    { Name, ...service }: { readonly Name: string },
    { Status, Notes, ...Definition }: { readonly Notes?: string; readonly Status?: string | undefined },
  ): Promise<unknown> {
    const body = {
      ...{ Node: this.node.name, Address: this.nodeAddress, NodeMeta: { 'external-node': 'true' } },
      Service: { ...NATIVE, ...service, Service: Name, Namespace: this.world.cluster.namespace || undefined },
      Check: { Name: 'up', ServiceID: this.id, Status, Notes, Definition },
    };
    return this.world.insist({ line: 'PUT /catalog/register', body, token: TOKENS.operator });
  }

  protected override sendRepetition(service: { readonly Name: string }, check: object): Promise<unknown> {
    return this.sendRegistration(service, { ...check, Status: this.world.timeline.pick(STATUSES) });
  }

  protected sendDeregistration(): Promise<unknown> {
    return this.world.insist(catalogRemoval(this));
  }
}

/** It holds a lease, and registers again when that has ended. */
export class LeasedApplication extends Application {
  private readonly tenure = new Tenure(this.world, this.model.isExpired, LEASE_MS);
  private lease = '';

  constructor(world: World, blueprint: Blueprint) {
    super(world, blueprint, world.node('leased'));
    this.every(RENEWAL_MS, () => this.inTurn(() => this.renew()));
  }

  /** Stops renewing, as a process does that is killed. */
  async abandon(): Promise<void> {
    await this.inTurn(() => Promise.resolve((this.isRunning = false)));
    this.retire();
  }

  /** Releases the lease with a time in which the instance stays registered, but gets no requests. */
  async drainAway(drainMs: number): Promise<void> {
    const { world, model } = this;
    await this.abandon();
    await world.atServers(async () => {
      const line = `PUT /lease/release/${this.id}?lease=${this.lease}&drain=${drainMs}ms`;
      const sentMs = world.nowMs;
      // A fault can delay the release until the lease may have ended, and the response does not tell.
      if (!isCertain(model.isExpired, false, { fromMs: sentMs, toMs: sentMs + BOUNDS.sync })) return;
      model.isExpired.add({ values: [true], fromMs: sentMs + drainMs });
      const { text } = await world.change(model.isWithheld, true, () => world.insist({ line }));
      if (text.trim() === 'true') new Tenure(world, model.isExpired, drainMs).started(sentMs);
    });
  }

  protected async sendRegistration(service: object, Check: object): Promise<void> {
    const sentMs = this.world.nowMs;
    this.model.isExpired.add({ values: [false], fromMs: sentMs });
    const body = { ...service, Check, TTL: `${LEASE_MS}ms` };
    const { text } = await this.world.insist({ line: 'PUT /lease/register', body });
    this.lease = (JSON.parse(text) as { Lease: string }).Lease;
    this.tenure.started(sentMs);
  }

  protected sendDeregistration(): Promise<unknown> {
    return this.world.insist({ line: `PUT /lease/release/${this.id}?lease=${this.lease}` });
  }

  private async renew(): Promise<void> {
    if (this.isRunning && !(await this.tenure.renew(`/lease/renew/${this.id}?lease=${this.lease}`)))
      await this.announce();
  }
}
