/**
 * The log in LevelDB, with the guarantees that LevelDB lacks (S1–S6; docs/storage.md):
 *
 * - one synced batch per group commit: entries, removal of what they replace, and the head;
 * - checksum and chain per entry, verified on every read;
 * - a floor that distinguishes an incomplete last write (never acknowledged, removed) from lost entries;
 * - no writes after the first failed one: LevelDB itself would continue and lose data.
 */
import type { StatsFs } from 'node:fs';
import { mkdir, rm, statfs } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { assert } from '@tribune/platform';
import { renameFile, syncDirectory } from '@tribune/platform/system';
import { decodeConfiguration } from '../core/configuration-codec';
import type { Configuration, Entry, LogIndex, LogPosition, ServerId } from '../core/message';
import { entriesOf, type Run, RunWriter, runUpTo } from './entry-run';
import { HeadFile, newerOf, readHeadFile } from './head-file';
import { type LevelBatch, LevelDatabase } from './level-database';
import { decodeHead, encodeHead, type LogHead } from './log-head';
import { compressedEntry, type Link, type LinkedEntry, missing, noLink, recordBytes } from './log-record';
import { type LogScan, scanLog } from './log-scan';
import type { LogBatch, LogStore, RestoredLog } from './log-store';
import { asDamage, StorageError } from './storage-error';
import { findDamagedTable } from './table-check';

const emptyHead: LogHead = {
  serverId: '',
  sequence: 0,
  hardState: { term: 0, votedFor: undefined },
  base: { index: 0, term: 0 },
  baseLink: noLink,
  floor: 0,
  missingUpTo: 0,
  isSoleVoter: false,
  committed: undefined,
};

export interface LevelLogStoreOptions {
  /** Folder of its own; created when missing. */
  readonly directory: string;
  /** The owner of this log: a folder of another server is refused (R13). */
  readonly serverId: ServerId;
  /**
   * Second copy of the log's head. Outside of `directory` it also shows when the whole log is lost, or replaced by an
   * older copy. @default `head` in `directory`
   */
  readonly headFile?: string;
}

export class LevelLogStore implements LogStore {
  private database: LevelDatabase | undefined;
  private readonly headFile: HeadFile;
  private readonly runs = new RunWriter();
  private head = emptyHead;
  private committed: LogPosition | undefined;
  private lastIndex: LogIndex = 0;
  private lastLink: Link = noLink;
  private writeFailure: StorageError | undefined;
  /** Writes run one after another, as LevelDB's worker threads do not keep their order. */
  private writing: Promise<unknown> | undefined;

  constructor(private readonly options: LevelLogStoreOptions) {
    this.headFile = new HeadFile(options.headFile ?? this.formerHeadFile);
  }

  async open(): Promise<RestoredLog> {
    const { directory } = this.options;
    const { headFile = this.formerHeadFile } = this.options;
    for (const folder of [directory, dirname(headFile)]) await mkdir(folder, { recursive: true });
    const copy = newerOf(this.headFile.open(), readHeadFile(this.formerHeadFile));
    const damage = await this.openRebuilt();
    if (damage) await this.refuseIfInUse(damage);
    if (damage && !copy) throw this.unusable(damage);
    const isReadable = damage === undefined;
    const head = await this.newestHead(copy, isReadable);
    const isNew = head === undefined;
    this.head = head ?? { ...emptyHead, serverId: this.options.serverId, missingUpTo: 1 };
    await this.checkOwner();
    this.committed = this.lastCommitted();
    for (const folder of new Set([directory, dirname(directory), dirname(headFile)])) await syncDirectory(folder);
    const scan = await scanLog(this.head, isReadable ? this.database!.runs(this.head.base.index + 1) : nothing());
    const restored = await this.settle({ ...scan, damage: damage ?? scan.damage }, isReadable);
    // Earlier versions kept it there.
    if (this.options.headFile) await rm(this.formerHeadFile, { force: true });
    return { ...restored, isNew, committed: this.committed };
  }

  append(batch: LogBatch): Promise<void> {
    return this.exclusively(() => this.appendNow(batch));
  }

  noteCommit(position: LogPosition): void {
    this.committed = position;
    this.headFile.writeCommitted(position);
  }

