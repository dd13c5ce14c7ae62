import { MsgpackError, unpackAt, type PackedValue, type Unpacked } from '@tribune/formats/msgpack';
import { malformed } from './wire-error';

/** Returns the MessagePack value at an offset, or undefined if its end has not arrived yet. */
export function valueAt(bytes: Buffer, offset: number, membersMax?: number): Unpacked | undefined {
  try {
    const read = unpackAt(bytes, offset, membersMax);
    return typeof read === 'number' ? undefined : read;
  } catch (error) {
    throw error instanceof MsgpackError ? malformed(error.message) : error;
  }
}

/** Reads the values of a complete message, one after the other. */
export class ValueReader {
  constructor(
    private readonly bytes: Buffer,
    public offset = 0,
  ) {}

  read(): PackedValue {
    const read = valueAt(this.bytes, this.offset);
    if (!read) throw malformed('MessagePack value is truncated');
    this.offset = read.end;
    return read.value;
  }
}
