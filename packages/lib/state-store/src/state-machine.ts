import { CHANGE_TIMES, CHANGE_TIMES_LEVEL, ENFORCED_LEVEL, LEVEL_SETTING } from '@tribune/model';
import { assert } from '@tribune/platform';
import { unscoped } from '@tribune/tenancy';
import { applyCommand } from './commands/apply';
import type { AuditCommand, ClusterLevelCommand, RestoreCommand, TableCommand } from './commands/command';
import { problemOf, isRestoreCommand } from './commands/command-shape';
import { setEntryAlone } from './commands/kv-set';
import type { Outcome } from './commands/outcome';
import { decodeCommand } from './encoding/command-codec';
import { readKvSet } from './encoding/kv-set-codec';
import { NO_LEVEL_MARK, refuseLaterLevel } from './encoding/level-codec';
import { stampLength, stampTimeMs } from './encoding/stamp';
import { MassFailureProtection } from './protection/mass-failure';
import { stateChunks } from './snapshot/chunks';
import { hashing, hashNow } from './snapshot/hash';
import { isOwnBackup } from './snapshot/kept-records';
import { RestoreBuilder } from './snapshot/restore';
import { restoreStep, type Staging } from './snapshot/staging';
import { Tables } from './tables/tables';
import { ForeignTransaction } from './transaction/foreign-transaction';
import { Transaction } from './transaction/transaction';
import type { Delta, TableName } from './view/delta';
import { LiveView } from './view/live-view';
import type { View } from './view/view';

export interface Applied {
  readonly outcome: Outcome;
  /** The changes in order; empty when there are none. */
  readonly deltas: readonly Delta[];
  /** All tables were replaced by a restore, so `deltas` does not list the changes. */
  readonly replaced?: boolean;
  /** Requests the hashes of all tables in their current state. */
  readonly audit?: AuditCommand;
  /**
   * Who wrote it, when and why (`decodeStamp`). A view of the log entry: copy it to keep it. Absent in entries of
   * earlier versions.
   */
  readonly stamp?: Uint8Array;
}

export interface Snapshot {
  readonly revision: number;
  /**
   * Encoded rows, see {@link CHUNK_BYTES_MAX} and {@link CHUNK_ROWS_MAX}. Can be read at any speed: later writes are
   * not included.
   */
  chunks(): Iterable<Uint8Array>;
  /** The rows themselves, for topics and tests. */
  readonly tables: Tables;
}

const DONE: Outcome = { kind: 'done', ok: true };
/** A backup cannot raise the revision above this, so that it stays a safe integer. */
const RESTORED_REVISION_MAX = 2 ** 51;

const storesTimes = ({ entries }: Tables): boolean => entries.get(CHANGE_TIMES.kind, CHANGE_TIMES.name) !== undefined;

/**
 * The replicated state machine. Its state depends only on the sequence of `apply` calls: the same commands at the same
 * indexes give the same tables, outcomes and deltas on every server.
 */
export class StateMachine {
  private tables = new Tables();
  private readonly live = new LiveView(this.tables);
  private readonly protection = new MassFailureProtection();
  private staging: Staging | undefined;
  /** Whether the tables have the entry `CHANGE_TIMES`. Plain writes of keys cannot change that, so they need not look. */
  private storesTimes = false;
  private mark = NO_LEVEL_MARK;
  /** The log index at which the offset last rose, and the offset before that. */
  private lastSkip = { logIndex: 0, offset: 0 };

  /** The index of the last applied command or restored snapshot. */
  get revision(): number {
    return this.live.revision;
  }

  /** The cluster level that older servers are refused for; 0 below `ENFORCED_LEVEL`. */
  get enforcedLevel(): number {
    return this.mark.level;
  }

  /** The index in the Raft log that {@link revision} stands for. They differ after a backup with higher indexes was restored. */
  get logIndex(): number {
    return this.live.revision - this.mark.offset;
  }

  /** The revision of an entry of the Raft log. For an unapplied one it is too low if a restore begins before or with it. */
  revisionOf(logIndex: number): number {
    return logIndex + (logIndex < this.lastSkip.logIndex ? this.lastSkip : this.mark).offset;
  }

  /** A view of the tables, for readers in this thread. */
  get view(): View {
    return this.live;
  }

  /**
   * Applies one committed command. Indexes are ascending revisions ({@link revisionOf}); gaps are Raft's own entries. Throws only for unknown
   * encodings and commands, which must stop the node: its state would differ from the others'.
   */
  apply(index: number, entry: Uint8Array): Applied {
    assert(index > this.live.revision, 'commands are applied in the order of their indexes');
    const stampBytes = stampLength(entry);
    if (stampBytes === 0) return this.applyCommand(index, entry);
    const { outcome, deltas, replaced, audit } = this.applyCommand(index, entry.subarray(stampBytes), entry);
    // Spreading the object would take longer than applying the command.
    return { outcome, deltas, replaced, audit, stamp: entry.subarray(0, stampBytes) };
  }

  /** Applies an entry of another program's log, by that program's rules. Nothing changes if `apply` returns false. */
  applyForeign(index: number, apply: (transaction: ForeignTransaction) => boolean): void {
    assert(index > this.live.revision, 'commands are applied in the order of their indexes');
    const transaction = new ForeignTransaction(this.tables, index);
    if (!apply(transaction)) transaction.rollback();
    this.protection.reset();
    this.live.advance(index, transaction.deltas);
  }

