import {
  entriesIn,
  serviceIntentions,
  storedOf,
  type Entries,
  type Entry,
  type Kind,
  type Stored,
} from '@tribune/config-entry';
import {
  CERTIFICATE_ROOT,
  FEATURE_GATE_SETTING,
  gateChoices,
  namedPort,
  PARTITION,
  partitionOfName,
  TENANCY,
} from '@tribune/model';
import {
  entryWatch,
  hasOtherTenants,
  hasTenants,
  latestEntryIndex,
  partitionOf,
  settingWatch,
  sourceWatch,
  sourceWatchesOf,
  type EntryRow,
  type ReadTables,
} from '@tribune/state-store';
import { decodedNames, DEFAULT_NAME, type StoredName } from '@tribune/tenancy';
import { Recorder, SharedResults, type Condition, type ReadSources, type ResultKey } from './results';
import type { ProxyAccess } from './sources';

/** Reads everything that is not about single instances: configuration entries, trusted certificates and virtual addresses. */
export class Configuration {
  readonly entries: Entries;

  constructor(
    private readonly tables: ReadTables,
    private readonly recorder: Recorder,
    /** The partition of the proxies. Each partition has results of its own, so their keys need not name it. */
    readonly partition: string,
    readonly hasTenants: boolean,
    private readonly access: ProxyAccess | undefined,
  ) {
    this.entries = entriesIn(
      {
        get: (kind, name) => this.row(kind, name),
        ofKind: (kind) => this.rows(kind),
      },
      hasTenants,
    );
  }

  /** Whether an operator has switched a feature on. */
  isOpen(gate: string): boolean {
    const { tables } = this;
    const gates = this.recorder.read(settingWatch(FEATURE_GATE_SETTING), gatesIn(tables));
    return gates !== undefined && gateChoices(gates)[gate]?.enabled === true;
  }

  /** The partitions other than that of the proxies. */
  get otherPartitions(): readonly string[] {
    return this.once('other partitions', () => {
      const names = new Set([DEFAULT_NAME, ...this.rows(PARTITION).map(({ name }) => name)]);
      return [...names].filter((name) => name !== this.partition);
    });
  }

  get hasOtherTenants(): boolean {
    return this.once('has other tenants', () => hasOtherTenants({ ofKind: (kind) => this.rows(kind) }));
  }

  /** Whether a stored name belongs to the partition of the proxies. */
  isOwn(name: StoredName): boolean {
    return partitionOfName(name) === this.partition;
  }

  /** Whether the token may read a service, or the service of a named port. It has no say in another partition, whose exports decide. */
  mayRead(service: StoredName): boolean {
    if (!this.access || !this.isOwn(service) || this.access.readsCatalog('service', service)) return true;
    const port = namedPort(service);
    return port !== undefined && this.mayRead(port.service);
  }

  /** See {@link Recorder.once}. */
  once<T>(key: ResultKey, make: () => T): T {
    return this.recorder.once(key, make);
  }

  /** See {@link Recorder.require}. */
  require(condition: Condition): void {
    this.recorder.require(condition);
  }

  /** Returns the same object for equal values, so that all proxies with this value share what is computed from it. */
  shared<T extends object>(value: T): T {
    return this.once(`value ${JSON.stringify(value)}`, () => value);
  }

  row(kind: string, name: StoredName): EntryRow | undefined {
    return this.recorder.read(entryWatch(kind, name), rowIn(this.tables, kind, name));
  }

  rows(kind: string): readonly EntryRow[] {
    this.recorder.read(`entries/${kind}`, indexIn(this.tables, kind));
    return this.tables.entries.ofKind(kind);
  }

  /** The names of the entries of a service and of its named ports. Entries of other services do not count as read. */
  namesAround(kind: string, service: string): readonly StoredName[] {
    const watch = entryWatch(kind, service);
    return decodedNames(JSON.parse(this.recorder.read(watch, namesIn(this.tables, kind, watch))) as string[]);
  }

  /** The entries that can have an intention from this source. Entries for other sources do not count as read. */
  intentionsFrom(source: string): readonly EntryRow[] {
    const watch = sourceWatch(source);
    this.recorder.read(watch, intentionVersionsIn(this.tables, watch));
    return intentionsBySource(this.tables).get(watch)?.rows ?? [];
  }

