/** Messages on a stream of gRPC: a byte that says whether it is compressed, four with its length, then the message. */
import type { Writable } from 'node:stream';
import { status } from '@grpc/grpc-js';
import { declareSize, noteBuffer } from '@tribune/platform';
import { RpcError } from './rpc-error';

const HEAD_BYTES = 5;
/** A longer message is not copied behind its head. */
const COPIED_BYTES_MAX = declareSize({ name: 'protocol.copiedMessageBytes', default: 16_384, min: 64 });

export function framed(message: Uint8Array): Buffer {
  const frame = withHead(message.length, message.length);
  frame.set(message, HEAD_BYTES);
  return frame;
}

/** Returns false if the stream is full, as `write` does. */
export function writeFramed(stream: Writable, message: Uint8Array): boolean {
  if (!COPIED_BYTES_MAX.isExceededBy(message.length)) return stream.write(framed(message));
  stream.cork();
  stream.write(withHead(message.length, 0));
  const hasRoom = stream.write(message);
  stream.uncork();
  return hasRoom;
}

function withHead(messageBytes: number, roomBytes: number): Buffer {
  const frame = Buffer.allocUnsafe(HEAD_BYTES + roomBytes);
  frame[0] = 0;
  frame.writeUInt32BE(messageBytes, 1);
  return frame;
}

/** Finds the messages in the chunks of a stream without compression. Only one that spans several chunks is copied. */
export class MessageFrames {
  private held: Buffer[] = [];
  private missingBytes = 0;

  constructor(
    private readonly messageBytesMax: number,
    private readonly take: (message: Buffer) => void,
  ) {}

  /** The beginning of a message that is not complete yet has this size. */
  get heldBytes(): number {
    return this.held.reduce((sum, { length }) => sum + length, 0);
  }

  /** Throws an {@link RpcError} for a message that is too long, or compressed. */
  add(chunk: Buffer): void {
    if (this.held.length === 0) return this.split(chunk);
    this.held.push(chunk);
    this.missingBytes -= chunk.length;
    if (this.missingBytes <= 0) this.split(Buffer.concat(this.held.splice(0)));
  }

  private split(bytes: Buffer): void {
    for (let at = 0; at < bytes.length;) {
      const end = at + HEAD_BYTES + (at + HEAD_BYTES <= bytes.length ? this.lengthAt(bytes, at) : 0);
      if (end > bytes.length) {
        this.held = [bytes.subarray(at)];
        this.missingBytes = end - bytes.length;
        return;
      }
      noteBuffer(end - at);
      this.take(bytes.subarray(at + HEAD_BYTES, end));
      at = end;
    }
  }

  private lengthAt(bytes: Buffer, at: number): number {
    if (bytes[at] !== 0) throw new RpcError(status.INTERNAL, 'a message is compressed, but the call names no encoding');
    const length = bytes.readUInt32BE(at + 1);
    if (length <= this.messageBytesMax) return length;
    const reason = `Received message larger than max (${length} vs ${this.messageBytesMax})`;
    throw new RpcError(status.RESOURCE_EXHAUSTED, reason);
  }
}
