/** Reads the numbers in LevelDB's files. Throws at the end of the bytes. */
export class LevelReader {
  private at = 0;

  constructor(private readonly bytes: Buffer) {}

  get isAtEnd(): boolean {
    return this.at >= this.bytes.byteLength;
  }

  skip(count: number): void {
    this.at += count;
  }

  /** Sizes and offsets stay below 2^53: the multiplication is exact. */
  varint(): number {
    let value = 0;
    for (let factor = 1; ; factor *= 128) {
      const byte = this.bytes.readUInt8(this.at++);
      value += (byte & 127) * factor;
      if (byte < 128) return value;
    }
  }
}
