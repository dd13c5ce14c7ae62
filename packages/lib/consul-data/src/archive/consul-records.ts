import type { PackedValue } from '@tribune/formats/msgpack';
import { ArchiveError } from './archive-error';
import { unpackAt } from './unpack';

/** One object of Consul's state. */
export interface ConsulRecord {
  /** Consul's `structs.MessageType`: the request that would write it. */
  readonly type: number;
  readonly value: PackedValue;
  /** The index of the newest object, for those that have none of their own. */
  readonly lastIndex: number;
}

/** `state.bin` starts with the map `{LastIndex: …}`. */
export const CONSUL_STATE_START = Buffer.from('\x81\xa9LastIndex', 'latin1');

/**
 * `state.bin` as Consul writes it: MessagePack values, each after a byte with its type. Only the record that is being read is in
 * memory, and its size has a limit.
 */
export async function* consulRecords(bytes: AsyncIterable<Uint8Array>): AsyncGenerator<ConsulRecord> {
  const values = new PackedStream(bytes);
  const lastIndex = lastIndexOf(await values.next());
  for (;;) {
    const type = await values.byte();
    if (type === undefined) return;
    yield { type, value: await values.next(), lastIndex };
  }
}

function lastIndexOf(header: PackedValue): number {
  const index = header instanceof Map ? (header.get('LastIndex') as PackedValue | undefined) : undefined;
  if (typeof index === 'number' && index >= 0) return index;
  throw new ArchiveError('its state.bin was not written by Consul');
}

class PackedStream {
  private readonly source: AsyncIterator<Uint8Array>;
  private held: Buffer = Buffer.alloc(0);
  private at = 0;

  constructor(source: AsyncIterable<Uint8Array>) {
    this.source = source[Symbol.asyncIterator]();
  }

  /** Undefined at the end of the stream. */
  async byte(): Promise<number | undefined> {
    return this.at < this.held.length || (await this.fill(1)) ? this.held[this.at++] : undefined;
  }

  async next(): Promise<PackedValue> {
    for (;;) {
      const read = unpackAt(this.held, this.at);
      if (typeof read !== 'number') {
        this.at = read.end;
        return read.value;
      }
      if (!(await this.fill(read))) throw new ArchiveError('unexpected EOF');
    }
  }

  /** Reads on until `count` bytes are held; false when the stream ends before. */
  private async fill(count: number): Promise<boolean> {
    const parts = [this.held.subarray(this.at)];
    let length = parts[0]!.length;
    // A long value is read from its start again each time. With twice as many bytes, that costs no more than reading it once.
    const wanted = Math.max(count, 2 * length);
    while (length < wanted) {
      const next = await this.source.next();
      if (next.done) break;
      parts.push(Buffer.from(next.value.buffer, next.value.byteOffset, next.value.byteLength));
      length += next.value.byteLength;
    }
    this.held = Buffer.concat(parts);
    this.at = 0;
    return length >= count;
  }
}
