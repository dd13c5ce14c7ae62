import { hasTenants, latestEntryIndex, type EntryRow, type ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { entryOf, storedOf, unsetMembers } from './stored-rows';
import { hash64 } from './hash';
import { isSameName } from './name';
import { KIND_NAMES, kindNamed } from './kinds';
import { serviceDefaults } from './kinds/service-defaults';
import { serviceIntentions, type ServiceIntentions } from './kinds/service-intentions';
import type { Change } from './consistency';
import type { Entries } from './entries';
import { isUsableIn } from './exports';
import type { Entry, Kind, Stored } from './kind';
import { coveringNames, type MatchOptions } from './intentions/match';
import { exportedServices } from './kinds/exported-services';
import { samenessGroup } from './kinds/sameness-group';
import { groupNamed, type Group } from './sameness';
import { printedWithTenants } from './tenancy/qualified-entry';

/** The entry as Consul prints it. Entries of its controllers have no hash. */
export const entryJson = (row: EntryRow, hasTenants: boolean): Record<string, unknown> => ({
  ...unsetMembers(row.kind),
  ...(hasTenants
    ? printedWithTenants(kindNamed(row.kind)!, entryOf(row))
    : (JSON.parse(row.value) as Record<string, unknown>)),
  Hash: kindNamed(row.kind)?.refusal === undefined ? hash64(row.value) : undefined,
  CreateIndex: row.createIndex,
  ModifyIndex: row.modifyIndex,
});

/** The stored entries, with one change applied. */
export class StoredEntries implements Entries {
  constructor(
    private readonly tables: ReadTables,
    private readonly change?: Change,
  ) {}

  get hasTenants(): boolean {
    return hasTenants(this.tables);
  }

  get<E extends Entry>({ kind }: Kind<E>, name: StoredName): E | undefined {
    if (this.change?.kind === kind && isSameName(this.change.name, name)) return this.change.entry as E | undefined;
    const row = this.row({ kind }, name);
    return row && (entryOf(row) as E);
  }

  /** The stored row, without the change. Its name can differ in letter case. */
  row({ kind }: Pick<Kind, 'kind'>, name: StoredName): EntryRow | undefined {
    return this.tables.entries.named(kind, name);
  }

  /** How many entries have this name. Earlier versions could store several that differ in letter case. */
  spellings({ kind }: Kind, name: StoredName): number {
    return this.tables.entries.spellings(kind, name).length;
  }

  /** All stored entries of a kind, without the change. */
  stored<E extends Entry>({ kind }: Kind<E>): readonly Stored<E>[] {
    return this.tables.entries.ofKind(kind).map(storedOf<E>);
  }

  /** Returns the stored intention entries that decide connections to this destination, without reading the others. */
  intentionsTo(destination: StoredName): readonly Stored<ServiceIntentions>[] {
    const rows = coveringNames(destination).flatMap((name) => this.row(serviceIntentions, name) ?? []);
    return [...new Set(rows)].map(storedOf<ServiceIntentions>);
  }

  ofKind<E extends Entry>({ kind }: Kind<E>): readonly E[] {
    const stored = this.tables.entries.ofKind(kind);
    if (this.change?.kind !== kind) return stored.map((row) => entryOf(row) as E);
    const { name, entry } = this.change;
    const others = stored.filter((row) => !isSameName(row.name, name)).map((row) => entryOf(row) as E);
    return entry ? [...others, entry as E] : others;
  }
}

/** What matching intentions needs to know of other entries: destinations outside of the mesh, and sameness groups. */
export const externalIn = (entries: StoredEntries): MatchOptions => ({
  isExternal: (service) => Boolean(entries.get(serviceDefaults, service)?.Destination),
  membersOf: (partition, group) => groupNamed(entries, partition, group)?.members,
});

/** Returns undefined if the partition has no such sameness group. */
export const samenessMembers = (tables: ReadTables, partition: string, group: string): Group | undefined =>
  groupNamed(new StoredEntries(tables), partition, group);

/** Whether a partition may use a service: it is its own, or the service's partition exports it there. */
export const isExportedTo = (tables: ReadTables, service: StoredName, partition: string): boolean =>
  isUsableIn(new StoredEntries(tables), service, partition);

/** The two functions above read entries of these kinds. */
export const EXPORT_KINDS: readonly string[] = [exportedServices.kind, samenessGroup.kind];

export const ENTRY_TOPICS = KIND_NAMES.map((of) => ({ kind: 'entries', of }) as const);

/** Within a partition, entries of these kinds decide whether one service may connect to another. */
export const INTENTION_TOPICS = [serviceIntentions, serviceDefaults, samenessGroup].map(
  ({ kind }) => ({ kind: 'entries', of: kind }) as const,
);

/** All entries change at the index of the last one, as in Consul. */
export const entriesIndex = (tables: ReadTables): number => latestEntryIndex(tables, KIND_NAMES);

export const ENTRY_WATCHES = KIND_NAMES.map((kind) => `entries/${kind}`);
