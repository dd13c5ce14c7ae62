import type { ServerResponse } from 'node:http';
import { constants, crc32, deflateRawSync } from 'node:zlib';

/** RFC 1952: deflate, without a name or time. */
const GZIP_HEADER = Buffer.from([0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0xff]);
/** RFC 1951: an empty last block. */
const LAST_BLOCK = Buffer.from([3, 0]);
/** Shorter events would not become smaller. Bytes. */
const DEFLATED_MIN = 512;
/** Ends with a whole byte, so that the client can read it at once. */
const DEFLATE = { level: constants.Z_BEST_SPEED, finishFlush: constants.Z_SYNC_FLUSH };

/** An event as all streams send it that follow the same. */
class SharedEvent {
  readonly bytes: Buffer;
  readonly plain: Sent;
  private packed: Sent | undefined;

  constructor(readonly text: string) {
    this.bytes = Buffer.from(text);
    this.plain = new Sent(this.bytes);
  }

  get gzipped(): Sent {
    return (this.packed ??= new Sent(blocksOf(this.bytes)));
  }
}

class Sent {
  /** In the chunked encoding of HTTP. */
  readonly chunk: Buffer;

  constructor(readonly bytes: Buffer) {
    this.chunk = Buffer.concat([Buffer.from(`${bytes.length.toString(16)}\r\n`), bytes, Buffer.from('\r\n')]);
  }
}

/** Without references to earlier events. So the result is the same for all streams, and none needs a memory of its own. */
function blocksOf(bytes: Buffer): Buffer {
  if (bytes.length >= DEFLATED_MIN) return deflateRawSync(bytes, DEFLATE);
  const stored = Buffer.alloc(5 + bytes.length);
  stored.writeUInt16LE(bytes.length, 1);
  stored.writeUInt16LE(~bytes.length & 0xffff, 3);
  stored.set(bytes, 5);
  return stored;
}

let last = new SharedEvent('');

/** Streams that follow the same send the same text one after the other. */
const sharedEvent = (text: string): SharedEvent => (text === last.text ? last : (last = new SharedEvent(text)));

/** Writes events to a client, each as soon as it is there; as one gzip file if the client takes that. */
export class EventOutput {
  private checksum = 0;
  private size = 0;

  constructor(
    private readonly response: ServerResponse,
    private readonly isGzipped: boolean,
  ) {
    if (isGzipped) this.send(new Sent(GZIP_HEADER));
  }

  /** False if the client has not read everything yet. */
  write(text: string): boolean {
    const event = sharedEvent(text);
    if (!this.isGzipped) return this.send(event.plain);
    this.count(event);
    return this.send(event.gzipped);
  }

  end(text: string): void {
    if (!this.isGzipped) return void this.response.end(text);
    this.write(text);
    const sums = Buffer.alloc(8);
    sums.writeUInt32LE(this.checksum, 0);
    sums.writeUInt32LE(this.size, 4);
    this.response.end(Buffer.concat([LAST_BLOCK, sums]));
  }

  private count({ bytes }: SharedEvent): void {
    this.checksum = crc32(bytes, this.checksum);
    this.size = (this.size + bytes.length) % 2 ** 32;
  }

  /** Node would encode the same chunk again for each of thousands of streams. */
  private send({ bytes, chunk }: Sent): boolean {
    const { socket, chunkedEncoding } = this.response;
    return socket && chunkedEncoding ? socket.write(chunk) : this.response.write(bytes);
  }
}
