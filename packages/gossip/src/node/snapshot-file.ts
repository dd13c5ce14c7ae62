import { declareSize, type Clock, type Logger, type StateFiles, type Timer } from '@tribune/platform';
import type { SerfClocks } from '../serf/serf';
import { emptySnapshot, replaySnapshot, snapshotText, type Snapshot } from './snapshot-replay';

const FLUSH_MS = 500;
/** Compact when the file is larger than this and than twice the size of its current content. */
const COMPACT_BYTES = declareSize({ name: 'gossip.compactedFileBytes', default: 128 * 1024, min: 256 });
const BYTES_PER_MEMBER = 128;

/**
 * Stores live members and Lamport clocks in serf's file format, so that a restarted agent rejoins the pool by itself and
 * does not deliver old events again. Appends in batches; a crash loses half a second at most.
 */
export class SnapshotFile {
  private readonly alive = new Map<string, string>();
  private written: SerfClocks = { clock: 0, eventClock: 0, queryClock: 0 };
  private pending = '';
  private bytes = 0;
  private isOpen = false;
  private timer: Timer | undefined;
  private work: Promise<void> = Promise.resolve();
  private hasLeft = false;

  constructor(
    private readonly path: string,
    private readonly collaborators: { clock: Clock; logger: Logger; files: StateFiles; clocks: () => SerfClocks },
  ) {}

  /** The snapshot of the previous run. */
  async read(rejoinAfterLeave: boolean): Promise<Snapshot> {
    const text = await this.text().catch(() => '');
    const snapshot = text === '' ? emptySnapshot : replaySnapshot(text, rejoinAfterLeave);
    for (const [name, address] of snapshot.alive) this.alive.set(name, address);
    this.written = snapshot;
    return snapshot;
  }

  /** This replaces the file, so call it only once the pool's port is bound: until then, the file may be that of a running agent. */
  async open(): Promise<void> {
    const opened = this.compact();
    this.work = opened.catch(() => undefined);
    await opened;
    this.isOpen = true;
    this.changed();
  }

  memberAlive(name: string, address: string): void {
    if (this.hasLeft || this.alive.get(name) === address) return;
    this.alive.set(name, address);
    this.pending += `alive: ${name} ${address}\n`;
  }

  memberGone(name: string): void {
    if (this.hasLeft || !this.alive.delete(name)) return;
    this.pending += `not-alive: ${name}\n`;
  }

  /** The next start does not rejoin automatically. */
  leave(): void {
    if (this.hasLeft) return;
    this.hasLeft = true;
    this.pending += 'leave\n';
  }

  /** Something may have changed. It is written with what follows in the next moment. */
  changed(): void {
    if (this.timer || !this.isOpen) return;
    this.noteClocks();
    if (this.pending === '') return;
    this.timer = this.collaborators.clock.setTimer(FLUSH_MS, () => {
      this.timer = undefined;
      void this.flush();
    });
  }

  async close(): Promise<void> {
    this.timer?.cancel();
    await this.flush();
    this.isOpen = false;
  }

  private async text(): Promise<string> {
    return this.collaborators.files.read(this.path) ?? '';
  }

  private flush(): Promise<void> {
    this.work = this.work.then(() => this.write()).catch((error: unknown) => this.failed(error));
    return this.work;
  }

  private async write(): Promise<void> {
    if (!this.isOpen) return;
    this.noteClocks();
    if (this.pending === '') return;
    const text = this.pending;
    this.pending = '';
    await this.collaborators.files.append(this.path, text);
    this.bytes += Buffer.byteLength(text);
    if (COMPACT_BYTES.isExceededBy(this.bytes) && this.bytes > 2 * BYTES_PER_MEMBER * this.alive.size && !this.hasLeft)
      await this.compact();
  }

  // The clock is one ahead of the last time that was seen.
  private noteClocks(): void {
    if (this.hasLeft) return;
    const now = this.collaborators.clocks();
    if (now.clock - 1 > this.written.clock) this.pending += `clock: ${now.clock - 1}\n`;
    if (now.eventClock - 1 > this.written.eventClock) this.pending += `event-clock: ${now.eventClock - 1}\n`;
    if (now.queryClock - 1 > this.written.queryClock) this.pending += `query-clock: ${now.queryClock - 1}\n`;
    this.written = {
      clock: Math.max(this.written.clock, now.clock - 1),
      eventClock: Math.max(this.written.eventClock, now.eventClock - 1),
      queryClock: Math.max(this.written.queryClock, now.queryClock - 1),
    };
  }

  private async compact(): Promise<void> {
    const text = snapshotText({ alive: this.alive, ...this.written });
    await this.collaborators.files.write(this.path, text, { durable: true, mode: 0o644 });
    this.bytes = Buffer.byteLength(text);
  }

  private failed(error: unknown): void {
    this.collaborators.logger.error('cannot write the snapshot', { path: this.path, error });
  }
}