  /** Records an index without a command (a leader's first entry, a configuration), so that fences can pass it. */
  skipTo(index: number): void {
    if (index > this.live.revision) this.live.advance(index, []);
  }

  snapshot(): Snapshot {
    const tables = this.tables.clone();
    const staging = this.staging?.clone();
    const { mark } = this;
    return { revision: this.live.revision, tables, chunks: () => stateChunks(mark, tables, staging) };
  }

  /** The state is replaced when `finish` is called. All blocking queries are woken. */
  restore(logIndex: number): RestoreBuilder {
    return new RestoreBuilder(
      () => this.tables,
      (tables, staging, mark) => {
        this.staging = staging;
        this.mark = mark;
        this.replace(tables, logIndex + mark.offset);
      },
    );
  }

  hash(table?: TableName): string {
    return hashNow(this.tables, table);
  }

  /** The same in steps over a consistent copy, for tables that are too large to hash at once. */
  hashing(table?: TableName): Generator<void, string> {
    return hashing(this.tables.clone(), table);
  }

  /** The unfinished restore and its progress, if any. */
  get restoring(): { readonly id: string; readonly chunks: number } | undefined {
    return this.staging && { id: this.staging.id, chunks: this.staging.next };
  }

  /** Whether the unfinished restore has a backup of this cluster. */
  get isRestoringOwnBackup(): boolean {
    return this.staging !== undefined && isOwnBackup(this.tables, this.staging.tables);
  }

  /** What an unfinished restore has in memory: the `origin` of its tables and of those that they will replace, and their estimated size. */
  get staged(): { readonly origin: object; readonly replaces: object; readonly bytes: number } | undefined {
    const { staging, tables } = this;
    return staging && { origin: staging.tables.origin, replaces: tables.origin, bytes: staging.addedBytes };
  }

  /** `stamp` begins with the stamp of the command. */
  private applyCommand(index: number, command: Uint8Array, stamp?: Uint8Array): Applied {
    const changedMs =
      this.storesTimes && this.mark.level >= CHANGE_TIMES_LEVEL && stamp ? stampTimeMs(stamp) : undefined;
    // The most frequent command; this decoder accepts only valid ones.
    const set = readKvSet(command);
    if (set) return this.applyAlone(index, setEntryAlone(this.tables, set, index, changedMs));
    let decoded = decodeCommand(command);
    if (decoded?.type === 'cluster-level') decoded = this.enforceLevel(decoded);
    if (decoded?.type === 'audit') return this.applyAudit(index, decoded);
    if (isRestoreCommand(decoded)) return this.applyRestore(index, decoded);
    this.protection.prepare(this.tables);
    const transaction = new Transaction(this.tables, index, this.mark.level, changedMs);
    const outcome = applyCommand(transaction, decoded);
    this.storesTimes = storesTimes(this.tables);
    this.protection.follow(transaction, stamp && stampTimeMs(stamp));
    this.live.advance(index, transaction.deltas);
    return { outcome, deltas: transaction.deltas };
  }

  /** Returns the command that stores the level in the tables, too. */
  private enforceLevel(command: ClusterLevelCommand): TableCommand {
    const { level } = command;
    refuseLaterLevel(level);
    this.mark = { ...this.mark, level: Math.max(level, this.mark.level) };
    return { type: 'setting', name: unscoped(LEVEL_SETTING), value: String(this.mark.level) };
  }

  /** Returns the revision of a step. A server below the enforced level would ignore the backup's index, so all do until then. */
  private revisionOfStep(revision: number, command: RestoreCommand): number {
    const { level, offset } = this.mark;
    const wanted = command.type === 'restore-begin' && level >= ENFORCED_LEVEL ? (command.index ?? 0) : 0;
    if (wanted <= revision || wanted > RESTORED_REVISION_MAX) return revision;
    this.lastSkip = { logIndex: revision - offset, offset };
    this.mark = { level, offset: offset + wanted - revision };
    return wanted;
  }

  private applyAlone(index: number, deltas: readonly Delta[]): Applied {
    this.live.advance(index, deltas);
    return { outcome: DONE, deltas };
  }

  private applyRestore(index: number, command: RestoreCommand): Applied {
    const problem = problemOf(command);
    if (problem !== undefined) {
      this.live.advance(index, []);
      return { outcome: { kind: 'error', message: `Malformed command: ${problem}` }, deltas: [] };
    }
    const revision = this.revisionOfStep(index, command);
    const { outcome, staging, replacement } = restoreStep(
      revision,
      command,
      this.staging,
      this.tables,
      this.mark.level,
    );
    this.staging = staging;
    if (replacement) this.replace(replacement, revision);
    else this.live.advance(revision, []);
    return { outcome, deltas: [], replaced: replacement !== undefined };
  }

  private applyAudit(index: number, audit: AuditCommand): Applied {
    this.live.advance(index, []);
    const problem = problemOf(audit);
    if (problem !== undefined)
      return { outcome: { kind: 'error', message: `Malformed command: ${problem}` }, deltas: [] };
    return { outcome: DONE, deltas: [], audit };
  }

  private replace(tables: Tables, revision: number): void {
    this.tables = tables;
    this.storesTimes = storesTimes(tables);
    this.protection.reset();
    this.live.replace(tables, revision);
  }
}
