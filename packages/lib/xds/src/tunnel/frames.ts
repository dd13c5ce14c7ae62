import type { Socket } from 'node:net';
import type { DefaultIntention } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';

/** `OPEN` carries {@link Caller} as JSON, `MESSAGE` the bytes of an xDS message, and `END` of a worker {@link Ending} as JSON. */
export const OPEN = 1;
export const MESSAGE = 2;
export const END = 3;
export type FrameType = typeof OPEN | typeof MESSAGE | typeof END;

export interface Caller {
  readonly token: string;
  readonly agentNode: StoredName;
  readonly agentDefault?: DefaultIntention | undefined;
}

export interface Ending {
  /** A gRPC status. */
  readonly code: number;
  readonly details: string;
}

/** A frame begins with the length of its payload (4 bytes), its stream (6 bytes) and its type (1 byte). */
const HEAD_BYTES = 11;
const EMPTY = Buffer.alloc(0);

/** Collects frames, so that those of one turn of the event loop share one write. */
export class FrameWriter {
  /** The number of bytes that have not been given to the socket yet. */
  bytes = 0;
  private parts: Uint8Array[] = [];

  constructor(private readonly flush: () => void) {}

  add(stream: number, type: FrameType, payload: Uint8Array = EMPTY): void {
    if (this.bytes === 0) setImmediate(this.flush);
    const head = Buffer.allocUnsafe(HEAD_BYTES);
    head.writeUInt32BE(payload.length, 0);
    head.writeUIntBE(stream, 4, 6);
    head[10] = type;
    this.parts.push(head, payload);
    this.bytes += HEAD_BYTES + payload.length;
  }

  take(): Buffer {
    const all = Buffer.concat(this.parts, this.bytes);
    this.parts = [];
    this.bytes = 0;
    return all;
  }
}

/** Reads one chunk in each turn of the event loop, so that an update of thousands of proxies does not delay heartbeats. */
export function readFrames(socket: Socket, receive: (stream: number, type: FrameType, payload: Buffer) => void): void {
  let chunks: Buffer[] = [];
  let length = 0;
  let needed = HEAD_BYTES;
  socket.on('data', (chunk: Buffer) => {
    chunks.push(chunk);
    length += chunk.length;
    if (length < needed) return;
    const bytes = chunks.length === 1 ? chunk : Buffer.concat(chunks, length);
    let at = 0;
    for (;;) {
      needed = HEAD_BYTES + (length - at < HEAD_BYTES ? 0 : bytes.readUInt32BE(at));
      if (length - at < needed) break;
      receive(bytes.readUIntBE(at + 4, 6), bytes[at + 10] as FrameType, bytes.subarray(at + HEAD_BYTES, at + needed));
      at += needed;
    }
    chunks = at === length ? [] : [bytes.subarray(at)];
    length -= at;
    socket.pause();
    setImmediate(() => socket.resume());
  });
}
