import { CheckTable, type ReadChecks } from './checks';
import { IndexTable, type ReadIndexes } from './indexes';
import {
  CoordinateTable,
  EntryTable,
  LockDelayTable,
  SettingTable,
  type ReadCoordinates,
  type ReadEntries,
  type ReadLockDelays,
  type ReadSettings,
} from './keyed-tables';
import { KvTable, type ReadKv } from './kv';
import { NodeTable, type ReadNodes } from './nodes';
import { ServiceTable, type ReadServices } from './services';
import { SessionTable, type ReadSessions } from './sessions';
import { TombstoneTable, type ReadTombstones } from './tombstones';
import type { Table } from './table';
import type { Rows, TableName } from '../view/delta';

/** The whole state, read-only. Rows are immutable: the same object has the same content. */
export interface ReadTables {
  readonly nodes: ReadNodes;
  readonly services: ReadServices;
  readonly checks: ReadChecks;
  readonly kv: ReadKv;
  readonly tombstones: ReadTombstones;
  readonly sessions: ReadSessions;
  readonly lockDelays: ReadLockDelays;
  readonly coordinates: ReadCoordinates;
  readonly settings: ReadSettings;
  readonly entries: ReadEntries;
  readonly indexes: ReadIndexes;
}

/** The order of tables in a snapshot: a row comes after those that it refers to. */
export const TABLE_NAMES: readonly TableName[] = [
  'indexes',
  'settings',
  'entries',
  'nodes',
  'services',
  'checks',
  'coordinates',
  'sessions',
  'lockDelays',
  'tombstones',
  'kv',
];

export class Tables implements ReadTables {
  constructor(
    readonly nodes = new NodeTable(),
    readonly services = new ServiceTable(),
    readonly checks = new CheckTable(),
    readonly kv = new KvTable(),
    readonly tombstones = new TombstoneTable(),
    readonly sessions = new SessionTable(),
    readonly lockDelays = new LockDelayTable(),
    readonly coordinates = new CoordinateTable(),
    readonly settings = new SettingTable(),
    readonly indexes = new IndexTable(),
    readonly entries = new EntryTable(),
    /** All clones share this object, so it is in memory as long as any of them is. */
    readonly origin: object = {},
  ) {}

  /** The table with this name, for code that handles all tables in the same way. */
  table<T extends TableName>(name: T): Table<Rows[T]> {
    return this[name] as unknown as Table<Rows[T]>;
  }

  /** A consistent copy, at the cost of a small object per table. */
  clone(): Tables {
    return new Tables(
      this.nodes.clone(),
      this.services.clone(),
      this.checks.clone(),
      this.kv.clone(),
      this.tombstones.clone(),
      this.sessions.clone(),
      this.lockDelays.clone(),
      this.coordinates.clone(),
      this.settings.clone(),
      this.indexes.clone(),
      this.entries.clone(),
      this.origin,
    );
  }
}

/** The current tables, for a query that takes several turns of the event loop. */
export function frozenTables(tables: ReadTables): ReadTables {
  return (tables as Tables).clone();
}
