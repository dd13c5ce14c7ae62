import * as fs from 'node:fs';
import { dirname } from 'node:path';
import { Readable, Writable } from 'node:stream';
import { Directory, File, type Disk, type Stored } from './disk';
import { only, systemError } from './errors';
import type { SimProcess } from './process';

const BLOCKS = { bsize: 4096, blocks: 25_000_000, bfree: 20_000_000, bavail: 20_000_000, files: 1e6, ffree: 1e6 };

type Content = string | Uint8Array;
type ReadOptions = BufferEncoding | { readonly encoding?: BufferEncoding };

interface OpenFile {
  readonly entry: Stored;
  readonly appends: boolean;
  position: number;
}

/** The synchronous calls of `node:fs`, without their suffix, as far as an agent uses them. */
class FileSystem {
  private readonly descriptors = new Map<number, OpenFile>();
  private nextDescriptor = 3;

  constructor(private readonly owner: SimProcess) {}

  private get disk(): Disk {
    if (!this.owner.isAlive) throw systemError('EIO', 'open');
    return this.owner.machine.disk;
  }

  readonly exists = (path: string): boolean => (this.isOfProgram(path) ? fs.existsSync(path) : !!this.disk.find(path));
  readonly access = (path: string): void => void this.disk.get(path);
  readonly chmod = this.access;
  readonly realpath = (path: string): string => this.disk.get(path) && path;
  readonly unlink = (path: string): void => this.disk.remove(path);
  readonly statfs = (): object => BLOCKS;
  readonly close = (descriptor: number): void => void this.descriptors.delete(descriptor);

  readonly stat = (path: string, options?: { readonly throwIfNoEntry?: boolean }): object | undefined =>
    options?.throwIfNoEntry === false && !this.exists(path) ? undefined : statsOf(this.disk.get(path));

  readonly lstat = this.stat;
  readonly fstat = (descriptor: number): object => statsOf(this.opened(descriptor).entry);

  readonly readdir = (path: string, options?: { readonly withFileTypes?: boolean }): unknown[] =>
    [...this.disk.directory(path).entries].map(([name, entry]) =>
      options?.withFileTypes ? { name, ...statsOf(entry) } : name,
    );

  readonly mkdir = (path: string, options?: { readonly recursive?: boolean }): void => {
    if (options?.recursive) return this.disk.makeDirectories(path);
    if (this.exists(path)) throw systemError('EEXIST', 'mkdir', path);
    this.disk.put(path, new Directory());
  };

  readonly mkdtemp = (prefix: string): string => {
    const path = prefix + this.owner.timeline.random.uuid().slice(0, 6);
    this.mkdir(path);
    return path;
  };

  readonly rm = (path: string, options?: { readonly force?: boolean }): void => {
    if (!options?.force || this.exists(path)) this.disk.remove(path);
  };

  readonly rename = (from: string, to: string): void => {
    const entry = this.disk.get(from);
    this.disk.directory(dirname(to));
    // Like ext4, this syncs a file that replaces another one.
    if (entry instanceof File && this.exists(to)) entry.sync();
    this.disk.remove(from);
    this.disk.put(to, entry);
  };

  readonly open = (path: string, flags = 'r'): number => {
    const { disk } = this;
    if (flags.includes('x') && disk.find(path)) throw systemError('EEXIST', 'open', path);
    const entry = flags.startsWith('r')
      ? disk.get(path)
      : (disk.find(path) ?? disk.put(path, new File(this.owner.timeline)));
    if (flags.startsWith('w')) asFile(entry).truncate();
    this.descriptors.set(this.nextDescriptor, { entry, appends: flags.startsWith('a'), position: 0 });
    return this.nextDescriptor++;
  };

  readonly read = (descriptor: number, into: Buffer, offset: number, length: number, at?: number | null): number => {
    const open = this.opened(descriptor);
    const from = at ?? open.position;
    const count = asFile(open.entry)
      .read(from, from + length)
      .copy(into, offset);
    if (at == null) open.position += count;
    return count;
  };

  readonly write = (
    descriptor: number,
    content: Content,
    offset = 0,
    length = Infinity,
    at?: number | null,
  ): number => {
    const open = this.opened(descriptor);
    const file = asFile(open.entry);
    const bytes = (typeof content === 'string' ? Buffer.from(content) : content).subarray(offset, offset + length);
    file.write(bytes, open.appends ? file.size : (at ?? open.position));
    if (at == null) open.position += bytes.length;
    return bytes.length;
  };

