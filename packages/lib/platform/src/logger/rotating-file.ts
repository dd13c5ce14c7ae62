import { createWriteStream, fstatSync, openSync, readdirSync, renameSync, rmSync, type WriteStream } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';
import { systemClock } from '../clock/clock';
import { makeFolder } from '../files/make-folder';

export interface RotatingFileOptions {
  readonly path: string;
  /** The file is renamed before it has more bytes; 0: no limit. */
  readonly rotateBytes: number;
  /** The file is renamed when it is older; 0: no limit. Milliseconds. */
  readonly rotateMs: number;
  /** Renamed files that are kept; 0: all, negative: none. */
  readonly rotateFilesMax: number;
  /** Access rights of new files. */
  readonly mode: number;
}

/** Appends to a file with Consul's rotation: `consul.log` is renamed to `consul-<time>.log` when it is too large or too old. */
export class RotatingFile {
  private stream: WriteStream;
  private bytes = 0;
  private openedMs = systemClock.wallMs();
  private lastArchive = 0n;
  private isFailing = false;

  /** @param onError is called once for each outage, such as a full disk. Its lines are lost, and later ones are written. */
  constructor(
    private readonly options: RotatingFileOptions,
    private readonly onError: (error: Error) => void = () => undefined,
  ) {
    makeFolder(dirname(options.path));
    this.stream = this.open();
  }

  /** Bytes that the disk has not taken yet. */
  get waiting(): number {
    return this.stream.writableLength;
  }

  write(text: string): void {
    const { rotateBytes, rotateMs } = this.options;
    const tooLarge = rotateBytes > 0 && this.bytes >= rotateBytes;
    const tooOld = rotateMs > 0 && systemClock.wallMs() - this.openedMs >= rotateMs;
    if (tooLarge || tooOld) this.rotate();
    if (this.isFailing || this.stream.destroyed) return this.retry(text);
    this.bytes += Buffer.byteLength(text);
    this.stream.write(text);
  }

  /** Resolves when everything is written. */
  close(): Promise<void> {
    return new Promise((resolve) => this.stream.end(() => resolve()));
  }

  /** A stream is dead after its first error, so the file is opened again. */
  private retry(text: string): void {
    try {
      if (this.stream.destroyed) {
        this.stream = this.open();
        // The last line may be cut off.
        if (this.bytes > 0) this.stream.write('\n');
      }
      this.bytes += Buffer.byteLength(text);
      this.stream.write(text, (error) => {
        if (!error) this.isFailing = false;
      });
    } catch (error) {
      this.failed(error as Error);
    }
  }

  private failed(error: Error): void {
    const isNew = !this.isFailing;
    this.isFailing = true;
    if (isNew) this.onError(error);
  }

  private open(): WriteStream {
    const { path, mode } = this.options;
    // Opened at once, so that the file exists when it is renamed.
    const fd = openSync(path, 'a', mode);
    const stream = createWriteStream(path, { fd });
    stream.on('error', (error) => this.failed(error));
    this.bytes = fstatSync(fd).size;
    return stream;
  }

  private rotate(): void {
    this.openedMs = systemClock.wallMs();
    try {
      this.archive();
    } catch (error) {
      this.onError(error as Error);
      // The file keeps growing until the next rotation is due.
      this.bytes = 0;
    }
  }

  private archive(): void {
    const { path } = this.options;
    const extension = extname(path) || '.log';
    const stem = path.endsWith(extension) ? path.slice(0, -extension.length) : path;
    renameSync(path, `${stem}-${this.archiveNumber()}${extension}`);
    const full = this.stream;
    this.stream = this.open();
    full.end();
    this.prune(`${basename(stem)}-`, extension);
  }

  /** Nanoseconds since the epoch, as in Consul; never the same twice. */
  private archiveNumber(): bigint {
    const now = BigInt(systemClock.wallMs()) * 1_000_000n;
    return (this.lastArchive = now > this.lastArchive ? now : this.lastArchive + 1n);
  }

  private prune(prefix: string, extension: string): void {
    const { path, rotateFilesMax } = this.options;
    if (rotateFilesMax === 0) return;
    const archives = readdirSync(dirname(path))
      .filter((name) => name.startsWith(prefix) && name.endsWith(extension))
      .sort();
    for (const name of archives.slice(0, Math.max(0, archives.length - Math.max(0, rotateFilesMax))))
      rmSync(join(dirname(path), name), { force: true });
  }
}
