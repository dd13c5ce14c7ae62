import { BoundedMap, type Timer } from '@tribune/platform';
import type { CheckServiceNode } from '@tribune/model';
import {
  FirstSnapshot,
  INSTANCE_IDS,
  WatchedItems,
  type CatalogApi,
  type InstanceKey,
  type ItemsDescription,
  type WatchCollaborators,
} from '@tribune/protocol';
import { lowerCased, type StoredName } from '@tribune/tenancy';
import type { Lookup } from './catalog-reader';
import { TokenStatus } from './token-status';

export interface PoolOptions {
  readonly watchesMax: number;
  readonly watchIdleMs: number;
}

type AnyItems = WatchedItems<unknown, unknown>;

/** A name that does not exist is watched for this time, for clients that repeat their query at once. */
const EMPTY_WATCH_MS = 5000;
/** Watches without a result. Clients choose the names, so these must not displace watches that have one. */
const EMPTY_WATCHES_MAX = 64;
/** While so many watches wait for their first snapshot, queries for other names wait without one. */
const OPENING_MAX = 256;

/** After the token was rejected for a name, or the agent had no answer, its queries fail for this time without a request to the catalog. */
const DENIED_MS = 1000;

const SERVICE_NAMES = 'services';

/** The watch of all names only stands in for watches without a result, and lasts no longer than they do. */
const isShortLived = ({ isEmpty, name }: Pick<AnyItems, 'isEmpty' | 'name'>): boolean =>
  isEmpty || name === SERVICE_NAMES;

/** Watches that are opened by a query and closed when they are no longer used. */
export class WatchPool {
  /** In order of first use or last sweep: at the limit, the first is closed. */
  private readonly watches: BoundedMap<string, AnyItems>;
  private readonly empty = new Map<string, Timer>();
  /** These watches wait for their first snapshot, and are closed if it does not come. */
  private readonly opening = new Map<string, Timer>();
  /** The token was rejected for these watches. They count as opening, which limits the rate of further attempts. */
  private readonly denied = new WeakSet<object>();
  private readonly running = new Set<Promise<void>>();
  /** This completes when half of the watches that were opening have their snapshot. */
  private room: FirstSnapshot | undefined;
  private sweep: Timer | undefined;

  constructor(
    private readonly options: PoolOptions,
    private readonly collaborators: WatchCollaborators,
    /** The items of this name arrived, changed or are no longer watched. */
    private readonly changed: (name: string) => void,
    private readonly token = new TokenStatus(collaborators.logger),
  ) {
    this.watches = new BoundedMap({
      sizeMax: options.watchesMax,
      // A watch that is still opening stays, because queries wait for it.
      isPinned: (_items, name) => this.opening.has(name),
      onEvict: (items) => this.end(items),
    });
  }

  get size(): number {
    return this.watches.size;
  }

  /** Returns whether any watch has its first snapshot. */
  get hasData(): boolean {
    return this.watches.size > this.opening.size;
  }

  /** Returns whether as many watches have no result as may be open at a time. */
  get isFlooded(): boolean {
    return this.empty.size >= EMPTY_WATCHES_MAX;
  }

  has(name: string): boolean {
    return this.watches.has(name);
  }

  start(): void {
    this.sweep ??= this.scheduleSweep();
  }

  async stop(): Promise<void> {
    this.sweep?.cancel();
    this.sweep = undefined;
    for (const timer of [...this.empty.values(), ...this.opening.values()]) timer.cancel();
    this.empty.clear();
    this.opening.clear();
    for (const items of this.watches.values()) items.stop();
    this.watches.clear();
    await Promise.all(this.running);
  }

  /** The items, if they have arrived; otherwise opens the watch. */
  lookup<Item, Key>(description: ItemsDescription<Item, Key>): Lookup<readonly Item[]> {
    const known = this.watches.get(description.name) as WatchedItems<Item, Key> | undefined;
    if (!known && this.opening.size >= this.openingMax)
      return { kind: 'awaited', until: (this.room ??= new FirstSnapshot()).wait() };
    const items = known ?? this.open(description);
    if (this.denied.has(items)) return { kind: 'unreachable' };
    items.used = true;
    if (!items.first.arrived) return { kind: 'awaited', until: items.first.wait() };
    if (isShortLived(items)) this.limitEmpty(items.name);
    return { kind: 'known', value: items.current(), sources: [{ dependency: items.name, touch: items }] };
  }

