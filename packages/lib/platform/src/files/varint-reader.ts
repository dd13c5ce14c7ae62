/** Reads numbers of variable length and byte strings, as protobuf, LevelDB's files and Consul's newer log have them. */
export class VarintReader {
  private at = 0;

  /** @param damaged throws for bytes that end too soon, or for a number of more than 64 bits */
  constructor(
    private readonly bytes: Buffer,
    private readonly damaged: () => never = outOfRange,
  ) {}

  get isAtEnd(): boolean {
    return this.at >= this.bytes.length;
  }

  /** Each byte has seven bits, the lowest first. */
  uint64(): bigint {
    let value = 0n;
    for (let shift = 0n; shift < 64n; shift += 7n) {
      const byte = this.bytes[this.at++] ?? this.damaged();
      value |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
    return this.damaged();
  }

  number(): number {
    return Number(this.uint64());
  }

  /** Without a length, it reads one first. */
  slice(length: number = this.number()): Buffer {
    const slice = this.bytes.subarray(this.at, (this.at += length));
    return slice.length < length ? this.damaged() : slice;
  }
}

function outOfRange(): never {
  throw new RangeError('a number or a length is out of range');
}
