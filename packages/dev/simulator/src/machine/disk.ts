import { basename, dirname } from 'node:path';
import { systemError } from './errors';
import type { Timeline } from './timeline';

/** Linux writes changed pages back after this time, even without a sync. */
const WRITEBACK_MS = 30_000;

/** Something on a disk whose latest changes a power failure undoes. */
export interface Stored {
  losePower(): void;
}

export class File implements Stored {
  private chunks: readonly Buffer[] = [];
  private synced = this.chunks;
  private changedAtMs = 0;

  constructor(private readonly timeline: Timeline) {}

  get size(): number {
    return this.chunks.reduce((sum, { length }) => sum + length, 0);
  }

  read(from = 0, to = Infinity): Buffer {
    if (this.chunks.length !== 1) this.chunks = [Buffer.concat(this.chunks)];
    return Buffer.from(this.chunks[0]!.subarray(from, to));
  }

  write(bytes: Uint8Array, at: number): void {
    const gap = at - this.size;
    const copy = Buffer.from(bytes);
    this.change(
      gap >= 0 ? [...this.chunks, Buffer.alloc(gap), copy] : [this.read(0, at), copy, this.read(at + copy.length)],
    );
  }

  truncate(): void {
    this.change([]);
  }

  sync(): void {
    this.synced = this.chunks;
  }

  losePower(): void {
    this.writeBack();
    this.chunks = this.synced;
  }

  private change(chunks: readonly Buffer[]): void {
    this.writeBack();
    this.changedAtMs = this.timeline.nowMs;
    this.chunks = chunks;
  }

  private writeBack(): void {
    if (this.timeline.nowMs - this.changedAtMs > WRITEBACK_MS) this.sync();
  }
}

export class Directory implements Stored {
  readonly entries = new Map<string, Stored>();

  losePower(): void {
    for (const entry of this.entries.values()) entry.losePower();
  }
}

/** A file system in memory. Contents need a sync to survive a power failure; changes of directories do not. */
export class Disk {
  /** How many times longer than usual each operation takes. */
  slowness = 1;
  isReadOnly = false;
  private readonly root = new Directory();

  constructor(private readonly timeline: Timeline) {
    this.makeDirectories('/tmp');
  }

  latencyMs(): number {
    return this.slowness * this.timeline.between(0.1, 1.5);
  }

  find(path: string): Stored | undefined {
    let found: Stored | undefined = this.root;
    for (const name of namesIn(path)) found = found instanceof Directory ? found.entries.get(name) : undefined;
    return found;
  }

  get(path: string): Stored {
    const found = this.find(path);
    if (!found) throw systemError('ENOENT', 'open', path);
    return found;
  }

  directory(path: string): Directory {
    const found = this.get(path);
    if (!(found instanceof Directory)) throw systemError('ENOTDIR', 'open', path);
    return found;
  }

  put<T extends Stored>(path: string, entry: T): T {
    if (this.isReadOnly) throw systemError('EROFS', 'open', path);
    this.directory(dirname(path)).entries.set(basename(path), entry);
    return entry;
  }

  remove(path: string): void {
    this.get(path);
    this.directory(dirname(path)).entries.delete(basename(path));
  }

  makeDirectories(path: string): void {
    if (this.find(path)) return;
    this.makeDirectories(dirname(path));
    this.put(path, new Directory());
  }

  losePower(): void {
    this.root.losePower();
  }
}

const namesIn = (path: string): string[] => path.split('/').filter((name) => name !== '' && name !== '.');
