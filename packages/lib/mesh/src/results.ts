import { BoundedMap } from '@tribune/platform';
import type { ReadTables, WatchKey } from '@tribune/state-store';
import type { RemoteDatacenters, RemoteQuestion, Sources } from './sources';

/** This stands for one state of the tables. */
export type Revision = number | object;

/** Something that was read from the tables. */
interface TableRead {
  readonly watch: WatchKey;
  /** What `current` returned at the time. It returns something else after a change. */
  readonly version: unknown;
  readonly current: () => unknown;
}

/** An answer of another datacenter, or of a prepared query. */
interface RemoteRead {
  readonly question: RemoteQuestion;
  readonly version: unknown;
}

/** A result can depend on this instead of rows. It can cease to hold only when one of its watch keys changes. */
export interface Condition {
  readonly watch: readonly WatchKey[];
  holds(revision: Revision): boolean;
}

/** This is what a result and its parts depend on in the tables. */
interface Inputs {
  readonly keys: readonly WatchKey[];
  readonly conditions: readonly Condition[];
}

const GROUP_KEYS_MIN = 4;

/** A computed value, with everything that it follows from. */
export class Result<T = unknown> {
  value!: T;
  readonly reads: TableRead[] = [];
  readonly parts: Result[] = [];
  /** This list includes the remote reads of its parts. */
  readonly remote: RemoteRead[] = [];
  condition: Condition | undefined;
  /** The revision of the tables at which it was last found to be current. */
  checkedAt: Revision | undefined;
  isOutdated = false;
  private known: Inputs | undefined;

  /** The watch keys of all reads and conditions, also those of its parts. */
  get watch(): readonly WatchKey[] {
    const { keys, conditions } = this.inputs;
    return [...new Set([...keys, ...conditions.flatMap(({ watch }) => watch)])];
  }

  /** The same keys in groups. A condition, and a part with many keys, is a group of its own, which all its users share. */
  get watchGroups(): readonly (readonly WatchKey[])[] {
    const own = new Set(this.reads.map(({ watch }) => watch));
    const groups = new Set<readonly WatchKey[]>(this.condition && [this.condition.watch]);
    for (const part of this.parts) {
      const { keys, conditions } = part.inputs;
      if (keys.length >= GROUP_KEYS_MIN) groups.add(keys);
      else for (const key of keys) own.add(key);
      for (const { watch } of conditions) groups.add(watch);
    }
    return [[...own], ...groups];
  }

  private get inputs(): Inputs {
    if (this.known) return this.known;
    const keys = new Set<WatchKey>();
    const conditions: Condition[] = [];
    const all = new Set<Result>([this]);
    for (const { reads, parts, condition } of all) {
      for (const { watch } of reads) keys.add(watch);
      for (const part of parts) all.add(part);
      if (condition) conditions.push(condition);
    }
    return (this.known = { keys: [...keys], conditions });
  }
}

/** Returns whether all that a result has read from the tables is unchanged. Each result is checked once for a revision. */
export function isCurrent(result: Result, revision: Revision): boolean {
  if (result.isOutdated || result.checkedAt === revision) return !result.isOutdated;
  result.checkedAt = revision;
  result.isOutdated = hasChanged(result, revision);
  return !result.isOutdated;
}

function hasChanged({ reads, parts, condition }: Result, revision: Revision): boolean {
  for (const { version, current } of reads) if (current() !== version) return true;
  for (const part of parts) if (!isCurrent(part, revision)) return true;
  return condition?.holds(revision) === false;
}

/** A text names a result, or an object together with an aspect of it. */
export type ResultKey = string | readonly [owner: object, aspect: string];

/** The store has room for this many named results, and for some more with each instance in the catalog. */
const NAMED_MIN = 32_768;
const NAMED_PER_INSTANCE = 8;

