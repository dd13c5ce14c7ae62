import type { Batch, Database, KeyValue, Range } from './database';

type Undo = () => void;

/** For tests: the same order as LevelDB, without a disk. Fast enough for some thousand records. */
export class MemoryDatabase implements Database {
  private readonly values = new Map<string, Buffer>();
  /** Undefined after a new key. */
  private sorted: readonly string[] | undefined;
  /** By batch, since the last one that was synchronised. */
  private unsynced: Undo[] = [];

  batch(): Batch {
    const changes: (() => Undo)[] = [];
    return {
      put: (key, value) => {
        const [name, copy] = [textOf(key), Buffer.from(value)];
        changes.push(() => this.set(name, copy));
      },
      remove: (key) => {
        const name = textOf(key);
        changes.push(() => this.set(name, undefined));
      },
      write: async ({ sync }) => {
        const undo = changes.map((change) => change());
        this.unsynced.push(() => undo.reverse().forEach((each) => each()));
        if (sync) this.unsynced = [];
      },
    };
  }

  /** A power failure: of the batches that were not synchronised, the newest are lost. `part` of them stays, 0 to 1. */
  losePower(part: number): void {
    const lost = this.unsynced.slice(Math.round(part * this.unsynced.length));
    this.unsynced = [];
    for (const undo of lost.reverse()) undo();
  }

  async get(key: Buffer): Promise<Buffer | undefined> {
    return this.values.get(textOf(key));
  }

  async getMany(keys: readonly Buffer[]): Promise<readonly (Buffer | undefined)[]> {
    return keys.map((key) => this.values.get(textOf(key)));
  }

  async hasMany(keys: readonly Buffer[]): Promise<readonly boolean[]> {
    return keys.map((key) => this.values.has(textOf(key)));
  }

  async *scan(range: Range, size: number): AsyncIterable<readonly KeyValue[]> {
    const found = this.within(range).map((name) => [bytesOf(name), this.values.get(name)!] as const);
    for (let at = 0; at < found.length; at += size) yield found.slice(at, at + size);
  }

  async *keys(range: Range, size: number): AsyncIterable<readonly Buffer[]> {
    const found = this.within(range).map(bytesOf);
    for (let at = 0; at < found.length; at += size) yield found.slice(at, at + size);
  }

  async freeBytes(): Promise<number> {
    return Infinity;
  }

  async sizeOf(range: Range): Promise<number> {
    return this.within(range).reduce((sum, name) => sum + name.length + this.values.get(name)!.length, 0);
  }

  async compact(): Promise<void> {}

  async close(): Promise<void> {}

  private set(name: string, value: Buffer | undefined): Undo {
    const before = this.values.get(name);
    if ((before === undefined) !== (value === undefined)) this.sorted = undefined;
    if (value) this.values.set(name, value);
    else this.values.delete(name);
    return () => void this.set(name, before);
  }

  private within({ from, to, reverse = false }: Range): readonly string[] {
    this.sorted ??= [...this.values.keys()].sort();
    const [first, end] = [textOf(from), textOf(to)];
    const found = this.sorted.filter((name) => name >= first && name < end);
    return reverse ? found.reverse() : found;
  }
}

/** One character per byte keeps the order. */
const textOf = (bytes: Buffer): string => bytes.toString('latin1');
const bytesOf = (text: string): Buffer => Buffer.from(text, 'latin1');
