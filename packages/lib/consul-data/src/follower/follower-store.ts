import { existsSync } from 'node:fs';
import { mkdir, open, readdir, rm, type FileHandle } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { syncDirectory } from '@tribune/platform/system';
import { peersIn, type LogEntry, type RaftPeer } from '../folder/log-entry';
import type { ReplayNotes } from '../state/replay-notes';
import type { RequestPart } from '../state/request-parts';
import { framedRecord, readRecords, stageRecords, writeRecords } from './record-file';
import type { Publish, Records } from './record-file';

export interface Position {
  readonly index: number;
  readonly term: number;
}

/** Raft's comparison of two logs by their last entries. */
export const isNewer = (one: Position, other: Position): boolean =>
  one.term > other.term || (one.term === other.term && one.index > other.index);

export interface Vote {
  readonly term: number;
  /** The address of the candidate that has the vote of this term; empty if none has. */
  readonly votedFor: string;
}

/** The place in Consul's log at which a converted state stands. */
export interface Base extends Position {
  readonly peers: readonly RaftPeer[];
  /** Numbers of objects that the state lacks, by name. */
  readonly unsupported: readonly (readonly [string, number])[];
  /** Numbers of writes in the state that no snapshot of Consul confirms, by subject. Earlier versions have stored none. */
  readonly unverified?: readonly (readonly [string, number])[] | undefined;
  readonly notes?: ReplayNotes | undefined;
  /** Parts of requests that the log after the snapshot may complete, with their data in Base64. */
  readonly begun?: readonly (Omit<RequestPart, 'data'> & { readonly data: string })[] | undefined;
}

/** The proposal to end Consul's log at `index`, and to begin Tribune's own with the state at that place. */
export interface Handover extends Base {
  /** The term in which this server has accepted it. `term` is the one in which it was first proposed. */
  readonly acceptedIn: number;
}

const NO_BASE: Base = { index: 0, term: 0, peers: [], unsupported: [] };

/**
 * What a follower of Consul's leader keeps on disk. Each file consists of checksummed records.
 *
 *   vote              the term and the vote
 *   snapshot          a {@link Base}, then the converted state in chunks
 *   log-INDEX-TERM    Consul's entries behind that snapshot; an entry replaces earlier ones from its index on
 *   handover          a {@link Handover}, then its state in chunks
 *
 * Everything is durable when its promise resolves. The caller makes one change at a time; only staging may overlap.
 */
export class FollowerStore {
  vote: Vote = { term: 0, votedFor: '' };
  base = NO_BASE;
  handover: Handover | undefined;
  /** The size of the entries behind the snapshot. */
  logBytes = 0;
  private entries: LogEntry[] = [];
  /** The entries among them that change the servers. */
  private configurations: { readonly index: number; readonly peers: readonly RaftPeer[] }[] = [];
  private log: FileHandle | undefined;
  private staged = 0;

  private constructor(private readonly directory: string) {}

  static async open(directory: string): Promise<FollowerStore> {
    await mkdir(directory, { recursive: true, mode: 0o700 });
    await syncDirectory(dirname(directory));
    const store = new FollowerStore(directory);
    await store.load();
    return store;
  }

  async close(): Promise<void> {
    await this.log?.close();
    this.log = undefined;
  }

  get last(): Position {
    const { index, term } = this.entries.at(-1) ?? this.base;
    return { index, term };
  }

  /** Undefined before the snapshot and behind the end. */
  termAt(index: number): number | undefined {
    return index === this.base.index ? this.base.term : this.entryAt(index)?.term;
  }

  entryAt(index: number): LogEntry | undefined {
    return this.entries[index - this.base.index - 1];
  }

  /** The servers as of an index; by default the newest ones, committed or not. */
  peersAt(index = Infinity): readonly RaftPeer[] {
    return (this.configurations.findLast((one) => one.index <= index) ?? this.base).peers;
  }

  async saveVote(vote: Vote): Promise<void> {
    await writeRecords(this.path('vote'), [jsonRecord(vote)]);
    this.vote = vote;
  }

  /** The entries replace the log from the first of them on. */
  async append(entries: readonly LogEntry[]): Promise<void> {
    await this.log!.writeFile(Buffer.concat(entries.map((entry) => framedRecord(entryRecord(entry)))));
    await this.log!.datasync();
    for (const entry of entries) this.keep(entry);
  }