  async read(from: LogIndex, to: LogIndex, bytesMax: number): Promise<readonly Entry[]> {
    if (from <= this.head.base.index) return [];
    try {
      return await this.readStored(from, to, bytesMax);
    } catch (error) {
      // A snapshot may be replacing the log. LevelDB shows that write before the head does.
      await this.writing;
      if (from <= this.head.base.index) return [];
      throw error;
    }
  }

  private async readStored(from: LogIndex, to: LogIndex, bytesMax: number): Promise<readonly Entry[]> {
    const entries: Entry[] = [];
    let bytes = 0;
    let previous: Link | undefined;
    for await (const runs of this.database!.runs(from, to)) {
      for (const run of runs) {
        for (const { entry, link } of entriesOf(run, from + entries.length, previous)) {
          bytes += recordBytes(entry.data.byteLength);
          if (entry.index > to || (entries.length > 0 && bytes > bytesMax)) return entries;
          entries.push(entry);
          previous = link;
        }
      }
    }
    if (entries.length === 0) throw missing(from);
    return entries;
  }

  async compact(index: LogIndex): Promise<void> {
    const from = this.head.base.index + 1;
    if (index < from) return;
    await this.exclusively(async () => {
      // A snapshot may have replaced the log while this waited for its turn.
      if (index <= this.head.base.index) return;
      const { entry, link } = entryIn(await this.database!.runAt(index), index);
      await this.write(this.changes(), { ...this.head, base: { index, term: entry.term }, baseLink: link });
    });
    await this.database!.removeUpTo(index);
  }

  async freeBytes(): Promise<number> {
    const { bavail, bsize } = await this.disk();
    return bavail * bsize;
  }

  async diskBytes(): Promise<number> {
    const { blocks, bsize } = await this.disk();
    return blocks * bsize;
  }

  private disk(): Promise<StatsFs> {
    const { directory } = this.options;
    // The folder is missing only at the first start.
    const created = async (): Promise<StatsFs> => mkdir(directory, { recursive: true }).then(() => statfs(directory));
    return statfs(directory).catch(created);
  }

  async close(): Promise<void> {
    await this.writing;
    this.headFile.close();
    await this.database?.close();
    this.database = undefined;
  }

  private async appendNow({ hardState, entries, reset, missingUpTo = this.head.missingUpTo }: LogBatch): Promise<void> {
    const changes = this.changes();
    const base = reset ? { index: reset.index, term: reset.term } : this.head.base;
    const before = entries[0] ? entries[0].index - 1 : (reset?.index ?? this.lastIndex);
    const isAtEnd = !reset && before === this.lastIndex;
    const previous = isAtEnd ? this.lastLink : await (reset ? this.removeAll(changes) : this.cutAfter(before, changes));
    const stored = entries.map(compressedEntry);
    const link = this.runs.write(stored, previous, (run) => changes.put(run));
    const last = entries.at(-1)?.index ?? before;
    await this.write(changes, {
      serverId: this.head.serverId,
      hardState: hardState ?? this.head.hardState,
      base,
      baseLink: reset ? noLink : this.head.baseLink,
      floor: last,
      missingUpTo,
      isSoleVoter: this.isSoleVoter(entries, reset),
    });
    this.lastIndex = last;
    this.lastLink = link;
  }

  private isSoleVoter(entries: readonly Entry[], reset: LogBatch['reset']): boolean {
    const change = entries.findLast(({ kind }) => kind === 'configuration');
    const configuration = change ? decodeConfiguration(change.data) : reset?.configuration;
    return configuration ? isOnly(this.options.serverId, configuration) : this.head.isSoleVoter;
  }

  private async removeAll(changes: LevelBatch): Promise<Link> {
    for (const first of await this.database!.startsFrom(0)) changes.remove(first);
    return noLink;
  }

  /** Makes `index` the last entry; a run that contains later ones is cut. Returns the link of that entry. */
  private async cutAfter(index: LogIndex, changes: LevelBatch): Promise<Link> {
    for (const first of await this.database!.startsFrom(index + 1)) changes.remove(first);
    const { base, baseLink } = this.head;
    const run = await this.database!.runAt(index);
    if (run) changes.put(runUpTo(run, index));
    return index === base.index ? baseLink : entryIn(run, index).link;
  }

