import type { KvEntry } from '@tribune/model';
import type { Journal } from '@tribune/journal';
import type { StateMachine } from '@tribune/raft-core';
import { decodeCommand, encodeCommand, kvGet, StateMachine as Store, type View } from '@tribune/state-store';
import { inDefaultTenant } from '@tribune/tenancy';
import type { WorldBug } from '../faults/planted-bugs';

/** Snapshots are sent in chunks of this size, so that even a small state has several. */
const PIECE_BYTES = 256;

/** The production state machine with checks. */
export class StoreMachine implements StateMachine {
  private readonly store = new Store();

  constructor(
    private readonly onApply: (index: number, command: Uint8Array) => void,
    private readonly bug: WorldBug | undefined,
    readonly journal: Journal,
  ) {}

  get appliedIndex(): number {
    return this.store.revision;
  }

  apply(index: number, command: Uint8Array): unknown {
    this.onApply(index, command);
    const { outcome, deltas, stamp } = this.store.apply(index, this.withBug(command));
    this.journal.add({ revision: index, deltas, stamp, appliedMs: timeAt(index), bytes: command.length });
    return outcome;
  }

  private withBug(command: Uint8Array): Uint8Array {
    if (this.bug === 'ignoresIndex') return withoutIndex(command);
    return this.bug === 'skipsLockDelay' ? withoutLockDelay(command) : command;
  }

  appliedBatch(index: number): void {
    this.store.skipTo(index);
    this.journal.reached(index);
  }

  snapshot(): { index: number; chunks: AsyncIterable<Uint8Array> } {
    const { revision, chunks } = this.store.snapshot();
    return { index: revision, chunks: followedBy(piecesOf(chunks()), this.journal.synced()) };
  }

  /** No session exists that could hold a lock, and no lock delay. */
  get isFreeOfLocks(): boolean {
    const { sessions, lockDelays } = this.store.view.tables;
    return [...sessions.rows(), ...lockDelays.rows()].length === 0;
  }

  get view(): View {
    return this.store.view;
  }

  async restore(chunks: AsyncIterable<Uint8Array>, index: number): Promise<void> {
    const pieces: Uint8Array[] = [];
    for await (const piece of chunks) pieces.push(piece);
    this.journal.skipTo(index);
    if (this.bug === 'skipsRestore') return this.store.skipTo(index);
    const builder = this.store.restore(index);
    for (const chunk of wholeChunks(Buffer.concat(pieces))) builder.push(chunk);
    builder.finish();
  }

  row(key: string): KvEntry | undefined {
    return kvGet(this.store.view.tables, inDefaultTenant(key)).value;
  }

  hash(): string {
    return this.store.hash();
  }
}

/** The time that a leader has given an entry, the same on every server. Leaders' clocks differ. */
const timeAt = (index: number): number => 1_577_836_800_000 + index * 10 + ((index * 7919) % 100);

/** A snapshot is complete only when the journal is durable up to there. */
async function* followedBy(chunks: Iterable<Uint8Array>, work: Promise<void>): AsyncGenerator<Uint8Array> {
  yield* chunks;
  await work;
}

function* piecesOf(chunks: Iterable<Uint8Array>): Iterable<Uint8Array> {
  for (const chunk of chunks) {
    const framed = Buffer.alloc(4 + chunk.byteLength);
    framed.writeUInt32BE(chunk.byteLength);
    framed.set(chunk, 4);
    for (let at = 0; at < framed.length; at += PIECE_BYTES) yield framed.subarray(at, at + PIECE_BYTES);
  }
}

/** A snapshot with a missing or repeated chunk must never be restored. */
function* wholeChunks(bytes: Buffer): Iterable<Uint8Array> {
  for (let at = 0; at < bytes.length;) {
    const end = at + 4 + bytes.readUInt32BE(at);
    if (end > bytes.length) throw new Error('an incomplete snapshot was restored');
    yield bytes.subarray(at + 4, end);
    at = end;
  }
}

/** The bug: check-and-set ignores the index. */
function withoutIndex(bytes: Uint8Array): Uint8Array {
  const command = decodeCommand(bytes);
  if (command.type !== 'kv' || command.operation.verb !== 'cas') return bytes;
  const { key, value, flags } = command.operation;
  return encodeCommand({ type: 'kv', operation: { verb: 'set', key, value, flags } });
}

/** The bug: a lock can be acquired again without a lock delay. */
function withoutLockDelay(bytes: Uint8Array): Uint8Array {
  const command = decodeCommand(bytes);
  if (command.type !== 'session-create') return bytes;
  return encodeCommand({ ...command, session: { ...command.session, lockDelayNs: 0 } });
}
