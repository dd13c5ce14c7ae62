import type { ConfirmedFence, FenceResult, Revisioned, StateApi, Topic } from '@tribune/protocol';
import { hasTenants, inTenant, type ReadTables, type View } from '@tribune/state-store';
import type { Tenant } from '@tribune/tenancy';
import { LeaderHold } from './leader-hold';
import { noLeader } from './state-error';
import { SWITCH_TOPICS } from './tenancy-switch';

export type AskedFence = FenceResult | Promise<FenceResult>;

/** Makes reads linearizable: asks the leader for a fence and waits until the view contains its revision. */
export class Fence {
  constructor(
    private readonly state: StateApi,
    private readonly view: View,
    private readonly hold: LeaderHold,
  ) {}

  /** Runs one query on the view, which keeps these topics until the query has ended. With a tenant, its lists have only that tenant's rows. */
  async read<T>(
    topics: readonly Topic[],
    isStale: boolean,
    query: (tables: ReadTables) => T,
    tenant?: Tenant,
  ): Promise<Revisioned<T>> {
    return this.view.withTopics(topics, async () => {
      // A view without any state would say that nothing exists.
      if (!isStale || this.view.revision === 0) await this.pass();
      const { revision, tables } = this.view;
      return { revision, value: query(tenant ? inTenant(tables, tenant) : tables) };
    });
  }

  /** Asks for a fence that can be passed later, by a read that has begun before this call. */
  ask(): AskedFence {
    const fence = this.state.readFence();
    // The read may end without passing it.
    if (fence instanceof Promise) fence.catch(() => undefined);
    return fence;
  }

  /** Undefined if no wait is needed (a single server that leads). */
  pass(fence: AskedFence = this.state.readFence()): Promise<void> | undefined {
    if (fence instanceof Promise) return this.waitForLeader(fence);
    return fence.kind === 'confirmed' ? this.view.atLeast(fence.revision) : this.waitForLeader(fence);
  }

  /** One attempt, without waiting for a leader. True if the view is current. */
  tryPass(): boolean | Promise<boolean> {
    const fence = this.state.readFence();
    if (fence instanceof Promise) return fence.then((result) => this.reach(result)).catch(() => false);
    return this.reach(fence);
  }

  /** Waits for a leader, but not for the view. */
  async confirm(first: AskedFence = this.state.readFence()): Promise<ConfirmedFence> {
    const fence = await this.hold.answer(() => this.state.readFence(), first);
    if (fence.kind !== 'confirmed') throw noLeader();
    return fence;
  }

  /** Returns whether tenancy is enabled. It waits for the view, unless the server has ruled that out. */
  async hasTenantsAt({ revision, isWithoutTenants }: ConfirmedFence): Promise<boolean> {
    if (isWithoutTenants) return false;
    return this.view.withTopics(SWITCH_TOPICS, async () => {
      await this.view.atLeast(revision);
      return hasTenants(this.view.tables);
    });
  }

  private reach(fence: FenceResult): boolean | Promise<boolean> {
    if (fence.kind !== 'confirmed') return false;
    const reached = this.view.atLeast(fence.revision);
    return reached === undefined ? true : reached.then(() => true);
  }

  private async waitForLeader(first: AskedFence): Promise<void> {
    const { revision } = await this.confirm(first);
    await this.view.atLeast(revision);
  }
}