/** Results of objects last as long as the objects. Of the named results, the least recently used one is evicted. */
class ResultStore {
  private readonly owned = new WeakMap<object, Map<string, Result>>();
  private readonly named = new BoundedMap<string, Result>({
    sizeMax: () => NAMED_MIN + NAMED_PER_INSTANCE * this.tables.services.size,
  });

  constructor(private readonly tables: ReadTables) {}

  get(key: ResultKey): Result | undefined {
    if (typeof key !== 'string') return this.owned.get(key[0])?.get(key[1]);
    return this.named.use(key);
  }

  set(key: ResultKey, result: Result): void {
    if (typeof key !== 'string') {
      const [owner, aspect] = key;
      return void this.owned.set(owner, (this.owned.get(owner) ?? new Map<string, Result>()).set(aspect, result));
    }
    this.named.set(key, result);
  }
}

/** The results of all proxies that read the same tables. */
export class SharedResults {
  readonly common: ResultStore;
  private readonly byRemote = new WeakMap<RemoteDatacenters, ResultStore>();

  constructor(private readonly tables: ReadTables) {
    this.common = new ResultStore(tables);
  }

  /** Other datacenters answer each token differently, so what follows from their answers is not shared. */
  of(remote: RemoteDatacenters, isNeeded: boolean): ResultStore | undefined {
    if (isNeeded && !this.byRemote.has(remote)) this.byRemote.set(remote, new ResultStore(this.tables));
    return this.byRemote.get(remote);
  }
}

export type ReadSources = Pick<Sources, 'tables' | 'access' | 'remote' | 'revision' | 'isLive'> &
  Partial<Pick<Sources, 'isAllowedByDefault'>>;

/** Records what one computation reads, and reuses the results of earlier ones whose reads have not changed. */
export class Recorder {
  /** What has been read outside of any `once`, and the results that were used there. */
  readonly whole = new Result();
  private open = this.whole;
  private readonly revision: Revision;

  constructor(
    private readonly sources: ReadSources,
    private readonly results: SharedResults,
  ) {
    this.revision = sources.revision ?? {};
    this.whole.checkedAt = this.revision;
  }

  /** Returns what `current` returns, which must change whenever the rows behind the watch key do. */
  read<T>(watch: WatchKey, current: () => T): T {
    const version = current();
    this.open.reads.push({ watch, version, current });
    return version;
  }

  /** Sets the one condition of the result that is being computed. */
  require(condition: Condition): void {
    this.open.condition = condition;
  }

  ask(question: RemoteQuestion): ReturnType<RemoteDatacenters['answer']> {
    const version = this.sources.remote?.answer(question);
    this.open.remote.push({ question, version });
    return version;
  }

  /**
   * Returns the result of `make`, and runs it again only after a change of what it has read. Every input of `make` must either
   * follow from the key or be read inside of it: a value that was read before the call is not noticed when it changes.
   */
  once<T>(key: ResultKey, make: () => T): T {
    const known = this.known(key);
    if (known) return this.use(known).value as T;
    const outer = this.open;
    const result = (this.open = new Result<T>());
    try {
      result.value = make();
      result.checkedAt = this.revision;
      this.storeFor(result)?.set(key, result);
      return result.value;
    } finally {
      // A failure also follows from what was read.
      this.open = outer;
      this.use(result);
    }
  }

  private use(result: Result): Result {
    if (this.open.parts.at(-1) !== result) this.open.parts.push(result);
    for (const read of result.remote) this.open.remote.push(read);
    return result;
  }

  private known(key: ResultKey): Result | undefined {
    const { remote } = this.sources;
    const common = this.results.common.get(key);
    if (common && isCurrent(common, this.revision)) return common;
    const own = remote && this.results.of(remote, false)?.get(key);
    if (!own || !isCurrent(own, this.revision)) return undefined;
    return own.remote.every(({ question, version }) => remote.answer(question) === version) ? own : undefined;
  }

  private storeFor(result: Result): ResultStore | undefined {
    const { remote } = this.sources;
    return result.remote.length === 0 ? this.results.common : remote && this.results.of(remote, true);
  }
}