  private changes(): LevelBatch {
    if (this.writeFailure) throw this.writeFailure;
    assert(this.database, 'the log is open');
    return this.database.batch();
  }

  /** All writes. Head and changes become durable together. */
  private async write(changes: LevelBatch, next: Omit<LogHead, 'sequence' | 'committed'>): Promise<void> {
    // Named one by one: V8 is slow to spread an object and add to it.
    const { serverId, hardState, base, baseLink, floor, missingUpTo, isSoleVoter } = next;
    const sequence = this.head.sequence + 1;
    const head = {
      serverId,
      sequence,
      hardState,
      base,
      baseLink,
      floor,
      missingUpTo,
      isSoleVoter,
      committed: this.committed,
    };
    const bytes = encodeHead(head);
    try {
      await changes.write(bytes);
      this.headFile.write(bytes, head.sequence, head.hardState !== this.head.hardState);
    } catch (cause) {
      this.writeFailure = new StorageError({ code: 'RAFT_STORAGE_POISONED' }, 'a write to the log failed', { cause });
      throw this.writeFailure;
    }
    this.head = head;
  }

  private exclusively(work: () => Promise<void>): Promise<void> {
    // At once if possible: the disk then works while this turn applies entries.
    const done = this.writing ? this.writing.then(work) : work();
    const ended = (): void => void (this.writing === writing && (this.writing = undefined));
    const writing = (this.writing = done.then(ended, ended));
    return done;
  }

  /** Removes an incomplete last write. If durable entries are lost, moves the valid ones to a new database. */
  private async settle(first: LogScan, isReadable: boolean): Promise<Omit<RestoredLog, 'isNew'>> {
    const { floor } = this.head;
    const isSound = isReadable && first.lastIndex >= floor;
    const cut = isSound ? await this.incompleteWrite(first).catch(ignoreDamage) : undefined;
    const scan = cut ? first : await this.rebuild(first.lastIndex, isReadable);
    this.lastIndex = scan.lastIndex;
    this.lastLink = scan.lastLink;
    const lostEntries = scan.lastIndex < floor;
    const missingUpTo = lostEntries ? Math.max(floor, this.head.missingUpTo) : this.head.missingUpTo;
    const latest = scan.configurations.at(-1)?.configuration;
    const isSoleVoter = latest && !lostEntries ? isOnly(this.options.serverId, latest) : this.head.isSoleVoter;
    await this.write(cut ?? this.changes(), { ...this.head, floor: scan.lastIndex, missingUpTo, isSoleVoter });
    return {
      hardState: this.head.hardState,
      base: this.head.base,
      lastIndex: scan.lastIndex,
      termStarts: scan.termStarts,
      configurations: scan.configurations,
      missingUpTo: missingUpTo || undefined,
      isSoleVoter,
      hasTornTail: cut !== undefined && first.damage !== undefined,
      damage: lostEntries ? first.damage : undefined,
    };
  }

  /** Changes that remove an incomplete last write. Compacted entries that reappeared after a crash are removed at once. */
  private async incompleteWrite({ lastIndex, damage }: LogScan): Promise<LevelBatch> {
    await this.database!.removeUpTo(this.head.base.index);
    const changes = this.changes();
    if (damage !== undefined) await this.cutAfter(lastIndex, changes);
    return changes;
  }

  /**
   * A damaged table would make LevelDB's next compaction fail, so the valid entries move to a new database (S6: no
   * repair).
   */
  private async rebuild(lastSound: LogIndex, isReadable: boolean): Promise<LogScan> {
    const damaged = isReadable ? this.database : undefined;
    const fresh = await LevelDatabase.open(this.path('log-rebuilt'), { discard: true });
    if (damaged) {
      // Entries that cannot be read a second time are lost as well; the next scan finds where the valid part ends.
      await this.copyEntries(damaged, fresh, lastSound).catch(ignoreDamage);
      await damaged.close();
    }
    await fresh.batch().write(encodeHead(this.head));
    await fresh.close();
    await rm(this.path('log-damaged'), { recursive: true, force: true });
    await renameFile(this.path('log'), this.path('log-damaged'));
    await renameFile(this.path('log-rebuilt'), this.path('log'));
    await syncDirectory(this.options.directory);
    this.database = await LevelDatabase.open(this.path('log'));
    return scanLog(this.head, this.database.runs(this.head.base.index + 1));
  }

