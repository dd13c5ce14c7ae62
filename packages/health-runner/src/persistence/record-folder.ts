import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { encodeJson } from '@tribune/http-api';
import { declareSize, DiskFiles, messageOf, type Logger, type StateFiles } from '@tribune/platform';
import { exactJson, parseExactJson, type JsonObject } from '@tribune/model';
import { decodedName, type StoredName } from '@tribune/tenancy';

/** First field of each file; a file of another version is reported and stays unchanged. */
const FORMAT_VERSION = 1;
const OWN_START = '{"version":';

/** This many files are open while a folder is updated. */
const UPDATES_AT_ONCE = declareSize({ name: 'health-runner.filesAtOnce', default: 32, min: 1 });

interface RecordFile {
  readonly version: number;
  readonly id: string;
  readonly value: unknown;
}

/** Another program uses the same files. */
export interface ForeignFormat<T> {
  /** Reads a file that the other program wrote. Undefined for other files. */
  read(file: JsonObject): { readonly id: string; readonly value: T } | undefined;
  /** The other program needs these members in each file. */
  members(value: T, id: string): object;
}

/**
 * A folder with one file per record, named by the SHA-256 of its id (ids may contain any character). Writes of one record keep
 * their order.
 */
export class RecordFolder<T> {
  private readonly writing = new Map<string, Promise<void>>();
  /** Hash of the stored content by id: repeated registrations cause no writes. */
  private readonly written = new Map<string, string>();
  /** The values of {@link putSoon} whose writes have not begun. */
  private readonly waiting = new Map<string, { value: T }>();

  constructor(
    private readonly folder: string,
    private readonly logger: Logger,
    private readonly foreign?: ForeignFormat<T>,
    private readonly files: StateFiles = new DiskFiles(),
  ) {}

  /** `durable: false` skips the sync, for data whose loss is harmless. */
  put(id: string, value: T, { durable }: { readonly durable: boolean } = { durable: true }): Promise<void> {
    return this.inOrder(id, () => this.write(id, value, durable));
  }

  /** Writes in the background and without a sync. Of the values that wait for an earlier write, only the last one is written. */
  putSoon(id: string, value: T): void {
    const queued = this.waiting.get(id);
    if (queued) return void (queued.value = value);
    const next = { value };
    const written = this.inOrder(id, async () => {
      // The caller responds to its client first.
      await new Promise(setImmediate);
      if (this.waiting.get(id) === next) this.waiting.delete(id);
      return this.write(id, next.value, false);
    });
    this.waiting.set(id, next);
    written.catch((thrown: unknown) =>
      this.logger.warn('could not update a file', { path: this.pathOf(id), error: messageOf(thrown) }),
    );
  }

  remove(id: string): Promise<void> {
    return this.inOrder(id, async () => {
      this.written.delete(id);
      await this.files.remove(this.pathOf(id));
    });
  }

  /** All valid records. A damaged file is reported and skipped. */
  async load(): Promise<ReadonlyMap<StoredName, T>> {
    const records = new Map<StoredName, T>();
    const updates: (() => Promise<void>)[] = [];
    for (const [at, name] of (await this.files.list(this.folder)).entries()) {
      // Gossip must go on answering probes while thousands of files are read.
      if (at % UPDATES_AT_ONCE.value === UPDATES_AT_ONCE.value - 1) await new Promise(setImmediate);
      const path = join(this.folder, name);
      try {
        const text = this.files.read(path) ?? '';
        const file = parseExactJson(text) as JsonObject | null;
        const { id, value } = (file && this.foreign?.read(file)) ?? recordOf(file);
        records.set(decodedName(id), value as T);
        if (this.foreign) updates.push(() => this.update(path, text, id, value as T));
      } catch (thrown) {
        const isUnreadable = (thrown as NodeJS.ErrnoException).syscall !== undefined;
        this.logger.error(isUnreadable ? 'skipped a file that cannot be read' : 'skipped a damaged file', {
          path,
          error: messageOf(thrown),
        });
      }
    }
    for (const batch of UPDATES_AT_ONCE.batches(updates)) await Promise.all(batch.map((update) => update()));
    return records;
  }

  /** Earlier versions wrote files that the other program cannot read, and it may have used another name for a file. */
  private async update(path: string, text: string, id: string, value: T): Promise<void> {
    const isRenamed = path !== this.pathOf(id);
    const isOwn = text.startsWith(OWN_START);
    try {
      if (isOwn && !isRenamed) this.written.set(id, sha256(text));
      if (isOwn || isRenamed) await this.put(id, value);
      if (isRenamed) await this.files.remove(path);
    } catch (thrown) {
      this.logger.warn('could not update a file', { path, error: messageOf(thrown) });
    }
  }

  /** Resolves when all requested writes are done. */
  async settled(): Promise<void> {
    await Promise.allSettled(this.writing.values());
  }

  private inOrder(id: string, work: () => Promise<void>): Promise<void> {
    // A later value must not join a write that comes before this work.
    this.waiting.delete(id);
    const before = this.writing.get(id) ?? Promise.resolve();
    const mine = before.catch(() => undefined).then(work);
    this.writing.set(id, mine);
    const forget = (): void => {
      if (this.writing.get(id) === mine) this.writing.delete(id);
    };
    mine.then(forget, forget);
    return mine;
  }

  private async write(id: string, value: T, durable: boolean): Promise<void> {
    const text = this.textOf(id, value);
    const hash = sha256(text);
    if (this.written.get(id) === hash) return;
    this.written.delete(id);
    await this.files.write(this.pathOf(id), text, { durable });
    this.written.set(id, hash);
  }

  private textOf(id: string, value: T): string {
    const content: RecordFile = { version: FORMAT_VERSION, id, value };
    const own = exactJson(content);
    // The two parts encode 64-bit integers differently.
    return this.foreign ? `${own.slice(0, -1)},${encodeJson(this.foreign.members(value, id)).slice(1)}` : own;
  }

  private pathOf(id: string): string {
    return join(this.folder, sha256(id));
  }
}

function recordOf(content: unknown): RecordFile {
  const file = content as Partial<RecordFile> | null;
  if (file?.version !== FORMAT_VERSION) throw new Error(`unknown format version ${String(file?.version)}`);
  if (typeof file.id !== 'string' || typeof file.value !== 'object') throw new Error('id or value is missing');
  return file as RecordFile;
}

const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');
