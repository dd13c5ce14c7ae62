import { posix } from 'node:path';
import {
  Changes,
  holdsWithin,
  declareSize,
  messageOf,
  type Clock,
  type StateFiles,
  type WriteOptions,
} from '@tribune/platform';
import type { NodeFile, OwnerWelcome } from '@tribune/protocol';

export type SaveFiles = (files: readonly NodeFile[], durable: boolean) => Promise<unknown>;

/** A change waits this long for an owner that is away. That is less than `catalog-api` waits for a component. */
const SAVE_MS = 10_000;
/** A batch ends with the file that makes it larger than this. */
const BATCH_CHARACTERS = declareSize({ name: 'launcher.fileBatchLength', default: 256 << 10, min: 64 });

const textsOf = (files: readonly NodeFile[]): Map<string, string> =>
  new Map(files.map(({ path, text = '' }) => [path, text]));
const keyOf = (path: string): string => path.replaceAll('\\', '/');

/**
 * A component's share of the node's files, in memory. The owner gets each change, in batches and in order. What it has not confirmed
 * is sent again after the next attachment, so the component goes on while its owner restarts.
 */
export class FileCopy implements StateFiles {
  /** From now on, the component works with this copy, and the owner's files follow it. */
  isLoaded = false;
  /** Until the component has started, a change waits for the owner without a time limit. */
  isStarting = true;
  private texts = new Map<string, string>();
  private readonly unsaved = new Map<string, { readonly durable: boolean }>();
  private readonly changes = new Changes();
  private save: SaveFiles | undefined;
  private isSending = false;
  private isClaimed = false;
  private failure = '';

  constructor(
    readonly id: string,
    private readonly clock: Clock,
  ) {}

  async attach(welcome: OwnerWelcome, save: SaveFiles): Promise<void> {
    const owners = textsOf(welcome.files);
    if (!this.isLoaded) this.texts = textsOf(welcome.files);
    this.isLoaded = true;
    this.unsaved.clear();
    for (const path of [...owners.keys(), ...this.texts.keys()])
      if (owners.get(path) !== this.texts.get(path)) this.unsaved.set(path, { durable: true });
    this.save = save;
    await this.flush();
  }

  detach(): void {
    this.save = undefined;
    this.isClaimed = false;
    this.changes.notify();
  }

  /** Sends what the owner lacks. Even an empty first batch tells it that this copy is the current one. It never rejects. */
  async flush(): Promise<void> {
    if (this.isSending) return;
    this.isSending = true;
    try {
      while (this.save && (this.unsaved.size > 0 || !this.isClaimed)) await this.sendBatch(this.save);
      this.failure = '';
    } catch (error) {
      this.failure = messageOf(error);
    }
    this.isSending = false;
  }

  /** Resolves when the owner has all changes, or is away. */
  async settled(limitMs: number): Promise<void> {
    await holdsWithin(() => this.unsaved.size === 0 || !this.save, this.changes.follow, this.clock, limitMs);
  }

  read(path: string): string | undefined {
    return this.texts.get(keyOf(path));
  }

  async list(directory: string): Promise<readonly string[]> {
    const paths = [...this.texts.keys()].filter((path) => posix.dirname(path) === keyOf(directory));
    return paths.map((path) => posix.basename(path)).sort();
  }

  async write(path: string, text: string, options: WriteOptions): Promise<void> {
    await this.change(keyOf(path), text, options.durable);
  }

  async append(path: string, text: string): Promise<void> {
    await this.change(keyOf(path), (this.read(path) ?? '') + text, false);
  }

  async remove(path: string): Promise<void> {
    await this.change(keyOf(path), undefined, true);
  }

  private async change(path: string, text: string | undefined, durable: boolean): Promise<void> {
    if (this.texts.get(path) === text && !this.unsaved.has(path)) return;
    if (text === undefined) this.texts.delete(path);
    else this.texts.set(path, text);
    // The next attachment compares all files anyway.
    if (!this.save && !durable) return;
    this.unsaved.set(path, { durable });
    void this.flush();
    const isDone = (): boolean => !this.unsaved.has(path) || (!durable && !this.save);
    while (!(await holdsWithin(isDone, this.changes.follow, this.clock, SAVE_MS)) && durable)
      if (!this.isStarting || this.save)
        throw new Error(`the owner of this node has not saved ${path}: ${this.failure || 'it cannot be reached'}`);
  }

  private async sendBatch(save: SaveFiles): Promise<void> {
    const batch = new Map<string, { readonly durable: boolean }>();
    let characters = 0;
    for (const [path, change] of this.unsaved) {
      batch.set(path, change);
      characters += path.length + (this.texts.get(path)?.length ?? 0);
      if (BATCH_CHARACTERS.isExceededBy(characters)) break;
    }
    const files = [...batch.keys()].map((path) => ({ path, text: this.texts.get(path) }));
    await save(
      files,
      [...batch.values()].some(({ durable }) => durable),
    );
    this.isClaimed = this.save === save;
    for (const [path, change] of batch) if (this.unsaved.get(path) === change) this.unsaved.delete(path);
    this.changes.notify();
  }
}
