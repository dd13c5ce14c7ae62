import { coversKey } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { Grant } from '@tribune/acl';
import type { Caller } from '@tribune/pipeline';

/** One key, or all that begin with `name`. */
export interface KeySelection {
  readonly name: StoredName;
  readonly isPrefix: boolean;
}

/** Who waits for changes. */
export interface KeyWatcher {
  /** The agent that was asked. */
  readonly node: string;
  /** The partition of that agent. @default default */
  readonly partition?: string;
  /** IP address of the client. */
  readonly address: string;
  /** The text that people have given its token; '' without one. */
  readonly description: string;
  /** A client agent does not know the description, and names the token instead. */
  readonly accessor?: string | undefined;
}

/** Clients that look the same are one row. */
export interface CountedWatcher extends KeyWatcher {
  /** The key that they watch, or the beginning of those. */
  readonly watches: string;
  readonly count: number;
}

export interface WatcherReport {
  readonly total: number;
  /** At most {@link ROWS_MAX}. */
  readonly rows: readonly CountedWatcher[];
}

/** Nobody reads more, and an answer must stay short. */
export const ROWS_MAX = 100;

/** Who waits on this agent for changes of which keys: blocking queries, event streams and gRPC watches. */
export class KeyWatchers {
  private readonly keys = new Map<string, Group>();
  private readonly prefixes = new Map<StoredName, Group>();

  /** The returned function must be called once, when the client waits no longer. */
  add({ name, isPrefix }: KeySelection, watcher: KeyWatcher): () => void {
    const groups = isPrefix ? this.prefixes : this.keys;
    let group = groups.get(name);
    if (!group) groups.set(name, (group = new Group()));
    const id = group.add(watcher);
    return () => {
      group.remove(id);
      if (group.total === 0) groups.delete(name);
    };
  }

  /** Those who would notice a change of this key. */
  of(key: StoredName): WatcherReport {
    const found = [{ watches: key, group: this.keys.get(key) }];
    for (const [watches, group] of this.prefixes) if (coversKey(watches, key)) found.push({ watches, group });
    const rows: CountedWatcher[] = [];
    let total = 0;
    for (const { watches, group } of found) {
      total += group?.total ?? 0;
      for (const { watcher, count } of group?.rows(ROWS_MAX - rows.length) ?? [])
        rows.push({ ...watcher, watches, count });
    }
    return { total, rows };
  }
}

interface Counted {
  readonly watcher: KeyWatcher;
  count: number;
}

/** Those that watch the same. */
class Group {
  total = 0;
  private readonly counted = new Map<string, Counted>();

  add(watcher: KeyWatcher): string {
    const id = `${watcher.node}\n${watcher.address}\n${watcher.accessor ?? watcher.description}`;
    const known = this.counted.get(id);
    if (known) known.count++;
    else this.counted.set(id, { watcher, count: 1 });
    this.total++;
    return id;
  }

  remove(id: string): void {
    const known = this.counted.get(id)!;
    if (--known.count === 0) this.counted.delete(id);
    this.total--;
  }

  *rows(max: number): Generator<Counted> {
    let left = max;
    for (const one of this.counted.values()) {
      if (left-- <= 0) return;
      yield one;
    }
  }
}

export const watcherOf = ({ origin: { node, address } }: Caller, { description, accessor }: Grant): KeyWatcher => ({
  node,
  address,
  description: description ?? '',
  accessor: description === undefined && accessor !== '' ? accessor : undefined,
});