  /** When the snapshot is published, the log keeps its entries behind it, if it agrees with it. */
  async stageSnapshot(base: Base, chunks: Records): Promise<Publish> {
    const publish = await this.stage('snapshot', base, chunks);
    return async () => {
      if (base.index <= this.base.index) return;
      const kept = this.termAt(base.index) === base.term ? this.entries.slice(base.index - this.base.index) : [];
      const former = this.logPath(this.base);
      await this.beginLog(base, kept);
      await publish();
      this.reset(base, kept);
      await rm(former, { force: true });
    };
  }

  async stageHandover(handover: Handover, chunks: Records): Promise<Publish> {
    const publish = await this.stage('handover', handover, chunks);
    return async () => {
      await publish();
      this.handover = handover;
    };
  }

  async dropHandover(): Promise<void> {
    await rm(this.path('handover'));
    await syncDirectory(this.directory);
    this.handover = undefined;
  }

  async *chunksOf(file: 'snapshot' | 'handover'): AsyncGenerator<Buffer> {
    if (file === 'snapshot' && this.base.index === 0) return;
    const records = readRecords(this.path(file));
    await records.next();
    yield* records;
  }

  private stage(file: string, header: Base, chunks: Records): Promise<Publish> {
    async function* records(): AsyncGenerator<Uint8Array> {
      yield jsonRecord(header);
      yield* chunks;
    }
    return stageRecords(this.path(file), records(), `${++this.staged}.tmp`);
  }

  private async load(): Promise<void> {
    for (const name of await readdir(this.directory)) if (name.endsWith('.tmp')) await rm(this.path(name));
    this.vote = (await this.headerOf<Vote>('vote')) ?? this.vote;
    this.base = (await this.headerOf<Base>('snapshot')) ?? NO_BASE;
    this.handover = await this.headerOf<Handover>('handover');
    const path = this.logPath(this.base);
    // The log is written before its snapshot, so only a new store may lack it.
    if (this.base.index > 0 || existsSync(path))
      for await (const record of readRecords(path, true)) this.keep(entryOf(record));
    // Writing it again removes a torn end.
    await this.beginLog(this.base, this.entries);
  }

  private async headerOf<Header>(file: string): Promise<Header | undefined> {
    if (!existsSync(this.path(file))) return undefined;
    for await (const record of readRecords(this.path(file))) return JSON.parse(record.toString()) as Header;
    return undefined;
  }

  private async beginLog(base: Position, entries: readonly LogEntry[]): Promise<void> {
    await writeRecords(this.logPath(base), entries.map(entryRecord));
    await this.close();
    this.log = await open(this.logPath(base), 'a');
  }

  private reset(base: Base, entries: readonly LogEntry[]): void {
    this.base = base;
    this.entries = [];
    this.configurations = [];
    this.logBytes = 0;
    for (const entry of entries) this.keep(entry);
  }

  private keep(entry: LogEntry): void {
    const { index } = entry;
    if (index <= this.last.index) {
      this.entries.length = index - this.base.index - 1;
      this.configurations = this.configurations.filter((one) => one.index < index);
    }
    // The entry is a view of a larger message, which it would keep in memory.
    this.entries.push({ ...entry, data: Buffer.from(entry.data), extensions: Buffer.from(entry.extensions) });
    this.logBytes += entry.data.length;
    const peers = peersIn(entry);
    if (peers) this.configurations.push({ index, peers });
  }

  private path(file: string): string {
    return join(this.directory, file);
  }

  private logPath({ index, term }: Position): string {
    return this.path(`log-${index}-${term}`);
  }
}

const jsonRecord = (value: object): Buffer => Buffer.from(JSON.stringify(value));

/** An entry is stored as index u64, term u64, kind u8, length of the extensions u32, the extensions and the data. */
const ENTRY_HEAD_BYTES = 21;

function entryRecord({ index, term, kind, data, extensions }: LogEntry): Buffer {
  const head = Buffer.alloc(ENTRY_HEAD_BYTES);
  head.writeBigUInt64BE(BigInt(index), 0);
  head.writeBigUInt64BE(BigInt(term), 8);
  head.writeUInt8(kind, 16);
  head.writeUInt32BE(extensions.length, 17);
  return Buffer.concat([head, extensions, data]);
}

function entryOf(record: Buffer): LogEntry {
  const dataAt = ENTRY_HEAD_BYTES + record.readUInt32BE(17);
  return {
    index: Number(record.readBigUInt64BE(0)),
    term: Number(record.readBigUInt64BE(8)),
    kind: record.readUInt8(16),
    extensions: record.subarray(ENTRY_HEAD_BYTES, dataAt),
    data: record.subarray(dataAt),
  };
}
