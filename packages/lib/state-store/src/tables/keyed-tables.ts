import type { StoredName, Tenant } from '@tribune/tenancy';
import { nameKey, SEPARATOR, sortKey } from './order';
import { RowTree } from './row-tree';
import type { ReadTable, Table } from './table';
import { tenantRanges } from './tenant-ranges';
import type { CoordinateRow, EntryRow, LockDelayRow, SettingRow } from '../view/delta';

/** A table without secondary indexes: the base of the small tables. */
export abstract class KeyedTable<Row> implements ReadTable<Row>, Table<Row> {
  constructor(protected readonly byKey = new RowTree<Row>()) {}

  protected abstract keyOf(row: Row): string;
  abstract clone(): Table<Row>;

  get size(): number {
    return this.byKey.size;
  }

  find(like: Row): Row | undefined {
    return this.byKey.get(this.keyOf(like));
  }

  rows(): IterableIterator<Row> {
    return this.byKey.rows();
  }

  put(row: Row): Row | undefined {
    const key = this.keyOf(row);
    const before = this.byKey.get(key);
    this.byKey.set(key, row);
    return before;
  }

  remove(like: Row): Row | undefined {
    const key = this.keyOf(like);
    const before = this.byKey.get(key);
    if (before) this.byKey.delete(key);
    return before;
  }
}

/** Network coordinates, one per node and network segment. */
export interface ReadCoordinates extends ReadTable<CoordinateRow> {
  ofNode(node: StoredName): CoordinateRow[];
}

export class CoordinateTable extends KeyedTable<CoordinateRow> implements ReadCoordinates {
  protected keyOf(row: CoordinateRow): string {
    return nameKey(row.node) + SEPARATOR + sortKey(row.segment);
  }

  ofNode(node: StoredName): CoordinateRow[] {
    return this.byKey.collect(nameKey(node) + SEPARATOR);
  }

  rowsOf(scope: Tenant): IterableIterator<CoordinateRow> {
    return this.byKey.rowsIn(tenantRanges(scope));
  }

  clone(): CoordinateTable {
    return new CoordinateTable(this.byKey.clone());
  }
}

/** Keys that cannot be locked for a while, because the session of their last holder was invalidated. */
export interface ReadLockDelays extends ReadTable<LockDelayRow> {
  get(key: StoredName): LockDelayRow | undefined;
}

export class LockDelayTable extends KeyedTable<LockDelayRow> implements ReadLockDelays {
  protected keyOf(row: LockDelayRow): string {
    return sortKey(row.key);
  }

  get(key: StoredName): LockDelayRow | undefined {
    return this.byKey.get(sortKey(key));
  }

  clone(): LockDelayTable {
    return new LockDelayTable(this.byKey.clone());
  }
}

/** Cluster-wide settings by name. */
export interface ReadSettings extends ReadTable<SettingRow> {
  get(name: string): SettingRow | undefined;
}

export class SettingTable extends KeyedTable<SettingRow> implements ReadSettings {
  protected keyOf(row: SettingRow): string {
    return sortKey(row.name);
  }

  get(name: string): SettingRow | undefined {
    return this.byKey.get(sortKey(name));
  }

  clone(): SettingTable {
    return new SettingTable(this.byKey.clone());
  }
}

/** Objects of several kinds (certificate authorities, …) by kind and name. */
export interface ReadEntries extends ReadTable<EntryRow> {
  get(kind: string, name: StoredName): EntryRow | undefined;
  /** The one with this name in any letter case. Of several, the given spelling counts first, then the one in lower case. */
  named(kind: string, name: StoredName): EntryRow | undefined;
  /** All whose names differ from this one only in letter case, or not at all. Earlier versions can have stored several. */
  spellings(kind: string, name: StoredName): EntryRow[];
  /** All of a kind, by name. */
  ofKind(kind: string): EntryRow[];
  /** All of the kinds that start with a text. */
  ofKinds(start: string): EntryRow[];
  /** Those that end with a session. */
  ofSession(session: string): EntryRow[];
}

export class EntryTable extends KeyedTable<EntryRow> implements ReadEntries {
  constructor(
    byKey?: RowTree<EntryRow>,
    private readonly bySession = new RowTree<EntryRow>(),
    /** Those whose names have capital letters: the others are found by their key. */
    private readonly byOtherCase = new RowTree<EntryRow>(),
  ) {
    super(byKey);
  }

  protected keyOf({ kind, name }: EntryRow): string {
    return kind + SEPARATOR + sortKey(name);
  }

  get(kind: string, name: StoredName): EntryRow | undefined {
    return this.byKey.get(kind + SEPARATOR + sortKey(name));
  }

  named(kind: string, name: StoredName): EntryRow | undefined {
    return this.get(kind, name) ?? this.spellings(kind, name)[0];
  }

  spellings(kind: string, name: StoredName): EntryRow[] {
    const key = kind + SEPARATOR + nameKey(name);
    const lower = this.byKey.get(key);
    const others = this.byOtherCase.collect(key + SEPARATOR);
    return lower ? [lower, ...others] : others;
  }

  ofKind(kind: string): EntryRow[] {
    return this.byKey.collect(kind + SEPARATOR);
  }

  ofKinds(start: string): EntryRow[] {
    return this.byKey.collect(start);
  }

  ofSession(session: string): EntryRow[] {
    return this.bySession.collect(session + SEPARATOR);
  }

  override put(row: EntryRow): EntryRow | undefined {
    const before = super.put(row);
    if (before) this.release(before);
    if (row.session !== '') this.bySession.set(this.sessionKey(row), row);
    if (hasCapitals(row)) this.byOtherCase.set(this.otherCaseKey(row), row);
    return before;
  }

  override remove(like: EntryRow): EntryRow | undefined {
    const before = super.remove(like);
    if (before) this.release(before);
    if (before && hasCapitals(before)) this.byOtherCase.delete(this.otherCaseKey(before));
    return before;
  }

  clone(): EntryTable {
    return new EntryTable(this.byKey.clone(), this.bySession.clone(), this.byOtherCase.clone());
  }

  private release(row: EntryRow): void {
    if (row.session !== '') this.bySession.delete(this.sessionKey(row));
  }

  private sessionKey(row: EntryRow): string {
    return row.session + SEPARATOR + this.keyOf(row);
  }

  private otherCaseKey(row: EntryRow): string {
    return row.kind + SEPARATOR + nameKey(row.name) + SEPARATOR + sortKey(row.name);
  }
}

const hasCapitals = ({ name }: EntryRow): boolean => name !== name.toLowerCase();