  stored<E extends Entry>(kind: Kind<E>): readonly Stored<E>[] {
    return this.once(`stored ${kind.kind}`, () => this.rows(kind.kind).map((row) => storedOf<E>(row)));
  }

  storedNamed<E extends Entry>({ kind }: Kind<E>, name: StoredName): Stored<E> | undefined {
    const row = this.row(kind, name);
    return row && this.once([row, 'stored'], () => storedOf<E>(row));
  }
}

// Results keep these functions, which therefore refer to nothing but the tables.
const gatesIn = (tables: ReadTables) => () => tables.settings.get(FEATURE_GATE_SETTING)?.value;
const rowIn = (tables: ReadTables, kind: string, name: StoredName) => () => tables.entries.named(kind, name);
const indexIn = (tables: ReadTables, kind: string) => () => latestEntryIndex(tables, [kind]);
const namesIn = (tables: ReadTables, kind: string, watch: string) => () =>
  JSON.stringify(namesByWatch(tables, kind).get(watch) ?? []);
const intentionVersionsIn = (tables: ReadTables, watch: string) => () => {
  const group = intentionsBySource(tables).get(watch);
  return group && (group.version ??= JSON.stringify(group.rows.map(({ name, modifyIndex }) => [name, modifyIndex])));
};

interface SourceGroup {
  readonly rows: EntryRow[];
  version?: string;
}

function intentionsBySource(tables: ReadTables): ReadonlyMap<string, SourceGroup> {
  const { configuration } = readingOf({ tables });
  return configuration.once('intentions by source', () => {
    const groups = new Map<string, SourceGroup>();
    for (const row of configuration.rows(serviceIntentions.kind))
      for (const watch of sourceWatchesOf(row))
        if (!groups.get(watch)?.rows.push(row)) groups.set(watch, { rows: [row] });
    return groups;
  });
}

function namesByWatch(tables: ReadTables, kind: string): ReadonlyMap<string, readonly string[]> {
  const { configuration } = readingOf({ tables });
  return configuration.once(`names of ${kind}`, () => {
    const groups = new Map<string, string[]>();
    for (const { name } of configuration.rows(kind)) {
      const watch = entryWatch(kind, name);
      groups.set(watch, [...(groups.get(watch) ?? []), name]);
    }
    return groups;
  });
}

interface Known {
  readonly index: number;
  /** Whether the cluster has tenants. Results do not record it, so clusters without them pay nothing for each one. */
  readonly isOn: boolean;
  readonly byPartition: Map<string, SharedResults>;
}

const newKnown = (): Record<'live' | 'fixed', WeakMap<ReadTables, Known>> => ({
  live: new WeakMap(),
  fixed: new WeakMap(),
});
/** The proxies of agents with different defaults for intentions share no results. */
const KNOWN = { allowing: newKnown(), denying: newKnown() };
const FOUNDATIONS = [CERTIFICATE_ROOT, TENANCY.kind];

/** Begins a computation. Nearly every result names the trusted certificates, so all are forgotten when these change, and with the switch for tenants. */
export function readingOf(
  sources: ReadSources,
  partition = DEFAULT_NAME,
): {
  readonly recorder: Recorder;
  readonly configuration: Configuration;
} {
  const { tables } = sources;
  const { live, fixed } = sources.isAllowedByDefault === false ? KNOWN.denying : KNOWN.allowing;
  const known = sources.isLive ? live : fixed;
  const index = latestEntryIndex(tables, FOUNDATIONS);
  if (known.get(tables)?.index !== index)
    known.set(tables, { index, isOn: hasTenants(tables), byPartition: new Map() });
  const { isOn, byPartition } = known.get(tables)!;
  if (!byPartition.has(partition)) {
    for (const name of byPartition.keys()) if (!partitionOf(tables, name)) byPartition.delete(name);
    byPartition.set(partition, new SharedResults(tables));
  }
  const recorder = new Recorder(sources, byPartition.get(partition)!);
  return { recorder, configuration: new Configuration(tables, recorder, partition, isOn, sources.access) };
}
