/**
 * `consul-dataplane` without TLS sends requests whose `:authority` is empty, as its connections have no address in the form that
 * Go's gRPC expects. Node refuses such requests as malformed. This names an authority in them before Node reads them.
 *
 * An empty authority is one byte of a header block: entry 1 of the static table (RFC 7541, appendix A). The byte is replaced by a
 * literal that is not added to the dynamic table, so all that follows keeps its meaning.
 */
import type { Server } from '@grpc/grpc-js';
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { followSessions } from './http2-sessions';

const PREFACE_BYTES = 24;
/** Length (3 bytes), type, flags, stream (4 bytes): RFC 9113, 4.1. */
const FRAME_HEAD_BYTES = 9;
/** No client may send longer frames, as we do not allow it. */
const FRAME_BYTES_MAX = FRAME_HEAD_BYTES + 16_384;
const HEADERS = 1;
const PADDED = 0x08;
const PRIORITY = 0x20;

const EMPTY_AUTHORITY = 0x81;
const NAME = Buffer.from('localhost');
/** Literal without indexing, with the name of entry 1. */
const AUTHORITY = Buffer.concat([Buffer.from([0x01, NAME.length]), NAME]);

/**
 * Clients in Go begin with an empty SETTINGS frame, which can arrive after the preface. For others the detour is not needed, and
 * it costs time. Neither is it for a client whose first request has an authority.
 */
export function mayLackAuthority(first: Buffer): boolean {
  if (first.length >= PREFACE_BYTES + FRAME_HEAD_BYTES && first.readUIntBE(PREFACE_BYTES, 3) > 0) return false;
  for (let at = PREFACE_BYTES; at + FRAME_HEAD_BYTES <= first.length;) {
    const end = at + FRAME_HEAD_BYTES + first.readUIntBE(at, 3);
    if (first[at + 3] === HEADERS) return end > first.length || emptyAuthorityIn(first.subarray(at, end)) !== undefined;
    at = end;
  }
  return true;
}

/** What a client sends, frame by frame, with an authority in each request. */
export class RequestFrames {
  /** Bytes that pass as they are. */
  private passing = PREFACE_BYTES;
  /** Of a frame whose rest has not arrived: at most {@link FRAME_BYTES_MAX}. */
  private rest: Buffer = Buffer.alloc(0);

  next(received: Buffer): readonly Buffer[] {
    let bytes = this.rest.length > 0 ? Buffer.concat([this.rest, received]) : received;
    const passed: Buffer[] = [];
    for (let part = this.take(bytes); part; part = this.take(bytes)) {
      bytes = bytes.subarray(part.length);
      passed.push(this.passing > 0 ? part : withAuthority(part));
      this.passing = Math.max(0, this.passing - part.length);
    }
    this.rest = bytes;
    return passed;
  }

  /** The next bytes that can be passed on, if any. */
  private take(bytes: Buffer): Buffer | undefined {
    if (this.passing === 0 && bytes.length >= FRAME_HEAD_BYTES) {
      const length = FRAME_HEAD_BYTES + bytes.readUIntBE(0, 3);
      if (bytes[3] === HEADERS && length <= FRAME_BYTES_MAX)
        return bytes.length >= length ? bytes.subarray(0, length) : undefined;
      this.passing = length;
    }
    return this.passing > 0 && bytes.length > 0 ? bytes.subarray(0, this.passing) : undefined;
  }
}

/** A HEADERS frame with an authority that is not empty. */
function withAuthority(frame: Buffer): Buffer {
  const at = emptyAuthorityIn(frame);
  if (at === undefined) return frame;
  const repaired = Buffer.concat([frame.subarray(0, at), AUTHORITY, frame.subarray(at + 1)]);
  repaired.writeUIntBE(repaired.length - FRAME_HEAD_BYTES, 0, 3);
  return repaired;
}

/** Its place, found by reading the fields of the block in turn (RFC 7541, 6). */
function emptyAuthorityIn(frame: Buffer): number | undefined {
  const flags = frame[4]!;
  const padding = flags & PADDED ? frame[FRAME_HEAD_BYTES]! : 0;
  let at = FRAME_HEAD_BYTES + (flags & PADDED ? 1 : 0) + (flags & PRIORITY ? 5 : 0);
  while (at < frame.length - padding) {
    const byte = frame[at]!;
    if (byte === EMPTY_AUTHORITY) return at;
    at = afterField(frame, at, byte);
  }
  return undefined;
}

function afterField(frame: Buffer, at: number, byte: number): number {
  // A field of a table, and a new size of the dynamic one.
  if (byte >= 0x80) return integer(frame, at, 7).end;
  if (byte >= 0x20 && byte < 0x40) return integer(frame, at, 5).end;
  // A literal: its name is in a table, or before its value.
  const name = integer(frame, at, byte >= 0x40 ? 6 : 4);
  return afterText(frame, name.value === 0 ? afterText(frame, name.end) : name.end);
}

function afterText(frame: Buffer, at: number): number {
  const { value, end } = integer(frame, at, 7);
  return end + value;
}

/** RFC 7541, 5.1. Beyond the end of the frame everything is 0. */
function integer(frame: Buffer, at: number, prefixBits: number): { readonly value: number; readonly end: number } {
  const max = 2 ** prefixBits - 1;
  let value = (frame[at] ?? 0) & max;
  let end = at + 1;
  if (value < max) return { value, end };
  for (let factor = 1; ; factor *= 128) {
    const byte = frame[end++] ?? 0;
    value += (byte & 127) * factor;
    if (byte < 128) return { value, end };
  }
}

/** The connection, with {@link RequestFrames} between the client and who reads. */
export class AuthorityConnection extends Duplex {
  readonly client: { readonly address?: string; readonly port?: number };
  private readonly frames = new RequestFrames();

  constructor(private readonly socket: Socket) {
    super();
    this.client = { address: socket.remoteAddress, port: socket.remotePort };
    socket.on('data', (bytes: Buffer) => {
      for (const part of this.frames.next(bytes)) if (!this.push(part)) socket.pause();
    });
    socket.on('end', () => this.push(null));
    socket.on('close', () => this.destroy());
    this.on('error', () => undefined);
  }

  override _read(): void {
    this.socket.resume();
  }

  override _write(bytes: Buffer, _encoding: BufferEncoding, written: (error?: Error | null) => void): void {
    this.socket.write(bytes, written);
  }

  override _final(ended: () => void): void {
    this.socket.end(ended);
  }

  override _destroy(error: Error | null, destroyed: (error: Error | null) => void): void {
    this.socket.destroy();
    destroyed(error);
  }
}

/** Lets `getPeer` of calls answer for these connections: Node does not ask a stream for the address of its client. */
export const nameClients = (server: Server): void =>
  followSessions(server, ({ socket }) => {
    const { stream } = socket as { readonly stream?: unknown };
    if (stream instanceof AuthorityConnection) Object.assign(socket, { _peername: stream.client });
  });
