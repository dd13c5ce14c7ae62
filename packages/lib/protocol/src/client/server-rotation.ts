import { shuffle, type Random } from '@tribune/platform';

/**
 * The addresses of servers in the order in which they are tried: live ones, or the failed ones when there are no others, since they
 * may be back before gossip notices. The order is random for each agent, so that the servers share the load.
 */
export class ServerRotation {
  private readonly byName = new Map<string, { readonly address: string; readonly isAlive: boolean }>();
  private order: readonly string[] = [];

  constructor(private readonly random: Random) {}

  get addresses(): readonly string[] {
    return this.order;
  }

  /** The same, and then all others: gossip can be wrong about servers that are far away. */
  get all(): readonly string[] {
    const others = [...this.byName.values()].map(({ address }) => address);
    return [...new Set([...this.order, ...others])];
  }

  put(name: string, address: string, isAlive: boolean): void {
    this.byName.set(name, { address, isAlive });
    this.reorder();
  }

  delete(name: string): void {
    if (this.byName.delete(name)) this.reorder();
  }

  clear(): void {
    this.byName.clear();
    this.order = [];
  }

  /** Known servers keep their places, new ones come behind them in random order. */
  private reorder(): void {
    const known = [...this.byName.values()];
    const alive = known.filter(({ isAlive }) => isAlive);
    const now = new Set((alive.length > 0 ? alive : known).map(({ address }) => address));
    const kept = this.order.filter((address) => now.has(address));
    const added = shuffle(
      [...now].filter((address) => !kept.includes(address)),
      this.random,
    );
    this.order = [...kept, ...added];
  }
}
