import { declareSize, type Size } from './size';

export interface Bounds<K, V> {
  /** The maximum number of entries, or a function if it changes over time. A pure cache declares it as a size. */
  readonly sizeMax: number | Size | (() => number);
  /** The maximum sum of the weights that were passed to `set`, such as bytes. @default no limit */
  readonly weightMax?: number;
  /** An entry that is in use becomes the newest instead of being evicted. If all are, the map exceeds its bounds. */
  readonly isPinned?: (value: V, key: K) => boolean;
  /** Is called after an entry was removed to make room, but not when one is deleted, replaced or cleared. */
  readonly onEvict?: (value: V, key: K) => void;
}

/** The number of entries bounds the memory of keys up to this length. */
const SHORT_KEY_LENGTH = 256;
/** The keys of one map may together exceed that length by this much. */
const KEY_EXCESS_MAX = 2 << 20;
/** This bounds every map, in addition to its own bounds. */
const ENTRIES_MAX = declareSize({ name: 'platform.mapEntries', default: Infinity, min: 8, changesResults: true });

const excessOf = (key: unknown): number => (typeof key === 'string' ? Math.max(0, key.length - SHORT_KEY_LENGTH) : 0);

interface Entry<K, V> {
  readonly key: K;
  value: V;
  weight: number;
  older: Entry<K, V> | undefined;
  newer: Entry<K, V> | undefined;
}

/**
 * A map that evicts its oldest entries when it exceeds its bounds. `set` and `use` make an entry the newest, and `get` does not:
 * a cache that reads with `use` evicts the least recently used entry, and one that reads with `get` is first in, first out.
 * Callers often choose the keys, so every map also bounds their total length.
 *
 * The entries form a linked list, because the first key of a `Map` is found only by skipping all deleted ones before it.
 * Iteration follows the order in which keys were added, and entries may be deleted or used meanwhile.
 */
export class BoundedMap<K, V> {
  private readonly byKey = new Map<K, Entry<K, V>>();
  private oldest: Entry<K, V> | undefined;
  private newest: Entry<K, V> | undefined;
  private totalWeight = 0;
  private keyExcess = 0;

  constructor(private readonly bounds: Bounds<K, V>) {}

  get size(): number {
    return this.byKey.size;
  }

  get weight(): number {
    return this.totalWeight;
  }

  has(key: K): boolean {
    return this.byKey.has(key);
  }

  get(key: K): V | undefined {
    return this.byKey.get(key)?.value;
  }

  /** Returns the value like `get`, and makes its entry the newest. */
  use(key: K): V | undefined {
    const entry = this.byKey.get(key);
    if (entry) this.refresh(entry);
    return entry?.value;
  }

  /** An entry that alone is heavier than the bound is evicted at once, and the others stay. */
  set(key: K, value: V, weight = 0): void {
    const { weightMax = Infinity } = this.bounds;
    const entry = this.byKey.get(key) ?? this.add(key, value);
    const sizeMax = ENTRIES_MAX.limit(this.allowedSize());
    this.totalWeight += weight - entry.weight;
    entry.value = value;
    entry.weight = weight;
    this.refresh(entry);
    if (weight > weightMax || sizeMax < 1) return this.evict(entry);
    while (this.size > sizeMax || this.weight > weightMax) if (!this.evictOldestExcept(entry)) return;
    while (this.keyExcess > KEY_EXCESS_MAX && excessOf(key) > 0) if (!this.evictOldestExcept(entry)) return;
  }

  /** Evicts entries until the length of a new key fits. An owner of pinned entries refuses the key if this returns false. */
  makeRoomForKey(key: K): boolean {
    const excess = excessOf(key);
    if (excess > KEY_EXCESS_MAX) return false;
    while (excess > 0 && this.keyExcess + excess > KEY_EXCESS_MAX) if (!this.evictOldest()) return false;
    return true;
  }

  delete(key: K): boolean {
    const entry = this.byKey.get(key);
    if (entry) this.remove(entry);
    return entry !== undefined;
  }

  /** Evicts the oldest entry that is not pinned, for an owner that has a further bound. Returns false if there is none. */
  evictOldest(): boolean {
    return this.evictOldestExcept(undefined);
  }

  clear(): void {
    this.byKey.clear();
    this.oldest = this.newest = undefined;
    this.totalWeight = this.keyExcess = 0;
  }

  keys(): IterableIterator<K> {
    return this.byKey.keys();
  }

  *values(): IterableIterator<V> {
    for (const { value } of this.byKey.values()) yield value;
  }

  *[Symbol.iterator](): IterableIterator<[K, V]> {
    for (const { key, value } of this.byKey.values()) yield [key, value];
  }

  private allowedSize(): number {
    const { sizeMax } = this.bounds;
    if (typeof sizeMax === 'number') return sizeMax;
    return typeof sizeMax === 'function' ? sizeMax() : sizeMax.limit(this.size);
  }

  private add(key: K, value: V): Entry<K, V> {
    const entry: Entry<K, V> = { key, value, weight: 0, older: undefined, newer: undefined };
    this.byKey.set(key, entry);
    this.keyExcess += excessOf(key);
    this.append(entry);
    return entry;
  }

  private evictOldestExcept(spared: Entry<K, V> | undefined): boolean {
    for (let left = this.size; left > 0; left--) {
      const oldest = this.oldest!;
      if (oldest !== spared && !this.bounds.isPinned?.(oldest.value, oldest.key)) {
        this.evict(oldest);
        return true;
      }
      this.refresh(oldest);
    }
    return false;
  }

  private evict(entry: Entry<K, V>): void {
    this.remove(entry);
    this.bounds.onEvict?.(entry.value, entry.key);
  }

  private remove(entry: Entry<K, V>): void {
    this.byKey.delete(entry.key);
    this.totalWeight -= entry.weight;
    this.keyExcess -= excessOf(entry.key);
    this.unlink(entry);
  }

  private refresh(entry: Entry<K, V>): void {
    if (entry === this.newest) return;
    this.unlink(entry);
    this.append(entry);
  }

  private append(entry: Entry<K, V>): void {
    entry.older = this.newest;
    if (this.newest) this.newest.newer = entry;
    else this.oldest = entry;
    this.newest = entry;
  }

  private unlink(entry: Entry<K, V>): void {
    const { older, newer } = entry;
    if (older) older.newer = newer;
    else this.oldest = newer;
    if (newer) newer.older = older;
    else this.newest = older;
    entry.older = entry.newer = undefined;
  }
}
