import { signal, type ReadonlySignal, type Signal } from '@preact/signals';
import type { RowChanges } from './row-changes';

/** Rows of one topic. Those that are shown are signals: a change draws only what shows it. */
export class Table<Row> {
  /** Changes when rows come and go, and when the content has been quiet or changing for a while: for sums and sorting. */
  readonly version: ReadonlySignal<number>;
  /** False until the first answer. */
  readonly isReady: ReadonlySignal<boolean>;
  private readonly rows = new Map<string, Row>();
  private readonly shown = new Map<string, Signal<Row>>();
  private readonly edition = signal(0);
  private readonly ready = signal(false);
  private bump: ReturnType<typeof setTimeout> | undefined;

  constructor() {
    this.version = this.edition;
    this.isReady = this.ready;
  }

  /** All rows as they are now. Read {@link version} to be told of the next ones. */
  all(): Row[] {
    return [...this.rows.values()];
  }

  get(key: string): ReadonlySignal<Row> | undefined {
    const row = this.rows.get(key);
    // Reading the version draws the caller again when the row arrives.
    if (row === undefined) return void this.version.value;
    let one = this.shown.get(key);
    if (!one) this.shown.set(key, (one = signal(row)));
    return one;
  }

  get size(): number {
    return this.rows.size;
  }

  apply({ isWhole, rows, removed }: RowChanges): void {
    const before = this.rows.size;
    if (isWhole) for (const key of this.rows.keys()) if (!rows.has(key)) this.remove(key);
    for (const key of removed) this.remove(key);
    for (const [key, row] of rows) {
      this.rows.set(key, row as Row);
      const shown = this.shown.get(key);
      if (shown) shown.value = row as Row;
    }
    const isFirst = !this.ready.peek();
    this.ready.value = true;
    if (isFirst || this.rows.size !== before) this.tell();
    else this.bump ??= setTimeout(() => this.tell(), SETTLE_MS);
  }

  clear(): void {
    this.rows.clear();
    this.shown.clear();
    this.ready.value = false;
    this.tell();
  }

  private remove(key: string): void {
    this.rows.delete(key);
    this.shown.delete(key);
  }

  private tell(): void {
    clearTimeout(this.bump);
    this.bump = undefined;
    this.edition.value = this.edition.peek() + 1;
  }
}

/** Sorting 10,000 rows for each of a thousand changes a second would take all the time. Milliseconds. */
const SETTLE_MS = 200;
