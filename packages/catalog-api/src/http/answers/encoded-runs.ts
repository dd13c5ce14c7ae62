import { chain } from '@tribune/pipeline';
import { BoundedMap, declareSize, withinMemory, type Clock } from '@tribune/platform';

/** A run has about sixty rows. A short one is not worth its entry, and a long one would take more than a time slice. */
const ROWS_MIN = 16;
const ROWS_MAX = declareSize({ name: 'catalog-api.runRows', default: 256, min: 2 });
const BOUNDARY_RATE = 47;
const RUN_BYTES_MAX = declareSize({ name: 'catalog-api.runBytes', default: 65_536, min: 512 });
const BYTES_MAX = withinMemory(32 << 20, 1 / 64);
/** A longer list would evict its own runs. */
const LIST_BYTES_MAX = BYTES_MAX / 5;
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
      if (!isBoundary && !ROWS_MAX.isReachedBy(to - from) && !RUN_BYTES_MAX.isReachedBy(bytes) && to < rows.length)
        continue;
      runs.push(rows.slice(from, to));
      from = to;
      bytes = 0;
    }
    return runs;
  }

  /** @param form names everything but the rows that `encode` depends on */
  encoded(rows: readonly Row[], form: string, encode: () => string): Buffer {
    return this.find(rows[0]!, rows, form) ?? this.keep(rows[0]!, { rows, form, bytes: Buffer.from(encode()) });
  }

  /**
   * Returns the body of a whole list. Requests for the same rows share it even if they share no response, because their tokens or
   * parameters differ. It is stored under its last row, since the first one has the first run.
   */
  list(rows: readonly Row[], form: string, join: () => Buffer | Promise<Buffer>): Buffer | Promise<Buffer> {
    const last = rows.at(-1)!;
    const keep = (bytes: Buffer): Buffer =>
      bytes.length > LIST_BYTES_MAX ? bytes : this.keep(last, { rows, form, bytes });
    return this.find(last, rows, form) ?? chain(join(), keep);
  }

  private find(key: Row, rows: readonly Row[], form: string): Buffer | undefined {
    const known = this.runs.use(key);
    if (known?.form !== form || known.rows.length !== rows.length) return undefined;
    return known.rows.every((row, at) => row === rows[at]) ? known.bytes : undefined;
  }

  private keep(key: Row, run: Run<Row>): Buffer {
    // The rows are about as large as their text.
    this.runs.set(key, run, 2 * run.bytes.length);
    if (!this.hasExpiry) this.expireLater();
    return run.bytes;
  }

  private expireLater(): void {
    this.hasExpiry = true;
    this.clock.setTimer(KEEP_MS, () => {
      this.hasExpiry = false;
      this.runs.clear();
    });
  }
}
