import type { Member } from '@tribune/model';
import type { JoinedPool } from './joined-pool';
import type { ServerFlood } from './server-flood';

export interface PartitionPool extends JoinedPool {
  readonly flood: ServerFlood;
}

export interface PartitionPoolsCollaborators {
  readonly create: (partition: string) => PartitionPool;
  /** Is called after a pool has stopped because its partition no longer has one. */
  readonly removed: (pool: PartitionPool) => Promise<void>;
}

export const isClient = ({ tags }: Member): boolean => tags.role !== 'consul';

/** The pools in which a server meets the client agents of admin partitions. They come and go while the server runs. */
export class PartitionPools {
  private readonly pools = new Map<string, PartitionPool>();
  private changing: Promise<unknown> = Promise.resolve();
  private isClosed = false;

  constructor(private readonly collaborators: PartitionPoolsCollaborators) {}

  get all(): readonly PartitionPool[] {
    return [...this.pools.values()];
  }

  /** Starts and stops pools until there is one for each of these partitions. Changes run one after the other. */
  set(partitions: readonly string[]): Promise<void> {
    const change = this.changing.then(() => (this.isClosed ? undefined : this.change(partitions)));
    this.changing = change.catch(() => undefined);
    return change;
  }

  /** Ends all changes. The pools still run, so that the server can leave them. */
  async close(): Promise<void> {
    this.isClosed = true;
    await this.changing;
    for (const { flood } of this.all) flood.stop();
  }

  private async change(partitions: readonly string[]): Promise<void> {
    for (const [partition, pool] of this.pools) {
      if (partitions.includes(partition)) continue;
      this.pools.delete(partition);
      pool.flood.stop();
      await pool.node.stop();
      await this.collaborators.removed(pool);
    }
    for (const partition of partitions) {
      if (this.pools.has(partition)) continue;
      const pool = this.collaborators.create(partition);
      await pool.node.start();
      this.pools.set(partition, pool);
      pool.flood.compare();
    }
  }
}
