import type { HealthCheck, KvEntry, Node, ServiceInstance, Session } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import type { CutTree } from '../tables/cut-tree';

/** Every row of the state, by table. The key of a row consists of its unique fields, so a replica is a plain copy. */
export interface Rows {
  nodes: Node;
  services: ServiceInstance;
  checks: HealthCheck;
  kv: KvEntry;
  tombstones: TombstoneRow;
  sessions: Session;
  lockDelays: LockDelayRow;
  coordinates: CoordinateRow;
  settings: SettingRow;
  entries: EntryRow;
  /** The last revision that changed a table or a group of rows; blocking queries compare with it. */
  indexes: IndexRow;
}
export type TableName = keyof Rows;

export interface TombstoneRow {
  readonly key: StoredName;
  readonly index: number;
  /** Everything below `key` was deleted, not only the key: one row for a tree of any size. */
  readonly tree: boolean;
  /** The leader's time of the deletion, as in `KvEntry`. */
  readonly changedMs?: number;
}
export interface LockDelayRow {
  readonly key: StoredName;
  readonly delayNs: number;
  readonly createIndex: number;
}
export interface CoordinateRow {
  readonly node: StoredName;
  readonly segment: string;
  readonly vec: readonly number[];
  readonly error: number;
  readonly adjustment: number;
  readonly height: number;
}
export interface SettingRow {
  readonly name: string;
  readonly value: string;
  readonly createIndex: number;
  readonly modifyIndex: number;
}
export interface EntryRow {
  readonly kind: string;
  readonly name: StoredName;
  /** JSON text. */
  readonly value: string;
  /** The session that it ends with; '' for none. */
  readonly session: string;
  readonly createIndex: number;
  readonly modifyIndex: number;
}
export interface IndexRow {
  /** A table name, or `service.<name>` and the like. */
  readonly name: string;
  readonly index: number;
}

/** One changed row. `before` exists only on the server that applied the command, never on the wire. */
export type Delta = { [T in TableName]: DeltaOf<T> }[TableName];
export type DeltaOf<T extends TableName> = PutDelta<T> | DeleteDelta<T>;
export interface PutDelta<T extends TableName> {
  readonly table: T;
  readonly op: 'put';
  readonly row: Rows[T];
  readonly before?: Rows[T];
  /**
   * The tombstone of a very large tree stands for the rows that it has replaced, which have no deltas. Such a change is never sent:
   * replicas get a snapshot instead.
   */
  readonly cut?: CutTree;
}
export interface DeleteDelta<T extends TableName> {
  readonly table: T;
  readonly op: 'delete';
  /** The previous row (at least its key fields). */
  readonly row: Rows[T];
}

/** Returns the rows that were removed with this change, and have no deltas of their own. */
export const cutBy = (delta: Delta): CutTree | undefined =>
  delta.table === 'tombstones' && delta.op === 'put' ? delta.cut : undefined;

/** Lists the changes of a command with a delta for each key, however large a deleted tree was. The list is computed while it is read. */
export const withCutKeys = (deltas: readonly Delta[]): Iterable<Delta> =>
  deltas.some(cutBy) ? listingCutKeys(deltas) : deltas;

function* listingCutKeys(deltas: readonly Delta[]): Generator<Delta> {
  for (const delta of deltas) {
    for (const row of cutBy(delta)?.keys() ?? []) yield { table: 'kv', op: 'delete', row };
    yield delta;
  }
}

/** The row before a change; undefined if there was none. Replicas do not know it. */
export const rowBefore = <T extends TableName>(delta: DeltaOf<T>): Rows[T] | undefined =>
  delta.op === 'put' ? delta.before : delta.row;

/** The row after a change; undefined if it was deleted. */
export const rowAfter = <T extends TableName>(delta: DeltaOf<T>): Rows[T] | undefined =>
  delta.op === 'put' ? delta.row : undefined;
