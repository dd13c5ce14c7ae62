const START_BYTES = 4096;
/** A shorter text surely has a length of one byte. */
const SHORT = 42;

/** Appends numbers and texts to memory that grows and is used again. */
export class ByteWriter {
  private memory = Buffer.allocUnsafeSlow(START_BYTES);
  length = 0;

  /** What was written; valid until the next write. */
  get bytes(): Buffer {
    return this.memory.subarray(0, this.length);
  }

  clear(): void {
    this.length = 0;
  }

  /** Up to 2^53 - 1, with seven bits in each byte, lowest first. */
  number(value: number): void {
    this.reserve(8);
    const { memory } = this;
    let rest = value;
    for (; rest >= 2 ** 31; rest = Math.floor(rest / 0x80)) memory[this.length++] = (rest % 0x80) | 0x80;
    for (; rest >= 0x80; rest >>>= 7) memory[this.length++] = (rest & 0x7f) | 0x80;
    memory[this.length++] = rest;
  }

  text(value: string): void {
    if (value.length < SHORT) return this.shortText(value);
    const length = Buffer.byteLength(value);
    this.number(length);
    this.reserve(length);
    this.length += this.memory.write(value, this.length);
  }

  /** With its length. */
  value(bytes: Uint8Array): void {
    this.number(bytes.length);
    this.raw(bytes);
  }

  raw(bytes: Uint8Array): void {
    this.reserve(bytes.length);
    this.memory.set(bytes, this.length);
    this.length += bytes.length;
  }

  private shortText(value: string): void {
    this.reserve(3 * SHORT + 1);
    const length = value === '' ? 0 : this.memory.write(value, this.length + 1);
    this.memory[this.length] = length;
    this.length += length + 1;
  }

  private reserve(count: number): void {
    if (this.length + count <= this.memory.length) return;
    const larger = Buffer.allocUnsafeSlow(Math.max(2 * this.memory.length, this.length + count));
    larger.set(this.bytes);
    this.memory = larger;
  }
}

/** Reads what a {@link ByteWriter} has written. */
export class ByteReader {
  constructor(
    private readonly bytes: Buffer,
    private at = 0,
  ) {}

  number(): number {
    let value = 0;
    for (let factor = 1; ; factor *= 0x80) {
      const byte = this.bytes[this.at++]!;
      value += (byte & 0x7f) * factor;
      if (byte < 0x80) return value;
    }
  }

  text(): string {
    const length = this.number();
    this.at += length;
    return this.bytes.toString('utf8', this.at - length, this.at);
  }

  value(): Buffer {
    return this.raw(this.number());
  }

  raw(length: number): Buffer {
    this.at += length;
    return this.bytes.subarray(this.at - length, this.at);
  }

  rest(): Buffer {
    return this.bytes.subarray(this.at);
  }
}
