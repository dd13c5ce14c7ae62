import { KeyedTable } from './keyed-tables';
import { nameKey } from './order';
import type { ReadTable } from './table';
import type { IndexRow } from '../view/delta';

/** The last revision that changed a table or a group of rows. */
export interface ReadIndexes extends ReadTable<IndexRow> {
  /** 0 when nothing with that name was ever changed. Never below {@link floor}. */
  get(name: string): number;
  /**
   * The index of the last restore from a backup, 0 if there was none. Restored rows keep their saved indexes, but no
   * answer may have an index below this one: clients have seen higher ones.
   */
  readonly floor: number;
}

/** The row with {@link ReadIndexes.floor}. */
export const RESTORED_INDEX = 'restored';

export class IndexTable extends KeyedTable<IndexRow> implements ReadIndexes {
  /** Also in the tree; cached since every query needs it. */
  private floorRow: IndexRow | undefined;
  /** While this is set, {@link get} adds the names that it is asked for. */
  namesRead: string[] | undefined;

  protected keyOf(row: IndexRow): string {
    return row.name;
  }

  get(name: string): number {
    this.namesRead?.push(name);
    return Math.max(this.byKey.get(name)?.index ?? 0, this.floor);
  }

  get floor(): number {
    return this.floorRow?.index ?? 0;
  }

  override put(row: IndexRow): IndexRow | undefined {
    if (row.name === RESTORED_INDEX) this.floorRow = row;
    return super.put(row);
  }

  override remove(like: IndexRow): IndexRow | undefined {
    if (like.name === RESTORED_INDEX) this.floorRow = undefined;
    return super.remove(like);
  }

  clone(): IndexTable {
    const copy = new IndexTable(this.byKey.clone());
    copy.floorRow = this.floorRow;
    return copy;
  }
}

/** The revision of the newest change of a service, while it has instances. */
export function serviceIndexName(service: string): string {
  return `service.${nameKey(service)}`;
}

/** The same for instances that accept Connect traffic for a service, whatever their own names are. */
export function connectIndexName(service: string): string {
  return `connect.${nameKey(service)}`;
}

/** The revision of the newest change of an entry of this kind. */
export function entryIndexName(kind: string): string {
  return `entries.${kind}`;
}

/** The last revision at which a service lost its last instance: the index of all services that do not exist. */
export const EXTINCTION_INDEX = 'service-extinction';

/** The revision of the newest deletion whose tombstone has been reaped. */
export const REAPED_INDEX = 'reaped-tombstones';
