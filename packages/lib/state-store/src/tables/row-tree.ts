import BTree from 'sorted-btree';
import { cutRange } from './cut-range';
import { compareKeys, SEPARATOR, sortKey } from './order';

/**
 * Higher than every character that can follow a prefix: keys are valid text, so the highest unit never occurs twice in
 * a row.
 */
export const KEY_MAX = '\uffff\uffff';

/** A range includes its first key, and not its second. */
export type KeyRange = readonly [from: string, to: string];

/** Returns the range of the keys that begin with a text. */
export function prefixRange(prefix: string): KeyRange {
  const from = sortKey(prefix);
  return [from, from + KEY_MAX + SEPARATOR];
}

/** Rows in key order: one index of a table. A clone shares its nodes with the original until one of them is written. */
export class RowTree<Row> {
  /** The last row that was read or written. A command reads a row, then writes it: this saves one tree lookup. */
  private lastKey: string | undefined;
  private lastRow: Row | undefined;

  constructor(private tree: BTree<string, Row> = new BTree<string, Row>(undefined, compareKeys)) {}

  get size(): number {
    return this.tree.size;
  }

  get(key: string): Row | undefined {
    return key === this.lastKey ? this.lastRow : this.remember(key, this.tree.get(key));
  }

  set(key: string, row: Row): void {
    this.tree.set(key, row);
    this.remember(key, row);
  }

  delete(key: string): void {
    this.tree.delete(key);
    this.remember(key, undefined);
  }

  /** Deletes the rows whose key starts with `prefix`, and returns them: one walk over the tree instead of one for each row. */
  deletePrefix(prefix: string): Row[] {
    const rows = this.collect(prefix);
    if (rows.length > 0) this.tree.deleteRange(prefix, prefix + KEY_MAX, true);
    this.lastKey = undefined;
    return rows;
  }

  /** Deletes the rows in these ranges, and returns them. */
  deleteRanges(ranges: readonly KeyRange[]): Row[] {
    const rows = [...this.rowsIn(ranges)];
    for (const [from, to] of ranges) this.tree.deleteRange(from, to, false);
    this.lastKey = undefined;
    return rows;
  }

  /** Deletes the rows in these ranges without reading them. */
  cut(ranges: readonly KeyRange[]): void {
    for (const [from, to] of ranges) cutRange(this.tree, from, to);
    this.lastKey = undefined;
  }

  /** Takes over the rows of an earlier clone. */
  revertTo(earlier: RowTree<Row>): void {
    this.tree = earlier.tree.clone();
    this.lastKey = undefined;
  }

  /** Counts the rows in these ranges, but stops at `max`. */
  countIn(ranges: readonly KeyRange[], max: number): number {
    let count = 0;
    this.eachIn(ranges, () => ++count < max);
    return count;
  }

  /** Returns the lowest key that is not below `from`. */
  keyFrom(from: string): string | undefined {
    return this.tree.getPairOrNextHigher(from)?.[0];
  }

  /** Calls `visit` for each row whose key starts with `prefix`, in order, until it returns false. */
  each(prefix: string, visit: (row: Row, key: string) => boolean | void): void {
    this.tree.forRange(prefix, prefix + KEY_MAX, true, (key, row) =>
      visit(row, key) === false ? { break: true } : undefined,
    );
  }

  /** Calls `visit` for each row in these ranges, until it returns false. If it returns a prefix of the row's key, the other rows with it are skipped. */
  eachIn(ranges: readonly KeyRange[], visit: (row: Row) => boolean | string | void): void {
    const step = (key: string, row: Row): { break: false | string } | undefined => {
      const next = visit(row);
      if (next === false) return { break: false };
      // The walk never goes back, even at a key that is not valid text.
      return typeof next === 'string' && next + KEY_MAX > key ? { break: next + KEY_MAX } : undefined;
    };
    // The tree returns the value of `break`, or else the number of rows. Its types know only the number.
    const walk = (from: string, to: string): unknown => this.tree.forRange(from, to, false, step);
    for (const [from, to] of ranges) {
      let end = walk(from, to);
      while (typeof end === 'string') end = walk(end, to);
      if (end === false) return;
    }
  }

  collect(prefix: string): Row[] {
    const found: Row[] = [];
    this.tree.forRange(prefix, prefix + KEY_MAX, true, (_key, row) => void found.push(row));
    return found;
  }

  has(prefix: string): boolean {
    let found = false;
    this.each(prefix, () => {
      found = true;
      return false;
    });
    return found;
  }

  /** In key order; with `from`, the rows with this key or a later one. */
  rows(from?: string): IterableIterator<Row> {
    return this.tree.values(from);
  }

  /** Returns the rows in these ranges, without those whose keys are below `lowest`. */
  *rowsIn(ranges: readonly KeyRange[], lowest = ''): IterableIterator<Row> {
    const pair: [string, Row] = ['', undefined as Row];
    for (const [from, to] of ranges) {
      for (const [key, row] of this.tree.entries(from < lowest ? lowest : from, pair)) {
        if (key >= to) break;
        yield row;
      }
    }
  }

  clone(): RowTree<Row> {
    return new RowTree(this.tree.clone());
  }

  private remember(key: string, row: Row | undefined): Row | undefined {
    this.lastKey = key;
    return (this.lastRow = row);
  }
}
