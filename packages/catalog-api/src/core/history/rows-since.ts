import { withinMemory } from '@tribune/platform';
import type { ReadTables, Rows } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { withheld } from './history-error';
import type { PastTable, RowNames } from './past-table';
import { tooMany } from './row-journal';
import { entryBefore, type RowVersion } from './row-version';

/** A row that has changed since a revision. */
export interface ChangedRow<T extends PastTable> {
  /** What it was at that revision; undefined: it did not exist. */
  readonly entry: Rows[T] | undefined;
  /** False if the journal no longer has the version of that revision. */
  readonly isKnown: boolean;
  /** Its first and last change since then. */
  readonly firstChange: number;
  lastChange: number;
}

/** What has changed below a prefix since a revision. */
export interface RowsSince<T extends PastTable> {
  readonly revision: number;
  /** The state with which that revision was compared. */
  readonly tables: ReadTables;
  readonly tablesRevision: number;
  readonly changed: ReadonlyMap<StoredName, ChangedRow<T>>;
}

/** Of the values that are kept in memory until an answer or a write is made of them. */
const BYTES_MAX = withinMemory(64 << 20, 1 / 16);

/** Gets each row at its first change, with the present tables. It ends the search by throwing. */
export type FoundRow<T extends PastTable> = (name: StoredName, row: ChangedRow<T>, tables: ReadTables) => void;

/** Collects changes in the order in which they were made. */
export class ChangeCollector<T extends PastTable> {
  readonly changed = new Map<StoredName, ChangedRow<T>>();
  private bytes = 0;

  constructor(
    private readonly names: RowNames<T>,
    private readonly name: string,
    private readonly revision: number,
    private readonly found?: (name: StoredName, row: ChangedRow<T>) => void,
  ) {}

  add(version: RowVersion<T>): void {
    const { revision } = version;
    const name = this.names.nameOf(version.change.row);
    const known = this.changed.get(name);
    if (known) {
      known.lastChange = revision;
      return;
    }
    const entry = entryBefore(version);
    if (entry && version.lacksValues) throw withheld(name);
    // Versions are also removed for their number; then the oldest one follows another that is newer than the revision.
    const isKnown = (entry?.modifyIndex ?? 0) <= this.revision;
    const row = { entry: isKnown ? entry : undefined, isKnown, firstChange: revision, lastChange: revision };
    this.changed.set(name, row);
    this.found?.(name, row);
    this.bytes += isKnown ? (entry?.value.length ?? 0) : 0;
    if (this.bytes > BYTES_MAX) throw tooMany(this.name);
  }
}
