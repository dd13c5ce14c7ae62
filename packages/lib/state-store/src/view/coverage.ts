import { encodeDeltas } from '../encoding/delta-codec';
import type { Tables } from '../tables/tables';
import type { Delta } from './delta';
import { rowId } from './row-id';
import { SHARED_INDEXES } from './topics';

/** A row that belongs to at least one subscription. */
interface Covered {
  /** All holders share this string, because many tokens can subscribe to one large topic. */
  readonly id: string;
  readonly delta: Delta;
  holders: number;
}

/**
 * The rows of each subscription, in a replica of several topics. Topics overlap (a node and a service on it), so a row
 * is removed when the last subscription with it ends.
 *
 * Index rows of whole tables belong to no subscription: they only increase and stay.
 */
export class Coverage {
  private readonly covered = new Map<string, Covered>();

  constructor(private readonly tables: Tables) {}

  get size(): number {
    return this.covered.size;
  }

  /**
   * Applies the changes of one subscription, whose rows are `held`; adds the resulting changes of the tables to
   * `changes`.
   *
   * Only the newest change of each row counts. Subscriptions are applied one after the other although their changes
   * arrived interleaved, so an old change of one must not overwrite a newer one of another. The newest ones agree,
   * since each subscription gets every change of its rows.
   */
  apply(held: Set<string>, deltas: readonly Delta[], changes: Delta[]): void {
    const last = new Map<string, Delta>();
    for (const delta of deltas) last.set(rowId(delta), delta);
    for (const [id, delta] of last) {
      if (isTableIndex(delta)) this.raise(delta, changes);
      else if (delta.op === 'put') this.hold(held, id, delta, changes);
      else if (held.delete(id)) this.drop(id, changes);
    }
  }

  /** Takes over the server's {@link SHARED_INDEXES}. No row has changed with them, so they wake nobody. */
  raiseShared(indexes: readonly number[]): void {
    SHARED_INDEXES.forEach((name, at) => {
      const index = indexes[at] ?? 0;
      if (index > this.tables.indexes.get(name)) this.tables.indexes.put({ name, index });
    });
  }

  /** The state was replaced by one with lower indexes. The snapshots of all topics must follow. */
  forgetIndexes(changes: Delta[]): void {
    for (const row of Array.from(this.tables.indexes.rows()))
      erase(this.tables, { table: 'indexes', op: 'delete', row }, changes);
  }

  /** A subscription ends or restarts: it no longer has these rows. */
  release(held: Iterable<string>, changes: Delta[]): void {
    for (const id of held) this.drop(id, changes);
  }

  private hold(held: Set<string>, id: string, delta: Delta, changes: Delta[]): void {
    const entry = this.covered.get(id);
    if (!held.has(id)) {
      held.add(entry?.id ?? id);
      if (entry) entry.holders++;
      else this.covered.set(id, { id, delta, holders: 1 });
    }
    if (delta.table === 'indexes') this.raise(delta, changes);
    else if (!entry || !this.has(delta)) store(this.tables, delta, changes);
  }

  /** Each new service topic repeats the row of its node. As a change, it would wake the readers of all services there. */
  private has({ table, row }: Delta): boolean {
    const known = this.tables.table(table).find(row);
    if (!known || modifyIndexOf(known) !== modifyIndexOf(row)) return false;
    const encoded = (one: object): Uint8Array => encodeDeltas([{ table, op: 'put', row: one } as Delta]);
    return Buffer.compare(encoded(known), encoded(row)) === 0;
  }

  private drop(id: string, changes: Delta[]): void {
    const entry = this.covered.get(id);
    if (!entry || --entry.holders > 0) return;
    this.covered.delete(id);
    erase(this.tables, entry.delta, changes);
  }

  private raise(delta: Extract<Delta, { table: 'indexes' }>, changes: Delta[]): void {
    if (delta.op === 'put' && delta.row.index > this.tables.indexes.get(delta.row.name))
      store(this.tables, delta, changes);
  }
}

const modifyIndexOf = (row: object): unknown => ('modifyIndex' in row ? row.modifyIndex : undefined);

/** Stores a row with the previous one, like the state machine that applied the command. */
export function store(tables: Tables, delta: Delta, changes: Delta[]): void {
  const before = tables.table(delta.table).put(delta.row);
  changes.push({ table: delta.table, op: 'put', row: delta.row, before } as Delta);
}

export function erase(tables: Tables, delta: Delta, changes: Delta[]): void {
  const row = tables.table(delta.table).remove(delta.row);
  if (row) changes.push({ table: delta.table, op: 'delete', row } as Delta);
}

/** `service.web` has a dot and belongs to a topic; `services` has none. */
function isTableIndex(delta: Delta): delta is Extract<Delta, { table: 'indexes' }> {
  return delta.table === 'indexes' && !delta.row.name.includes('.');
}
