import type { ServiceInstance } from '@tribune/model';
import { ProcessMemory, processSources, withinHeap, type MemoryAmount, type MemoryLimits } from '@tribune/platform';
import { memoryOf, rowAfter, rowBefore, type Delta, type EntryRow, type StateMachine } from '@tribune/state-store';
import { RestoreMemory } from './restore-memory';
import type { Write } from './write';

/** Writes in progress may take this much of the heap together. A single one is always possible. */
const PENDING_BYTES_MAX = withinHeap(Infinity, 1 / 8);
/** Shorter commands are estimated without being decoded. */
const DECODED_BYTES_MIN = 2_048;
/** A command is in memory as it was admitted, as it was applied, and as text. */
const COPIES = 3;
/** Parsing makes about this much of each member of an object or a list. */
const PARSED_MEMBER_BYTES = 40;
/** The list of services needs this much for each tag while it removes duplicates. */
const TAG_BYTES = 80;
/** A restore may fill the memory to this multiple of what counts as full, which leaves room for all that an overfull server had. */
const RESTORE_MAX = 1.2;
/** Other writes may go a little further meanwhile, so that the restore is refused first. */
const BESIDE_RESTORE_MAX = 1.25;

/** Says whether every server has memory for more data. All servers have the same data, so the smallest one decides. */
export class MemoryGuard {
  private readonly memory: ProcessMemory;
  private readonly restore: RestoreMemory;
  private wasFull = false;
  private readonly pending = new Map<Write, number>();
  private pendingBytes = 0;
  /** This much is held free for what the first read makes of the rows and then keeps: parsed entries, and the tags of each service. */
  private derivedBytes = 0;

  /** @param others the limits that the other servers announce */
  constructor(
    machine: Pick<StateMachine, 'view' | 'staged'>,
    others: () => readonly MemoryLimits[],
    sources = processSources,
  ) {
    const { view } = machine;
    const measured = sources({ reservedBytes: () => this.derivedBytes, others });
    this.memory = new ProcessMemory(measured);
    this.restore = new RestoreMemory(machine, measured, () => this.memory.noteRelease());
    for (const row of view.tables.entries.rows()) this.derivedBytes += parsedBytesOf(row);
    for (const row of view.tables.services.rows()) this.derivedBytes += tagBytesOf(row);
    view.follow((_revision, deltas, isReplaced = false) => this.follow(deltas, isReplaced), ['entries', 'services']);
  }

  /** The memory that a restore takes for a while refuses no other write: the verdict from before it holds. */
  get isFull(): boolean {
    const { restore, wasFull } = this;
    if (wasFull && restore.isBuilding) return true;
    return (this.wasFull =
      restore.hasSecondState && !wasFull ? restore.exceeds(BESIDE_RESTORE_MAX) : this.memory.isFull);
  }

  /** A write has found the memory full, and it still is. Otherwise nothing is measured, which could cost a garbage collection. */
  get staysFull(): boolean {
    return this.wasFull && this.isFull;
  }

  get isFullForRestore(): boolean {
    return this.restore.exceeds(RESTORE_MAX);
  }

  hasRoomForBackup(needs: MemoryAmount): boolean {
    return !this.restore.wouldExceed(RESTORE_MAX, needs);
  }

  /** Counts a write until it leaves. Returns false if too many large ones are in progress. */
  enter(write: Write): boolean {
    // A restore sends one chunk at a time, which counts when it is applied.
    if (write.kind === 'restore-chunk') return true;
    // The value of a key is not on the heap, and the proposer limits the size of all commands.
    const { length } = write.bytes;
    if (length < DECODED_BYTES_MIN || write.kind === 'kv') {
      this.memory.noteGrowth(COPIES * Math.min(length, DECODED_BYTES_MIN));
      this.restore.noteGrowth(COPIES * Math.max(length, DECODED_BYTES_MIN));
      return true;
    }
    if (this.pending.has(write)) return true;
    const bytes = COPIES * memoryOf(write.command);
    if (this.pending.size > 0 && this.pendingBytes + bytes > PENDING_BYTES_MAX) return false;
    this.pending.set(write, bytes);
    this.pendingBytes += bytes;
    return true;
  }

  leave(write: Write): void {
    const bytes = this.pending.size > 0 ? this.pending.get(write) : undefined;
    if (bytes === undefined) return;
    this.pending.delete(write);
    this.pendingBytes -= bytes;
    this.memory.noteGrowth(bytes);
    this.restore.noteGrowth(bytes);
  }

  private follow(deltas: readonly Delta[], isReplaced: boolean): void {
    this.restore.update(isReplaced);
    for (const delta of deltas) {
      if (delta.table === 'entries')
        this.derivedBytes += parsedBytesOf(rowAfter(delta)) - parsedBytesOf(rowBefore(delta));
      if (delta.table === 'services') this.derivedBytes += tagBytesOf(rowAfter(delta)) - tagBytesOf(rowBefore(delta));
    }
  }
}

const tagBytesOf = (row: ServiceInstance | undefined): number => (row?.tags?.length ?? 0) * TAG_BYTES;

function parsedBytesOf(row: EntryRow | undefined): number {
  if (!row) return 0;
  let members = 0;
  for (let at = row.value.indexOf(','); at >= 0; at = row.value.indexOf(',', at + 1)) members++;
  const isAscii = Buffer.byteLength(row.value) === row.value.length;
  return (isAscii ? 1 : 2) * row.value.length + members * PARSED_MEMBER_BYTES;
}
