/** Frames of yamux, which carries many streams over one connection. A header is 12 bytes, big endian; only data has a body. */
export const HEADER_BYTES = 12;

export const TYPE = { data: 0, window: 1, ping: 2, goAway: 3 } as const;
export const FLAG = { syn: 1, ack: 2, fin: 4, rst: 8 } as const;

/** Bytes that either side may send on a new stream before the other one allows more. */
export const WINDOW_BYTES = 256 << 10;

export interface FrameHeader {
  readonly type: number;
  readonly flags: number;
  readonly stream: number;
  /** Of data: the bytes that follow. Of a window: the bytes that may be sent in addition. Of a ping: any number. */
  readonly length: number;
}

/** The other side has broken the rules, so that nothing on its connection has a meaning any more. */
export class ProtocolError extends Error {
  override readonly name = 'ProtocolError';
}

export function encodeHeader({ type, flags, stream, length }: FrameHeader): Buffer {
  const header = Buffer.allocUnsafe(HEADER_BYTES);
  header[0] = 0;
  header[1] = type;
  header.writeUInt16BE(flags, 2);
  header.writeUInt32BE(stream, 4);
  header.writeUInt32BE(length, 8);
  return header;
}

function decodeHeader(bytes: Buffer): FrameHeader {
  if (bytes[0] !== 0) throw new ProtocolError(`yamux: version ${bytes[0]}`);
  const type = bytes[1]!;
  if (type > TYPE.goAway) throw new ProtocolError(`yamux: frame of type ${type}`);
  return { type, flags: bytes.readUInt16BE(2), stream: bytes.readUInt32BE(4), length: bytes.readUInt32BE(8) };
}

/** Cuts what arrives into headers and pieces of bodies. Keeps nothing but the beginning of a header. */
export class FrameReader {
  private begun: Buffer = Buffer.alloc(0);
  private body = 0;

  *read(received: Buffer): Iterable<FrameHeader | Buffer> {
    let bytes = this.begun.length > 0 ? Buffer.concat([this.begun, received]) : received;
    while (bytes.length > 0) {
      if (this.body > 0) {
        const piece = bytes.subarray(0, this.body);
        this.body -= piece.length;
        bytes = bytes.subarray(piece.length);
        yield piece;
      } else if (bytes.length >= HEADER_BYTES) {
        const header = decodeHeader(bytes);
        bytes = bytes.subarray(HEADER_BYTES);
        if (header.type === TYPE.data) this.body = header.length;
        yield header;
      } else break;
    }
    this.begun = Buffer.from(bytes);
  }
}
