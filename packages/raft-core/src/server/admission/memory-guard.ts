import type { ServiceInstance } from '@tribune/model';
import { ProcessMemory, processSources, withinHeap, type MemoryLimits } from '@tribune/platform';
import { memoryOf, rowAfter, rowBefore, type Delta, type EntryRow, type View } from '@tribune/state-store';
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

/** Says whether every server has memory for more data. All servers have the same data, so the smallest one decides. */
export class MemoryGuard {
  private readonly memory: ProcessMemory;
  private readonly pending = new Map<Write, number>();
  private pendingBytes = 0;
  /** This much is held free for what the first read makes of the rows and then keeps: parsed entries, and the tags of each service. */
  private derivedBytes = 0;

  /** @param others the limits that the other servers announce */
  constructor(view: View, others: () => readonly MemoryLimits[], sources = processSources) {
    this.memory = new ProcessMemory(sources({ reservedBytes: () => this.derivedBytes, others }));
    for (const row of view.tables.entries.rows()) this.derivedBytes += parsedBytesOf(row);
    for (const row of view.tables.services.rows()) this.derivedBytes += tagBytesOf(row);
    view.follow((_revision, deltas) => this.follow(deltas), ['entries', 'services']);
  }

  get isFull(): boolean {
    return this.memory.isFull;
  }

  /** Counts a write until it leaves. Returns false if too many large ones are in progress. */
  enter(write: Write): boolean {
    // The value of a key is not on the heap, and the proposer limits the size of all commands.
    const { length } = write.bytes;
    if (length < DECODED_BYTES_MIN || write.kind === 'kv') {
      this.memory.noteGrowth(COPIES * Math.min(length, DECODED_BYTES_MIN));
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
  }

  private follow(deltas: readonly Delta[]): void {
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