  readonly fdatasync = (descriptor: number): void => {
    const { entry } = this.opened(descriptor);
    if (entry instanceof File) entry.sync();
  };

  readonly fsync = this.fdatasync;

  readonly readFile = (path: string, options?: ReadOptions): Content => {
    const bytes = this.isOfProgram(path) ? fs.readFileSync(path) : asFile(this.disk.get(path)).read();
    const encoding = typeof options === 'string' ? options : options?.encoding;
    return encoding ? bytes.toString(encoding) : bytes;
  };

  readonly writeFile = (path: string, content: Content, options?: { flag?: string; flush?: boolean }): void => {
    const descriptor = this.open(path, options?.flag ?? 'w');
    this.write(descriptor, content);
    if (options?.flush) this.fsync(descriptor);
    this.close(descriptor);
  };

  /** The program reads its own files, such as `proto/`, from the real disk. */
  private isOfProgram(path: string): boolean {
    return path.startsWith(`${this.owner.launch.checkout}/`);
  }

  private opened(descriptor: number): OpenFile {
    const open = this.owner.isAlive ? this.descriptors.get(descriptor) : undefined;
    if (!open) throw systemError('EBADF', 'write');
    return open;
  }
}

function asFile(entry: Stored): File {
  if (!(entry instanceof File)) throw systemError('EISDIR', 'read');
  return entry;
}

const statsOf = (entry: Stored): object => ({
  ...{ size: entry instanceof File ? entry.size : 0, mode: 0o700, mtimeMs: 0 },
  isFile: () => !(entry instanceof Directory),
  isDirectory: () => entry instanceof Directory,
});

type Call = (...args: never[]) => unknown;

/** `node:fs` and `node:fs/promises` on the disk of a simulated machine. */
export function fileModulesOf(owner: SimProcess): { readonly fs: object; readonly promises: object } {
  const files = new FileSystem(owner);
  const later = <T>(work: () => T): Promise<T> => owner.later(owner.machine.disk.latencyMs(), work);
  const calls = Object.entries(files).filter((entry): entry is [string, Call] => typeof entry[1] === 'function');
  const promises = only('fs/promises', {
    ...Object.fromEntries(calls.map(([name, call]) => [name, (...args: never[]) => later(() => call(...args))])),
    open: (path: string, flags?: string) => later(() => handleOf(files, files.open(path, flags), later)),
  });
  const synchronous = Object.fromEntries(calls.map(([name, call]) => [`${name}Sync`, call]));
  return { fs: only('fs', { ...synchronous, ...streamsOf(files), constants: fs.constants, promises }), promises };
}

function streamsOf(files: FileSystem): object {
  function* contentOf(path: string): Iterable<Content> {
    yield files.readFile(path);
  }
  return {
    createReadStream: (path: string) => Readable.from(contentOf(path), { objectMode: false }),
    createWriteStream(path: string, { fd, flags = 'w' }: { fd?: number; flags?: string } = {}): Writable {
      const descriptor = fd ?? files.open(path, flags);
      return new Writable({
        write: (bytes: Buffer, _encoding, done) => done(void files.write(descriptor, bytes)),
        destroy(error, done): void {
          files.close(descriptor);
          done(error);
        },
      });
    },
  };
}

function handleOf(files: FileSystem, descriptor: number, later: <T>(work: () => T) => Promise<T>): object {
  const write = (content: Content, offset?: number, length?: number, at?: number) =>
    later(() => ({ bytesWritten: files.write(descriptor, content, offset, length, at) }));
  const sync = (): Promise<void> => later(() => files.fsync(descriptor));
  return {
    ...{ write, sync, datasync: sync },
    writev: (pieces: Uint8Array[]) => write(Buffer.concat(pieces)),
    writeFile: (content: Content) => write(content),
    appendFile: (content: Content) => write(content),
    read: (buffer: Buffer, offset: number, length: number, at?: number) =>
      later(() => ({ buffer, bytesRead: files.read(descriptor, buffer, offset, length, at) })),
    createReadStream(): Readable {
      const bytes = Buffer.alloc((files.fstat(descriptor) as fs.Stats).size);
      files.read(descriptor, bytes, 0, bytes.length);
      files.close(descriptor);
      return Readable.from(bytes, { objectMode: false });
    },
    stat: () => later(() => files.fstat(descriptor)),
    close: () => later(() => files.close(descriptor)),
  };
}
