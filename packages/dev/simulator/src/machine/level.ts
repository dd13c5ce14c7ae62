import { join } from 'node:path';
import type { Stored } from './disk';
import type { SimProcess } from './process';

type Row = readonly [key: Buffer, value: Buffer];

interface Operation {
  readonly key: Buffer;
  /** Absent in a deletion. */
  readonly value?: Buffer;
}

interface Range {
  readonly gte?: Buffer;
  readonly lt?: Buffer;
  readonly lte?: Buffer;
  readonly reverse?: boolean;
  readonly limit?: number;
  readonly snapshot?: { readonly rows: readonly Row[] };
}

interface WriteOptions {
  readonly sync?: boolean;
}

/** The sorted rows of a database. A power failure undoes all batches after the last synced one. */
class Table implements Stored {
  readonly rows: Row[] = [];
  private undo: Operation[] = [];

  get(key: Buffer): Buffer | undefined {
    const row = this.rows[placeOf(this.rows, key)];
    return row?.[0].equals(key) ? row[1] : undefined;
  }

  write(operations: readonly Operation[], sync: boolean): void {
    for (const operation of operations) {
      this.undo.push({ key: operation.key, value: this.get(operation.key) });
      this.apply(operation);
    }
    if (sync) this.undo = [];
  }

  losePower(): void {
    for (const operation of this.undo.splice(0).reverse()) this.apply(operation);
  }

  private apply({ key, value }: Operation): void {
    const place = placeOf(this.rows, key);
    const replaced = this.rows[place]?.[0].equals(key) ? 1 : 0;
    if (value) this.rows.splice(place, replaced, [key, value]);
    else this.rows.splice(place, replaced);
  }
}

/** The place of the first row whose key is not less than `key`. */
function placeOf(rows: readonly Row[], key: Buffer): number {
  let [low, high] = [0, rows.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (rows[middle]![0].compare(key) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

function rowsIn(all: readonly Row[], { gte, lt, lte, reverse, limit, snapshot }: Range): Row[] {
  const rows = snapshot?.rows ?? all;
  const end = lt ?? (lte && Buffer.concat([lte, Buffer.alloc(1)]));
  const found = rows.slice(gte ? placeOf(rows, gte) : 0, end ? placeOf(rows, end) : rows.length);
  return (reverse ? found.reverse() : found).slice(0, limit);
}

const copyOf = <T extends Buffer | undefined>(bytes: T): T => (bytes && Buffer.from(bytes)) as T;

/** The library `level`, as far as the Raft log and the journal use it, on the disk of a simulated machine. */
class Level {
  status = 'closed';
  private table = new Table();

  constructor(
    private readonly owner: SimProcess,
    private readonly path: string,
  ) {}

  open(): Promise<void> {
    return this.later(() => {
      const { disk } = this.owner.machine;
      const path = join(this.path, 'rows');
      disk.makeDirectories(this.path);
      this.table = (disk.find(path) as Table | undefined) ?? disk.put(path, this.table);
      // LevelDB writes its recovered log to a synced table.
      this.table.write([], true);
      this.status = 'open';
    });
  }

  close(): Promise<void> {
    return this.later(() => void (this.status = 'closed'));
  }

  get(key: Buffer): Promise<Buffer | undefined> {
    return this.answer(copyOf(this.table.get(key)));
  }

  getMany(keys: readonly Buffer[]): Promise<(Buffer | undefined)[]> {
    return this.answer(keys.map((key) => copyOf(this.table.get(key))));
  }

  hasMany(keys: readonly Buffer[]): Promise<boolean[]> {
    return this.answer(keys.map((key) => this.table.get(key) !== undefined));
  }

  iterator(range: Range): object {
    return this.cursor(range, (row) => row.map(copyOf));
  }

  keys(range: Range): object {
    return this.cursor(range, ([key]) => copyOf(key));
  }

  snapshot(): object {
    return { rows: [...this.table.rows], close: async () => undefined };
  }

  /** The write takes effect before its caller learns of it, so a crash can come between the two. */
  async _batch(operations: readonly Operation[], options?: WriteOptions): Promise<void> {
    const copies = operations.map(({ key, value }) => ({ key: copyOf(key), value: copyOf(value) }));
    await this.later(() => this.table.write(copies, options?.sync ?? false));
    await this.answer(undefined);
  }

  batch(): object {
    const operations: Operation[] = [];
    return {
      put: (key: Buffer, value: Buffer) => operations.push({ key: copyOf(key), value: copyOf(value) }),
      del: (key: Buffer) => operations.push({ key: copyOf(key) }),
      write: (options?: WriteOptions) => this._batch(operations, options),
    };
  }

  clear(range: Range): Promise<void> {
    return this._batch(rowsIn(this.table.rows, range).map(([key]) => ({ key })));
  }

  compactRange(): Promise<void> {
    return this._batch([], { sync: true });
  }

  approximateSize(gte: Buffer, lt: Buffer): Promise<number> {
    const rows = rowsIn(this.table.rows, { gte, lt });
    return this.answer(rows.reduce((sum, [key, value]) => sum + key.length + value.length, 0));
  }

  private cursor(range: Range, shown: (row: Row) => unknown): object {
    const rest = rowsIn(this.table.rows, range);
    const nextv = (count: number): Promise<unknown[]> => this.answer(rest.splice(0, count).map(shown));
    return { nextv, all: () => nextv(rest.length), close: async () => undefined };
  }

  private answer<T>(value: T): Promise<T> {
    return this.later(() => value);
  }

  private later<T>(work: () => T): Promise<T> {
    return this.owner.later(this.owner.machine.disk.latencyMs(), work);
  }
}

export const levelOf = (owner: SimProcess): object => ({ Level: Level.bind(undefined, owner) });