  private async copyEntries(from: LevelDatabase, to: LevelDatabase, last: LogIndex): Promise<void> {
    for await (const runs of from.runs(this.head.base.index + 1, last)) {
      const copies = to.batch();
      for (const run of runs) copies.put(runUpTo(run, last));
      await copies.write(encodeHead(this.head));
    }
  }

  /** Returns why the database cannot be used, if so. */
  private async openRebuilt(): Promise<unknown> {
    try {
      const damagedTable = await findDamagedTable(this.path('log'));
      if (damagedTable !== undefined) return new Error(`table ${damagedTable} is damaged`);
      this.database = await LevelDatabase.open(this.path('log'));
      return undefined;
    } catch (error) {
      return asDamage(error);
    }
  }

  /** The tables of a running server change while they are checked, which looks like damage. Its log must not be rebuilt. */
  private async refuseIfInUse(damage: unknown): Promise<void> {
    const error = isLocked(damage) ? damage : await LevelDatabase.tryLock(this.path('log'));
    if (isLocked(error)) throw this.inUse(error);
  }

  /** LevelDB's head or its copy, whichever is newer; undefined for a new log. */
  private async newestHead(copy: LogHead | undefined, isReadable: boolean): Promise<LogHead | undefined> {
    const { stored, error } = isReadable ? await this.storedHead() : {};
    if (error && !copy) throw this.unusable(error);
    const newest = newerOf(stored, copy);
    if (!newest && (await this.database!.hasEntries())) throw this.unusable(undefined);
    return newest;
  }

  /** A head without it was written by a program that has not kept the head file's note current either. */
  private lastCommitted(): LogPosition | undefined {
    const [{ committed }, noted] = [this.head, this.headFile.readCommitted()];
    return committed && noted && noted.index > committed.index ? noted : committed;
  }

  private async checkOwner(): Promise<void> {
    const { serverId: expected, directory } = this.options;
    const { serverId: found } = this.head;
    if (found === expected) return;
    await this.close();
    const message = `the data in ${directory} belongs to server ${found}, not ${expected}`;
    throw new StorageError({ code: 'RAFT_IDENTITY_MISMATCH', expected, found }, message);
  }

  private async storedHead(): Promise<{ stored?: LogHead; error?: unknown }> {
    try {
      const bytes = await this.database!.head();
      return { stored: bytes && decodeHead(bytes) };
    } catch (error) {
      return { error: asDamage(error) };
    }
  }

  private unusable(cause: unknown): StorageError {
    const { directory } = this.options;
    return new StorageError(
      { code: 'RAFT_LOG_UNUSABLE', directory },
      `term and vote in ${directory} cannot be read: remove the directory and let this server join under a new id`,
      { cause },
    );
  }

  private inUse(cause: unknown): StorageError {
    const { directory } = this.options;
    return new StorageError(
      { code: 'RAFT_FOLDER_IN_USE', directory },
      `another process is using ${directory}: each server needs its own data directory`,
      { cause },
    );
  }

  private get formerHeadFile(): string {
    return this.path('head');
  }

  private path(name: string): string {
    return join(this.options.directory, name);
  }
}

/** LevelDB locks its folder. */
const ignoreDamage = (error: unknown): undefined => void asDamage(error);

function isLocked(error: unknown): boolean {
  const { code, cause } = (error ?? {}) as { readonly code?: string; readonly cause?: unknown };
  return code === 'LEVEL_LOCKED' || (cause !== undefined && isLocked(cause));
}

function isOnly(id: ServerId, { voters, outgoing }: Configuration): boolean {
  return outgoing.length === 0 && voters.length === 1 && voters[0]!.id === id;
}

async function* nothing(): AsyncIterable<readonly Run[]> {}

function entryIn(run: Run | undefined, index: LogIndex): LinkedEntry {
  for (const found of run ? entriesOf(run, index) : []) return found;
  throw missing(index);
}
