import { createHash } from 'node:crypto';
import { BoundedMap, messageOf, type Clock, type Logger } from '@tribune/platform';
import type { Topic } from '@tribune/protocol';
import { topicKey } from '@tribune/state-store';
import { inPlace, sizeOfShown, subjectsOf, type Shown } from './shown';

/** The file that outlasts the process. */
export interface EntryFile {
  readonly path: string;
  /** Resolves with undefined if there is no file. */
  read(): Promise<string | undefined>;
  /** Replaces the whole content in one step. */
  write(text: string): Promise<void>;
}

export interface StoredEntry {
  readonly text: string;
  /** When the agent first stored this key, on the wall clock. */
  readonly sinceMs: number;
  /** When a server last confirmed the text, on the wall clock. */
  readonly confirmedMs: number;
  /** The text includes all changes up to this revision. Version 0.3.0 has stored none. */
  readonly revision?: number | undefined;
  /** An answer about the catalog has it, unless version 0.6.0 has stored it. */
  readonly shown?: Shown | undefined;
}

export interface EntryOptions {
  /** Without one, the agent keeps only the servers' responses to `?cached` requests, in memory. */
  readonly file?: EntryFile | undefined;
  /** It names the settings under which the entries are valid. A file that was written under others is ignored. */
  readonly scope: string;
  readonly ageMsMax: number;
}

const VERSION = 1;
const ENTRIES_MAX = 16_384;
const VOLATILE_MAX = 1_024;
const BYTES_MAX = 16 << 20;
const ENTRY_BYTES_MAX = 4 << 20;
/** Changes cost the disk at most this many bytes per millisecond on average. */
const WRITE_RATE = 32;
/** Without changes, the times of confirmation are written this often, unless the age limit asks for more. */
const REFRESH_MS = 300_000;
/** A clock that was set back by more than this makes the age of an entry unknown. */
const SKEW_MS = 60_000;

const digest = (text: string): string => createHash('sha256').update(text).digest('base64url');

const TOKEN_PREFIX = 'token/';
/** The keys of a cluster that was replaced begin with this. */
export const FORMER = 'former/';

/** Tokens are stored under the hashes of their secrets. */
export const tokenKey = (secret: string): string => `${TOKEN_PREFIX}${digest(secret)}`;
/** A response belongs to its token for as long as that has the same permissions. */
export const responseKey = (secret: string, terms: string, request: string): string =>
  `response/${digest(JSON.stringify([secret, terms, request]))}`;

const isOfCluster = (key: string, prefix: string): boolean => key.startsWith(FORMER) === (prefix === FORMER);

const weightOf = (key: string, { text, shown }: StoredEntry): number =>
  key.length + text.length + (shown ? sizeOfShown(shown) : 0);

/** Texts with an age limit, in memory and in a file. The file's first line is the checksum of the rest. */
export class StoredEntries {
  /** It rises with each change of a text or of its revision. */
  version = 0;
  private readonly entries = new BoundedMap<string, StoredEntry>({ sizeMax: ENTRIES_MAX, weightMax: BYTES_MAX });
  /** These are never written, and cannot displace the others. */
  private readonly volatile = new BoundedMap<string, StoredEntry>({ sizeMax: VOLATILE_MAX, weightMax: BYTES_MAX });
  private subjects: { readonly version: number; readonly keys: ReadonlySet<string> } | undefined;
  private unwritten: 'nothing' | 'times' | 'texts' = 'nothing';
  private writtenMs = -Infinity;
  private hasFailed = false;

  constructor(
    private readonly options: EntryOptions,
    private readonly ports: { readonly clock: Clock; readonly logger: Logger },
  ) {}

  get size(): number {
    return this.entries.size;
  }

  /** Returns undefined for an entry above the age limit. */
  get(key: string): StoredEntry | undefined {
    const entry = this.entries.get(key) ?? this.volatile.get(key);
    return entry && this.isValid(entry) ? entry : undefined;
  }

  /** Returns the index that a mark records, or 0. */
  indexAt(key: string): number {
    return Number(this.get(key)?.text ?? 0);
  }

  /** Lists the answers of one cluster that have a higher revision, by their keys without its prefix. */
  after(revision: number, prefix: string): (readonly [string, StoredEntry])[] {
    return [...this.entries]
      .filter(([key, entry]) => (entry.revision ?? 0) > revision && !entry.shown?.place && isOfCluster(key, prefix))
      .map(([key, entry]) => [key.slice(prefix.length), entry]);
  }

  /** Lists the answers of one cluster about any place that were confirmed later, the newest first. */
  confirmedAfter(wallMs: number, prefix: string): readonly StoredEntry[] {
    return [...this.entries]
      .flatMap(([key, entry]) => (entry.shown && entry.confirmedMs > wallMs && isOfCluster(key, prefix) ? entry : []))
      .sort((a, b) => b.confirmedMs - a.confirmedMs);
  }

  /** Returns whether any answer of the present cluster shows this service or node. */
  shows(topic: Topic, place?: string): boolean {
    if (this.subjects?.version !== this.version) {
      const keys = [...this.entries].flatMap(([key, { shown }]) =>
        shown && !key.startsWith(FORMER) ? subjectsOf(shown) : [],
      );
      this.subjects = { version: this.version, keys: new Set(keys) };
    }
    return this.subjects.keys.has(inPlace(topicKey(topic), place));
  }

