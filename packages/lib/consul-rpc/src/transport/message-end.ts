import { ProtocolError } from './yamux-frame';

/** Limits of one message. An agent's largest are transactions and configuration entries. */
export const MESSAGE_BYTES_MAX = 64 << 20;
const VALUES_MAX = 1_000_000;

/**
 * Finds the end of MessagePack values that arrive in pieces and have no length in front. It only counts: each value that is still
 * to come, and the bytes of the one that is passing. So every byte is looked at once, however small the pieces are.
 */
export class MessageEnd {
  private bytes = 0;
  /** Bytes of a text, of a number. */
  private passing = 0;
  /** Of the length of a text, list or map: bytes that are still to come, what is known of it, and how many values each item has. */
  private lengthLeft = 0;
  private length = 0;
  private valuesPerItem = 0;

  constructor(private values: number) {}

  /** How many of the next bytes belong to the message; undefined if it goes on after them. */
  find(piece: Buffer): number | undefined {
    let at = 0;
    while (this.passing > 0 || this.lengthLeft > 0 || this.values > 0) {
      if (at === piece.length) {
        this.count(at);
        return undefined;
      }
      if (this.passing > 0) {
        const passed = Math.min(this.passing, piece.length - at);
        this.passing -= passed;
        at += passed;
      } else if (this.lengthLeft > 0) this.measure(piece[at++]!);
      else this.begin(piece[at++]!);
    }
    return at;
  }

  private count(bytes: number): void {
    this.bytes += bytes;
    if (this.bytes + this.passing > MESSAGE_BYTES_MAX)
      throw new ProtocolError(`a message has more than ${MESSAGE_BYTES_MAX} bytes`);
  }

  private begin(type: number): void {
    this.values--;
    if (type <= 0x7f || type >= 0xe0 || type === 0xc0 || type === 0xc2 || type === 0xc3) return;
    if (type <= 0x8f) this.expect(type & 0x0f, 2);
    else if (type <= 0x9f) this.expect(type & 0x0f, 1);
    else if (type <= 0xbf) this.expect(type & 0x1f, 0);
    else this.beginLong(type);
  }

  /** Types with a number or a length behind them. */
  private beginLong(type: number): void {
    if (type >= 0xca && type <= 0xd3) this.passing = NUMBER_BYTES[type - 0xca]!;
    else if (type >= 0xc4 && type <= 0xc6) this.expectLength(1 << (type - 0xc4), 0);
    else if (type >= 0xd9 && type <= 0xdb) this.expectLength(1 << (type - 0xd9), 0);
    else if (type === 0xdc || type === 0xdd) this.expectLength(2 << (type - 0xdc), 1);
    else if (type === 0xde || type === 0xdf) this.expectLength(2 << (type - 0xde), 2);
    else throw new ProtocolError(`no value starts with the byte 0x${type.toString(16)}`);
  }

  private expectLength(bytes: number, valuesPerItem: number): void {
    this.lengthLeft = bytes;
    this.length = 0;
    this.valuesPerItem = valuesPerItem;
  }

  private measure(byte: number): void {
    this.length = this.length * 256 + byte;
    if (--this.lengthLeft === 0) this.expect(this.length, this.valuesPerItem);
  }

  private expect(length: number, valuesPerItem: number): void {
    if (valuesPerItem === 0) this.passing = length;
    else this.values += length * valuesPerItem;
    if (this.values > VALUES_MAX) throw new ProtocolError(`a message has more than ${VALUES_MAX} values`);
    this.count(0);
  }
}

/** After the types 0xca to 0xd3: floats, unsigned and signed integers. */
const NUMBER_BYTES: readonly number[] = [4, 8, 1, 2, 4, 8, 1, 2, 4, 8];
