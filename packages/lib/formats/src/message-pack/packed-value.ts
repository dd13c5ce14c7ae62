import { MsgpackError } from './msgpack-error';

/**
 * MessagePack as Consul writes it. Texts and bytes have the same form there, so both are Buffers, which are views of the
 * input: whoever reads a member knows what it is.
 */
export type PackedValue = null | boolean | number | bigint | Buffer | readonly PackedValue[] | PackedMap;
export type PackedMap = ReadonlyMap<string, PackedValue>;

/** Limits of one value. Consul's own are far smaller; a file that somebody made up must not use all memory. */
const BYTES_MAX = 64 << 20;
const MEMBERS_MAX = 1_000_000;
const DEPTH_MAX = 100;

export interface Unpacked {
  readonly value: PackedValue;
  /** Where the next value starts. */
  readonly end: number;
}

/** The value at `start`; a number when it is incomplete: how many bytes from there on are needed to go on. */
export function unpackAt(bytes: Buffer, start: number, membersMax = MEMBERS_MAX): Unpacked | number {
  const unpacker = new Unpacker(bytes, membersMax, start);
  try {
    return { value: unpacker.value(0), end: unpacker.at };
  } catch (error) {
    if (error === INCOMPLETE) return unpacker.needed;
    throw error;
  }
}

/** The first `count` values of a message that holds them completely. */
export function unpackFirst(bytes: Buffer, count: number): readonly PackedValue[] {
  const values: PackedValue[] = [];
  for (let at = 0; values.length < count;) {
    const read = unpackAt(bytes, at);
    if (typeof read === 'number') throw new MsgpackError('a value is cut off');
    values.push(read.value);
    at = read.end;
  }
  return values;
}

/** Thrown often, at the end of each piece of a file: without a new stack trace each time. */
const INCOMPLETE = new Error('the value is incomplete');

class Unpacker {
  needed = 0;
  private members = 0;

  constructor(
    private readonly bytes: Buffer,
    private readonly membersMax: number,
    public at: number,
    private readonly start = at,
  ) {}

  value(depth: number): PackedValue {
    if (depth > DEPTH_MAX) throw new MsgpackError(`a value has more than ${DEPTH_MAX} levels`);
    const type = this.bytes[this.pass(1)]!;
    if (type <= 0x7f) return type;
    if (type <= 0x8f) return this.map(type & 0x0f, depth);
    if (type <= 0x9f) return this.list(type & 0x0f, depth);
    if (type <= 0xbf) return this.raw(type & 0x1f);
    return type >= 0xe0 ? type - 0x100 : this.typed(type, depth);
  }

  /** Types with a length or a number behind them. */
  private typed(type: number, depth: number): PackedValue {
    switch (type) {
      case 0xc0:
        return null;
      case 0xc2:
      case 0xc3:
        return type === 0xc3;
      case 0xc4:
      case 0xc5:
      case 0xc6:
        return this.raw(this.uint(1 << (type - 0xc4)));
      case 0xca:
        return shortestFloat(this.bytes.readFloatBE(this.pass(4)));
      case 0xcb:
        return this.bytes.readDoubleBE(this.pass(8));
      case 0xcc:
      case 0xcd:
      case 0xce:
        return this.uint(1 << (type - 0xcc));
      case 0xcf:
        return exact(this.bytes.readBigUInt64BE(this.pass(8)));
      case 0xd0:
      case 0xd1:
      case 0xd2:
        return this.int(1 << (type - 0xd0));
      case 0xd3:
        return exact(this.bytes.readBigInt64BE(this.pass(8)));
      case 0xd9:
      case 0xda:
      case 0xdb:
        return this.raw(this.uint(1 << (type - 0xd9)));
      case 0xdc:
      case 0xdd:
        return this.list(this.uint(2 << (type - 0xdc)), depth);
      case 0xde:
      case 0xdf:
        return this.map(this.uint(2 << (type - 0xde)), depth);
      default:
        throw new MsgpackError(`no value starts with the byte 0x${type.toString(16)}`);
    }
  }

  private uint(size: number): number {
    return this.bytes.readUIntBE(this.pass(size), size);
  }

  private int(size: number): number {
    return this.bytes.readIntBE(this.pass(size), size);
  }

  private raw(length: number): Buffer {
    const from = this.pass(length);
    return this.bytes.subarray(from, from + length);
  }

  private list(length: number, depth: number): readonly PackedValue[] {
    this.count(length);
    const items: PackedValue[] = [];
    while (items.length < length) items.push(this.value(depth + 1));
    return items;
  }

  private map(size: number, depth: number): PackedMap {
    this.count(size);
    const members = new Map<string, PackedValue>();
    for (let i = 0; i < size; i++) {
      const key = keyOf(this.value(depth + 1));
      members.set(key, this.value(depth + 1));
    }
    return members;
  }

  private count(members: number): void {
    this.members += members;
    if (this.members > this.membersMax) throw new MsgpackError(`a value has more than ${this.membersMax} members`);
  }

  /** Moves behind the next `count` bytes and returns where they start. */
  private pass(count: number): number {
    const from = this.at;
    this.needed = from + count - this.start;
    if (this.needed > BYTES_MAX) throw new MsgpackError(`a value has more than ${BYTES_MAX} bytes`);
    if (from + count > this.bytes.length) throw INCOMPLETE;
    this.at = from + count;
    return from;
  }
}

/** Some keys are structures that consist of a name, and are printed as that. */
function keyOf(value: PackedValue): string {
  const key = value instanceof Map ? ((value as PackedMap).get('Name') ?? null) : value;
  if (Buffer.isBuffer(key) || typeof key === 'number' || typeof key === 'bigint') return String(key);
  throw new MsgpackError('a key is neither text nor number');
}

/** A number where it is exact, a bigint where it would not be. */
function exact(value: bigint): number | bigint {
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : value;
}

/** `33.33` instead of `33.33000183105469`, which is the same to a program with 32-bit floats. */
function shortestFloat(value: number): number {
  for (let digits = 6; digits < 9; digits++) {
    const short = Number(value.toPrecision(digits));
    if (Math.fround(short) === value) return short;
  }
  return value;
}