  private open<Item, Key>(description: ItemsDescription<Item, Key>): WatchedItems<Item, Key> {
    const { name } = description;
    if (this.watches.size >= this.options.watchesMax) this.closeEmpty();
    const received = (): void => {
      this.token.accepted();
      this.opened(name);
      this.changed(name);
      // Short-lived services would otherwise fill the pool, and each watch holds a subscription at a server.
      if (isShortLived(items)) this.limitEmpty(name);
    };
    const items: WatchedItems<Item, Key> = new WatchedItems(description, received, (...why) =>
      this.deny(items, ...why),
    );
    this.watches.set(name, items as unknown as AnyItems);
    this.closeUnlessOpened(name, EMPTY_WATCH_MS);
    const task = items.start(this.collaborators);
    this.running.add(task);
    void task.finally(() => this.running.delete(task));
    return items;
  }

  private deny<Item, Key>(items: WatchedItems<Item, Key>, reason: string, isRejected: boolean): void {
    if (isRejected) this.token.rejected(reason);
    this.denied.add(items);
    items.stop();
    // The queries that wait for the snapshot fail now.
    items.first.complete();
    this.closeUnlessOpened(items.name, DENIED_MS);
    this.changed(items.name);
  }

  private closeUnlessOpened(name: string, afterMs: number): void {
    this.opening.get(name)?.cancel();
    this.opening.set(
      name,
      this.collaborators.clock.setTimer(afterMs, () => this.close(name)),
    );
  }

  private opened(name: string): void {
    this.opening.get(name)?.cancel();
    this.opening.delete(name);
    if (this.opening.size > this.openingMax / 2) return;
    this.room?.complete();
    this.room = undefined;
  }

  private get openingMax(): number {
    return Math.min(OPENING_MAX, this.options.watchesMax);
  }

  private close(name: string): void {
    const items = this.watches.get(name);
    this.watches.delete(name);
    if (items) this.end(items);
  }

  private end(items: AnyItems): void {
    const { name } = items;
    this.opened(name);
    items.stop();
    this.changed(name);
  }

  private limitEmpty(name: string): void {
    if (this.empty.has(name)) return;
    if (this.isFlooded) this.closeEmpty();
    this.empty.set(
      name,
      this.collaborators.clock.setTimer(EMPTY_WATCH_MS, () => this.settle(name)),
    );
  }

  /** Closes the oldest watch that still has no result. */
  private closeEmpty(): void {
    for (const name of this.empty.keys()) if (name !== SERVICE_NAMES && this.settle(name)) return;
  }

  /** True if the watch still had no result and was closed. */
  private settle(name: string): boolean {
    this.empty.get(name)?.cancel();
    this.empty.delete(name);
    const items = this.watches.get(name);
    const isOver = items !== undefined && isShortLived(items);
    if (isOver) this.close(name);
    return isOver;
  }

  /** Moves used watches to the end, and closes those that were not used for a whole interval. */
  private scheduleSweep(): Timer {
    return this.collaborators.clock.setTimer(this.options.watchIdleMs, () => {
      for (const [name, items] of [...this.watches]) {
        if (!items.used) {
          this.close(name);
        } else {
          items.used = false;
          this.watches.use(name);
        }
      }
      this.sweep = this.scheduleSweep();
    });
  }
}

/** The instances of a service; with `connect`, its proxies and Connect-native instances. One watch has all spellings of the name. */
export function serviceItems(
  catalog: Pick<CatalogApi, 'watch'>,
  service: StoredName,
  connect: boolean,
): ItemsDescription<CheckServiceNode, InstanceKey> {
  const key = lowerCased(service);
  return {
    name: `${connect ? 'connect' : 'service'}/${key}`,
    open: (from, signal) => catalog.watch(key, { ...from, connect }, signal),
    ...INSTANCE_IDS,
  };
}

/** The names of all services of the default tenant. */
export const serviceNameItems = (watch: CatalogApi['watchServices']): ItemsDescription<string, string> => ({
  name: SERVICE_NAMES,
  open: watch,
  idOf: (name) => name,
  idOfKey: (name) => name,
});
