import { STAGED_KEY, type HealthCheck, type ServiceInstance } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import type { CutTree } from '../tables/cut-tree';
import { connectTarget } from '../tables/services';
import { cutBy, type Delta } from './delta';
import { ROW_WATCH, touchRow } from './row-watches';
import type { WatchKey } from './view';
import type { ReadTables } from '../tables/tables';

/** One waiting request. It can wait for several keys and is called once. */
interface Waiter {
  readonly keys: readonly WatchKey[];
  readonly wake: () => void;
}

/**
 * Waiters by watch key. A delta determines the keys that it changes. Their waiters are called once each, after the
 * whole batch is in the tables. Without waiters a delta costs one comparison. For `kv-prefix/`, only prefix lengths
 * with waiters are looked up, so a thousand prefixes of three lengths cost three lookups.
 */
export class WaitIndex {
  private readonly waiters = new Map<WatchKey, Set<Waiter>>();
  /** Prefix length → number of waiters on a `kv-prefix/` key of that length. */
  private readonly prefixLengths = new Map<number, number>();
  /** The number of keys for single rows that have waiters. */
  private rowKeys = 0;

  park(keys: readonly WatchKey[], wake: () => void): () => void {
    const waiter: Waiter = { keys, wake };
    for (const key of keys) this.add(key, waiter);
    return () => this.cancel(waiter);
  }

  /** Wakes all waiters for rows that these deltas changed. `tables` already contain them. */
  wake(tables: ReadTables, deltas: readonly Delta[]): void {
    if (this.waiters.size === 0) return;
    const woken = new Set<Waiter>();
    for (const delta of deltas) this.collect(tables, delta, woken);
    this.call(woken);
  }

  /** Wakes all waiters: a snapshot was restored. */
  wakeAll(): void {
    const woken = new Set<Waiter>();
    for (const waiters of this.waiters.values()) for (const waiter of waiters) woken.add(waiter);
    this.call(woken);
  }

  private add(key: WatchKey, waiter: Waiter): void {
    const waiters = this.waiters.get(key);
    if (waiters) return void waiters.add(waiter);
    this.waiters.set(key, new Set([waiter]));
    if (key.startsWith(ROW_WATCH)) this.rowKeys++;
    const length = prefixLength(key);
    if (length >= 0) this.prefixLengths.set(length, (this.prefixLengths.get(length) ?? 0) + 1);
  }

  private cancel(waiter: Waiter): void {
    for (const key of waiter.keys) {
      const waiters = this.waiters.get(key);
      if (!waiters?.delete(waiter) || waiters.size > 0) continue;
      this.waiters.delete(key);
      if (this.rowKeys > 0 && key.startsWith(ROW_WATCH)) this.rowKeys--;
      this.dropLength(prefixLength(key));
    }
  }

  private dropLength(length: number): void {
    const count = this.prefixLengths.get(length);
    if (count === undefined) return;
    if (count === 1) this.prefixLengths.delete(length);
    else this.prefixLengths.set(length, count - 1);
  }

  private collect(tables: ReadTables, delta: Delta, woken: Set<Waiter>): void {
    const touch = (key: WatchKey): void => {
      const waiters = this.waiters.get(key);
      if (waiters) for (const waiter of waiters) woken.add(waiter);
    };
    if (delta.table === 'kv') return this.touchKv(delta.row.key, touch);
    const cut = cutBy(delta);
    if (cut) for (const key of this.waiters.keys()) if (isChangedBy(cut, key)) touch(key);
    // Some clients have another value from now on, or no longer.
    if (delta.table === 'entries' && delta.row.kind === STAGED_KEY) this.touchKv(delta.row.name, touch);
    touchCatalog(tables, delta, touch);
    if (this.rowKeys > 0) touchRow(delta, touch);
  }

  private touchKv(key: string, touch: (key: WatchKey) => void): void {
    touch('kv');
    touch(`kv/${key}`);
    for (const length of this.prefixLengths.keys()) {
      if (length <= key.length) touch(KV_PREFIX + key.slice(0, length));
    }
  }

  private call(woken: Set<Waiter>): void {
    for (const waiter of woken) this.cancel(waiter);
    for (const waiter of woken) waiter.wake();
  }
}

const KV_PREFIX = 'kv-prefix/';

function prefixLength(key: WatchKey): number {
  return key.startsWith(KV_PREFIX) ? key.length - KV_PREFIX.length : -1;
}

function isChangedBy(cut: CutTree, key: WatchKey): boolean {
  if (key.startsWith('kv/')) return cut.has(key.slice('kv/'.length));
  return key === 'kv' || (key.startsWith(KV_PREFIX) && cut.hasPrefix(key.slice(KV_PREFIX.length)));
}

function touchCatalog(tables: ReadTables, delta: Delta, touch: (key: WatchKey) => void): void {
  switch (delta.table) {
    case 'nodes':
      touch('nodes');
      return touchNode(tables, delta.row.node, touch);
    case 'services':
      touch('services');
      touch(`node/${delta.row.node.toLowerCase()}`);
      touchService(delta.row, touch);
      if (delta.op === 'put' && delta.before) touchService(delta.before, touch);
      return;
    case 'checks':
      touch('checks');
      touchCheck(tables, delta.row, touch);
      if (delta.op === 'put' && delta.before) touchCheck(tables, delta.before, touch);
      return;
    case 'sessions':
      touch('sessions');
      touch(`session/${delta.row.id.toLowerCase()}`);
      return touch(`node-sessions/${delta.row.node.toLowerCase()}`);
    case 'coordinates':
    case 'settings':
      return touch(delta.table);
    case 'entries':
      return touch(`entries/${delta.row.kind}`);
    case 'kv':
    case 'tombstones':
    case 'lockDelays':
    case 'indexes':
      return;
  }
}

/** A node's row and its own checks belong to the health of every instance on it. */
function touchNode(tables: ReadTables, node: StoredName, touch: (key: WatchKey) => void): void {
  touch(`node/${node.toLowerCase()}`);
  for (const instance of tables.services.onNode(node)) touchService(instance, touch);
}

function touchService(instance: ServiceInstance, touch: (key: WatchKey) => void): void {
  touch(`service/${instance.service.toLowerCase()}`);
  const target = connectTarget(instance);
  if (target !== undefined) touch(`connect/${target.toLowerCase()}`);
}

function touchCheck(tables: ReadTables, check: HealthCheck, touch: (key: WatchKey) => void): void {
  // A check may name a service without belonging to it; queries by service find it, too.
  touch(`service/${check.serviceName.toLowerCase()}`);
  if (check.serviceId === '') return touchNode(tables, check.node, touch);
  touch(`node/${check.node.toLowerCase()}`);
  const instance = tables.services.get(check.node, check.serviceId);
  if (instance) touchService(instance, touch);
}
