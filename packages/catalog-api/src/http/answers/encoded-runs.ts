import { BoundedMap, withinMemory, type Clock } from '@tribune/platform';

/** A run has about sixty rows. A short one is not worth its entry, and a long one would take more than a time slice. */
const ROWS_MIN = 16;
const ROWS_MAX = 256;
const BOUNDARY_RATE = 47;
const RUN_BYTES_MAX = 65_536;
const BYTES_MAX = withinMemory(32 << 20, 1 / 64);
/** All runs are dropped this long after the first was stored, because they keep rows in memory that may have been replaced. */
const KEEP_MS = 30_000;

export interface RowTraits<Row> {
  /** Returns a number that stays the same while a row is updated, and usually differs from that of its neighbors. */
  readonly hashOf: (row: Row) => number;
  readonly bytesOf: (row: Row) => number;
}

interface Run<Row> {
  readonly rows: readonly Row[];
  readonly form: string;
  readonly bytes: Buffer;
}

/**
 * Caches the encoded form of runs of immutable rows, so that after a change a long list is mostly copied. The rows decide where a
 * run ends, so an inserted or deleted row changes only the runs next to it.
 */
export class EncodedRuns<Row> {
  private readonly runs = new BoundedMap<Row, Run<Row>>({ sizeMax: Infinity, weightMax: BYTES_MAX });
  private hasExpiry = false;

  constructor(
    private readonly traits: RowTraits<Row>,
    private readonly clock: Clock,
  ) {}

  split(rows: readonly Row[]): readonly (readonly Row[])[] {
    const { hashOf, bytesOf } = this.traits;
    const runs: (readonly Row[])[] = [];
    for (let from = 0, to = 1, bytes = 0; to <= rows.length; to++) {
      const row = rows[to - 1]!;
      bytes += bytesOf(row);
      const isBoundary = to - from >= ROWS_MIN && hashOf(row) % BOUNDARY_RATE === 0;
      if (!isBoundary && to - from < ROWS_MAX && bytes < RUN_BYTES_MAX && to < rows.length) continue;
      runs.push(rows.slice(from, to));
      from = to;
      bytes = 0;
    }
    return runs;
  }

  /** @param form names everything but the rows that `encode` depends on */
  encoded(rows: readonly Row[], form: string, encode: () => string): Buffer {
    const known = this.runs.use(rows[0]!);
    if (known?.form === form && known.rows.length === rows.length && known.rows.every((row, at) => row === rows[at]))
      return known.bytes;
    const bytes = Buffer.from(encode());
    // The rows are about as large as their text.
    this.runs.set(rows[0]!, { rows, form, bytes }, 2 * bytes.length);
    if (!this.hasExpiry) this.expireLater();
    return bytes;
  }

  private expireLater(): void {
    this.hasExpiry = true;
    this.clock.setTimer(KEEP_MS, () => {
      this.hasExpiry = false;
      this.runs.clear();
    });
  }
}
