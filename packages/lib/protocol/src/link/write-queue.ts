import type { Origin } from '../api/origin';
import type { ProposeResult } from '../api/state';
import { Batcher, type Link } from './batcher';
import { sizeOf, WRITES, type Proposal } from './methods';
import { SenderWindows, type Write } from './sender-windows';

const WRITES_MAX = 16_384;
const BYTES_MAX = 64 << 20;

/** Limits the writes of a link, in total and for each sender. */
export class WriteQueue {
  /** This many writes wait or are in flight. */
  depth = 0;
  private bytes = 0;
  private readonly windows: SenderWindows;
  private readonly batcher: Batcher<Proposal, ProposeResult>;
  private isClosed = false;

  constructor(private readonly link: Link) {
    // Only a client agent's link has a route. A server's carries many tokens all the time.
    this.windows = new SenderWindows(link.route !== undefined);
    this.batcher = new Batcher(WRITES, link);
  }

  propose(command: Uint8Array, token: string, origin: Origin): Promise<ProposeResult> {
    return new Promise((resolve) => {
      const write: Write = { command, token, origin, resolve, sinceMs: this.link.clock.monotonicMs() };
      if (this.isClosed) return resolve({ kind: 'refused', reason: 'closed', retryable: false });
      if (this.depth >= WRITES_MAX || this.bytes + sizeOf(write) > BYTES_MAX)
        return resolve({ kind: 'refused', reason: 'too many writes wait for the leader', retryable: true });
      this.depth++;
      this.bytes += sizeOf(write);
      if (this.windows.enter(write)) this.send(write);
    });
  }

  close(): void {
    this.isClosed = true;
    for (const { resolve } of this.windows.takeHeld()) resolve(WRITES.unreachable);
    this.batcher.close();
  }

  private send(write: Write): void {
    const settle: Write['resolve'] = (result) => {
      this.depth--;
      this.bytes -= sizeOf(write);
      for (const next of this.windows.leave(write)) this.send(next);
      write.resolve(result);
    };
    this.batcher.add(write, settle, write.sinceMs);
  }
}
