import type { Clock, Random } from '@tribune/platform';
import type { PeerReceiver, SnapshotHeader } from '@tribune/raft-core';
import type { RaftProto, Received } from '@tribune/protocol';
import { chunksFromWire, partsToWire } from '@tribune/raft-core/testing';

/** One run of a process as its peers see it. */
export interface Plug {
  receiver?: PeerReceiver;
  /** Called when the process has ended. */
  readonly streams: Set<(reason: Error) => void>;
}

type Part = Received<RaftProto['SnapshotPart']>;

export interface Wires {
  plugOf(id: string): Plug | undefined;
  isCut(from: string, to: string): boolean;
  delayMs(): number;
  readonly faults: { readonly loss: number; readonly duplicate: number };
}

const SECOND_COPY_MS_MAX = 200;

/**
 * Snapshot transfers in the parts that production sends, with its checks on the receiving side: chunks that arrived
 * before an interruption are requested and skipped. A stream can be interrupted at each part, or by a crash at either
 * end.
 */
export class SnapshotStreams {
  /** Called before a chunk is sent: returns how often it is sent. */
  beforeChunk: (header: SnapshotHeader, number: number) => number = () => 1;
  /** Streams that skipped chunks which had arrived before. */
  resumed = 0;

  constructor(
    private readonly wires: Wires,
    private readonly clock: Clock,
    private readonly random: Random,
  ) {}

  async send(header: SnapshotHeader, chunks: AsyncIterable<Uint8Array>, signal?: AbortSignal): Promise<void> {
    await this.pause();
    const arrived = this.reach(header).receiver?.snapshotProgress?.(header);
    await this.pause();
    const parts: Part[] = [];
    // The receiver accepts numbers, too, and gets them as they are.
    for await (const part of partsToWire(header, chunks, arrived)) parts.push(part as Part);
    if (parts[0]!.header!.skipped) this.resumed++;
    // A duplicate arrives at the same time or later; the sender gets only the first result.
    if (this.random.next() < this.wires.faults.duplicate) {
      const again = (): void => void this.deliver(header, parts).catch(() => undefined);
      this.clock.setTimer(this.random.next() * SECOND_COPY_MS_MAX, again);
    }
    await this.deliver(header, parts, signal);
  }

  private async deliver(
    header: SnapshotHeader,
    [first, ...rest]: readonly Part[],
    signal?: AbortSignal,
  ): Promise<void> {
    const plug = this.reach(header);
    const receiver = plug.receiver!;
    const skipped = skippedOf(receiver, header, first!.header!.skipped ?? 0);
    await new Promise<void>((resolve, reject) => {
      plug.streams.add(reject);
      signal?.addEventListener('abort', () => reject(new Error('timeout of the stream')));
      const parts = this.stream(header, rest);
      const arrived = receiver.snapshot({ ...header, skipped }, chunksFromWire(parts, skipped));
      arrived.then(resolve, reject).finally(() => plug.streams.delete(reject));
    });
  }

  private async *stream(header: SnapshotHeader, parts: readonly Part[]): AsyncGenerator<Part> {
    const { wires } = this;
    const { from, to } = header;
    const ends = [wires.plugOf(from), wires.plugOf(to)];
    for (const part of parts) {
      const copies = part.chunk ? this.beforeChunk(header, part.chunk.number) : 1;
      await this.pause();
      const areThere = wires.plugOf(from) === ends[0] && wires.plugOf(to) === ends[1];
      if (!areThere || wires.isCut(from, to) || this.random.next() < wires.faults.loss) {
        throw new Error('stream closed');
      }
      for (let i = 0; i < copies; i++) yield part;
    }
  }

  private reach({ from, to }: SnapshotHeader): Plug {
    const plug = this.wires.plugOf(to);
    if (!plug?.receiver || this.wires.isCut(from, to)) throw new Error('connection refused');
    return plug;
  }

  private pause(): Promise<void> {
    return new Promise((resolve) => this.clock.setTimer(this.wires.delayMs(), resolve));
  }
}

/** As in production: the state of the receiver may have changed since. */
function skippedOf(receiver: PeerReceiver, header: SnapshotHeader, chunks: number): SnapshotHeader['skipped'] {
  if (chunks === 0) return undefined;
  const progress = receiver.snapshotProgress?.(header);
  if (progress?.chunks !== chunks) throw new Error('the first part of this snapshot is no longer available');
  return progress;
}
