import { Duplex } from 'node:stream';
import { declareSize, systemClock, type Timer } from '@tribune/platform';
import { FLAG, ProtocolError, TYPE, WINDOW_BYTES, type FrameHeader } from './yamux-frame';

/** One frame carries at most this much, so that other streams get their turn. */
const PIECE_BYTES = declareSize({ name: 'consul-rpc.frameBytes', default: 64 << 10, min: 128 });

/** A client that does not take its answer is cut off after this time. Milliseconds. */
const STALLED_MS = 60_000;

export type SendFrame = (header: FrameHeader, body?: Buffer, sent?: () => void) => void;

/** One stream of a {@link YamuxSession}. The other side is called the client, as at a server. */
export class YamuxStream extends Duplex {
  /** What the client may still send, and what was read since it was told so. */
  private credit = WINDOW_BYTES;
  private taken = 0;
  /** What may still be sent to the client. */
  private window = WINDOW_BYTES;
  private pending: { readonly bytes: Buffer; readonly done: () => void } | undefined;
  private isSending = false;
  private stalled: Timer | undefined;
  private hasSentEnd = false;
  private hasReceivedEnd = false;

  constructor(
    readonly id: number,
    private readonly send: SendFrame,
  ) {
    super({ allowHalfOpen: true });
    // The connection can be lost at any time, and an error that nobody hears ends the process.
    this.on('error', () => undefined);
  }

  /** The client announces data. */
  expect(bytes: number): void {
    if (bytes > this.credit) throw new ProtocolError('yamux: more data than the window allows');
    this.credit -= bytes;
  }

  receive(piece: Buffer): void {
    this.taken += piece.length;
    if (this.push(piece)) this.restoreCredit();
  }

  /** The client sends nothing more. */
  receiveEnd(): void {
    if (this.hasReceivedEnd) return;
    this.hasReceivedEnd = true;
    this.push(null);
  }

  /** The client has cut the stream off, or its connection is lost. */
  receiveReset(): void {
    this.hasSentEnd = true;
    this.hasReceivedEnd = true;
    this.destroy();
  }

  /** The client allows more data. */
  widen(bytes: number): void {
    this.window += bytes;
    this.flush();
  }

  override _read(): void {
    this.restoreCredit();
  }

  override _write(bytes: Buffer, _encoding: BufferEncoding, done: () => void): void {
    this.pending = { bytes, done };
    this.flush();
  }

  override _final(done: () => void): void {
    this.hasSentEnd = true;
    this.send({ type: TYPE.window, flags: FLAG.fin, stream: this.id, length: 0 });
    done();
  }

  override _destroy(error: Error | null, destroyed: (error: Error | null) => void): void {
    this.stalled?.cancel();
    if (!this.hasSentEnd || !this.hasReceivedEnd)
      this.send({ type: TYPE.window, flags: FLAG.rst, stream: this.id, length: 0 });
    destroyed(error);
  }

  private restoreCredit(): void {
    if (this.taken < WINDOW_BYTES / 2) return;
    this.send({ type: TYPE.window, flags: 0, stream: this.id, length: this.taken });
    this.credit += this.taken;
    this.taken = 0;
  }

  /** Sends the next piece of what is to be written, as far as the window allows. */
  private flush(): void {
    if (!this.pending || this.isSending || this.destroyed) return;
    this.stalled?.cancel();
    const { bytes, done } = this.pending;
    if (bytes.length > 0 && this.window === 0) {
      this.stalled = systemClock.setTimer(STALLED_MS, () => this.destroy());
      return;
    }
    const piece = bytes.subarray(0, Math.min(this.window, PIECE_BYTES.limit(bytes.length)));
    this.window -= piece.length;
    this.isSending = true;
    this.send({ type: TYPE.data, flags: 0, stream: this.id, length: piece.length }, piece, () => {
      this.isSending = false;
      const rest = bytes.subarray(piece.length);
      this.pending = rest.length > 0 ? { bytes: rest, done } : undefined;
      if (this.pending) this.flush();
      else done();
    });
  }
}