  /** Without a text, or with one that is too long, the key is removed. `show` is called only for a new text. */
  put(key: string, text: string | undefined, confirmedMs: number, revision?: number, show?: () => Shown): void {
    if (text === undefined || text.length > ENTRY_BYTES_MAX) return this.delete(key);
    this.volatile.delete(key);
    const before = this.entries.get(key);
    const shown = (before?.text === text ? before.shown : undefined) ?? show?.();
    const entry = { text, sinceMs: before?.sinceMs ?? confirmedMs, confirmedMs, revision, shown };
    this.entries.set(key, entry, weightOf(key, entry));
    if (before?.text !== text || before.revision !== revision || (shown?.place && before.confirmedMs !== confirmedMs))
      this.version++;
    if (before?.text !== text) this.unwritten = 'texts';
    else if (this.unwritten === 'nothing' && before.confirmedMs !== confirmedMs) this.unwritten = 'times';
  }

  /** Keeps a text in memory only, unless it replaces one of the file. */
  putVolatile(key: string, text: string, confirmedMs: number, revision: number, show?: () => Shown): void {
    if (this.entries.has(key)) return this.put(key, text, confirmedMs, revision, show);
    this.version++;
    this.volatile.set(key, { text, sinceMs: confirmedMs, confirmedMs, revision }, text.length);
  }

  /** Moves all entries below {@link FORMER}. Those of an earlier cluster that are there already stay. */
  setAside(): void {
    for (const map of [this.entries, this.volatile])
      for (const [key, entry] of Array.from(map).filter(([one]) => !one.startsWith(FORMER))) {
        map.delete(key);
        // The anonymous token of a cluster that was never filled has no permissions.
        if (!key.startsWith(TOKEN_PREFIX) || !map.has(FORMER + key)) map.set(FORMER + key, entry, weightOf(key, entry));
      }
    this.version++;
    this.unwritten = 'texts';
  }

  clear(): void {
    this.entries.clear();
    this.volatile.clear();
    this.version++;
    this.unwritten = 'texts';
  }

  delete(key: string): void {
    this.volatile.delete(key);
    if (this.entries.delete(key)) this.unwritten = 'texts';
  }

  /** Lists the keys of the tokens that no server has confirmed since this time. */
  tokensBefore(wallMs: number): string[] {
    const keys: string[] = [];
    for (const [key, { confirmedMs }] of this.entries)
      if (key.startsWith(TOKEN_PREFIX) && confirmedMs < wallMs) keys.push(key);
    return keys;
  }

  /** Returns the hashes by which a server recognizes a stored token and its permissions. */
  hashesOf(key: string): { readonly secretHash: string; readonly termsHash: string } | undefined {
    const entry = this.get(key);
    return entry && { secretHash: key.slice(TOKEN_PREFIX.length), termsHash: digest(entry.text) };
  }

  /** Never rejects. */
  async load(): Promise<void> {
    const { file } = this.options;
    if (!file) return;
    try {
      const text = await file.read();
      for (const [key, entry] of text === undefined ? [] : this.decode(text))
        this.entries.set(key, entry, weightOf(key, entry));
      this.version++;
    } catch (error) {
      this.ports.logger.warn('the stored answers are ignored', { file: file.path, reason: messageOf(error) });
      this.unwritten = 'texts';
    }
  }

  /** Writes what has changed: at once if it is urgent, or else when the last write is long enough ago. Never rejects. */
  async save(isUrgent: boolean): Promise<void> {
    const { file, scope, ageMsMax } = this.options;
    const { clock, logger } = this.ports;
    for (const [key, entry] of this.entries) if (!this.isValid(entry)) this.delete(key);
    const pauseMs = this.unwritten === 'texts' ? this.entries.weight / WRITE_RATE : Math.min(REFRESH_MS, ageMsMax / 4);
    if (!file || this.unwritten === 'nothing' || (!isUrgent && clock.monotonicMs() < this.writtenMs + pauseMs)) return;
    this.unwritten = 'nothing';
    this.writtenMs = clock.monotonicMs();
    // The order of the file is that of eviction.
    const entries = [...this.entries].sort(([, a], [, b]) => a.confirmedMs - b.confirmedMs);
    const content = JSON.stringify({ version: VERSION, scope, entries });
    try {
      await file.write(`${digest(content)}\n${content}`);
      this.hasFailed = false;
    } catch (error) {
      if (!this.hasFailed) logger.warn('cannot store answers', { file: file.path, reason: messageOf(error) });
      this.hasFailed = true;
      this.unwritten = 'texts';
    }
  }

  private isValid({ confirmedMs }: StoredEntry): boolean {
    const ageMs = this.ports.clock.wallMs() - confirmedMs;
    return ageMs > -SKEW_MS && ageMs < this.options.ageMsMax;
  }

  private decode(text: string): readonly (readonly [string, StoredEntry])[] {
    const end = text.indexOf('\n');
    const content = text.slice(end + 1);
    if (text.slice(0, end) !== digest(content)) throw new Error('the file is damaged');
    const { version, scope, entries } = JSON.parse(content) as {
      readonly version: number;
      readonly scope: string;
      readonly entries: readonly (readonly [string, StoredEntry])[];
    };
    if (version !== VERSION) throw new Error('another version of Tribune has written the file');
    if (scope !== this.options.scope) throw new Error('the datacenter, the partition or the ACL settings have changed');
    return entries;
  }
}
