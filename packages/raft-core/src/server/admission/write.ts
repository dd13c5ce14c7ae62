import { serverSecret } from '@tribune/acl';
import type { Ticket } from '@tribune/client-limits';
import { isRecordKey } from '@tribune/model';
import type { ProposeResult } from '@tribune/protocol';
import {
  commandKind,
  decodeCommand,
  encodeCommand,
  isReadOnlyTxn,
  withShortOutputs,
  type BatchCommand,
  type Command,
  type EntryCommand,
  type KvOperation,
  type ReadTables,
} from '@tribune/state-store';
import type { Proponent } from '../stamps';

/** Where a write comes from: a duty of this leader, this process, another process, or a server that forwards it to its leader. */
export type Source = 'leader' | 'process' | 'client' | 'server';

const NO_ENTRIES: readonly EntryCommand[] = [];

/** A command on its way to the log. It is decoded when a check needs that, and at most once. */
export class Write {
  /** False once the write has been counted and its sender checked. Only the later checks run again. */
  isNew = true;
  /** True from the moment when the write has passed all checks until it has its result. */
  isInLog = false;
  /** A write waits only once for its client's share, and once for room in the log. It keeps its ticket until it has its result. */
  hasShare = false;
  hasRoom = false;
  ticket: Ticket | undefined;
  private known: Command | undefined;
  private head: ReturnType<typeof commandKind> | undefined;

  constructor(
    /** The encoded command. */
    public bytes: Uint8Array,
    readonly by: Proponent,
    readonly source: Source,
    /** The other process could be a server, by its certificate. */
    readonly mayBeComponent = false,
  ) {}

  get command(): Command {
    return (this.known ??= decodeCommand(this.bytes));
  }

  /** The kind then comes from the command, too, because another process could make the first bytes say something else. */
  set command(command: Command) {
    const deletes = command.type === 'entry-delete';
    this.known = command;
    this.head = { kind: deletes || command.type === 'entry-set' ? command.kind : command.type, deletes };
  }

  /** Cuts the long outputs of checks whose status changes, so that no limit refuses the change. Returns false if there are none. */
  shortenOutputs(tables: ReadTables): boolean {
    const command = withShortOutputs(tables, this.command);
    if (command) [this.known, this.bytes] = [command, encodeCommand(command)];
    return command !== undefined;
  }

  /** The type of the command, or the kind of the entry that it writes or deletes. */
  get kind(): string {
    return (this.head ??= commandKind(this.bytes)).kind;
  }

  /** The entries that a batch writes or deletes. Other commands have none, and are not decoded for this. */
  get batchEntries(): readonly EntryCommand[] {
    return this.kind === 'batch' ? (this.command as BatchCommand).entries : NO_ENTRIES;
  }

  get deletesEntry(): boolean {
    return (this.head ??= commandKind(this.bytes)).deletes;
  }
}

export const writesKeys = ({ kind }: Write): boolean => kind === 'kv' || kind === 'txn' || kind === 'batch';

export function keyWritesOf(command: Command): readonly KvOperation[] {
  if (command.type === 'kv') return [command.operation];
  const operations = command.type === 'txn' || command.type === 'batch' ? command.operations : [];
  return operations.flatMap((one) =>
    one.kind === 'kv' && !isReadOnlyTxn([one]) ? [one.operation as KvOperation] : [],
  );
}

/** Returns the writes of directories' records in a batch. */
export const recordWritesOf = ({ operations }: BatchCommand): readonly Extract<KvOperation, { verb: 'cas' }>[] =>
  operations.flatMap(({ operation }) => (operation.verb === 'cas' && isRecordKey(operation.key) ? [operation] : []));

/** Whether the servers make a write that no client has asked for, such as a copy from another datacenter. */
export function isOfServer({ source, by: { token, origin } }: Write, hasAcls: boolean, tables: ReadTables): boolean {
  if (source === 'leader') return true;
  return origin.address === '' && (!hasAcls || token === serverSecret(tables));
}

/** The result of a write. With `forward` it is not in the log, and may be sent to the leader. */
export type Verdict = ProposeResult | 'forward';

/**
 * What a check says. Undefined lets the write pass. A promise makes it wait; if that ends without a verdict, all checks run again,
 * because the tables may have changed meanwhile.
 */
export type Finding = Verdict | Promise<Verdict | void> | undefined;

export const refused = (reason: string, retryable: boolean): ProposeResult => ({ kind: 'refused', reason, retryable });

export const invalid = (reason: string): ProposeResult => ({
  kind: 'refused',
  reason,
  retryable: false,
  invalid: true,
});
