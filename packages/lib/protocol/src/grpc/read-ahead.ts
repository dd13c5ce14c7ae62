import type { Readable, Writable } from 'node:stream';
import { declareSize } from '@tribune/platform';
import type { Count } from './slow-readers';

/** A call that holds this much takes no further message until its reader has all of them. */
const BYTES_MAX = declareSize({ name: 'protocol.readAheadBytes', default: 16 << 10, min: 64 });

type Side = '_readableState' | '_writableState';

/** Node has no way to change the limit of a stream that exists already, and grpc-js none to choose it. */
export function limitBuffer(stream: object, side: Side, highWaterMark: number): void {
  const state = (stream as Partial<Record<Side, { highWaterMark: number }>>)[side];
  if (state) state.highWaterMark = highWaterMark;
}

/** Makes a call report that it is full as soon as a message waits behind another. It would take 16 of any size. */
export const queueLittle = (call: Writable): void => limitBuffer(call, '_writableState', 2);

const ofCalls = new WeakMap<Readable, ReadAhead>();

/** A watch of which there can be thousands lets its sender wait as soon as the call is full, instead of 64 KiB later. */
export function receiveLittle(call: Readable): void {
  call.once('metadata', () => ofCalls.get(call)?.leaveToSender());
}

/** Counts what a call has received, and its reader has not taken yet. */
export const countReadAhead = (call: Readable, count: Count): void => ofCalls.get(call)?.count(count);

/** Bounds by their size the messages that a call receives before its reader asks. The call itself would take 16 of any size. */
export class ReadAhead {
  private readonly messagesMax: number;
  /** The unread messages have these sizes. Those that the reader has taken are removed with the next one. */
  private readonly sizes: number[] = [];
  private bytes = 0;

  /** @param partialBytes returns the size of a message that is not complete yet */
  constructor(
    private readonly call: Readable,
    private readonly stream: Readable,
    private readonly partialBytes: () => number = () => 0,
  ) {
    this.messagesMax = call.readableHighWaterMark;
    ofCalls.set(call, this);
  }

  /** This is for a call whose messages grpc-js reads, so that their sizes are not known. */
  takeSingly(): void {
    limitBuffer(this.call, '_readableState', 1);
  }

  leaveToSender(): void {
    limitBuffer(this.stream, '_readableState', 1);
  }

  /** Returns false if the call is full, as its own `push` does. */
  push(message: unknown, bytes: number): boolean {
    const { call } = this;
    while (this.sizes.length > call.readableLength) this.bytes -= this.sizes.shift()!;
    this.sizes.push(bytes);
    this.bytes += bytes;
    limitBuffer(call, '_readableState', BYTES_MAX.isExceededBy(this.bytes) ? 1 : this.messagesMax);
    return call.push(message);
  }

  count(count: Count): void {
    count(this.bytes + this.stream.readableLength + this.partialBytes());
  }
}
