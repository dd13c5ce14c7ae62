/** Default limit for the output of a check in bytes (Consul: `check_output_max_size`). */
export const OUTPUT_BYTES_MAX = 4096;
/** A small chunk can keep a large buffer in memory. */
const CHUNKS_MAX = 16;

/** The first bytes, cut between characters, with the original length, in Consul's format for long TTL notes. */
export function truncateHead(output: string, bytesMax: number): string {
  const bytes = Buffer.from(output);
  if (bytes.length <= bytesMax) return output;
  return `${cutHead(bytes, bytesMax).toString()} ... (captured ${bytesMax} of ${bytes.length} bytes)`;
}

/** Never ends within a UTF-8 sequence: removes the continuation bytes (10xxxxxx) of an incomplete one. */
export function cutHead(bytes: Buffer, bytesMax: number): Buffer {
  let end = Math.min(bytes.length, bytesMax);
  while (end > 0 && end < bytes.length && (bytes[end]! & 0xc0) === 0x80) end--;
  return bytes.subarray(0, end);
}

/** Stores the newest bytes of a stream of any length in constant memory, as Consul does with the output of scripts. */
export class TailBuffer {
  private chunks: Buffer[] = [];
  private held = 0;
  private written = 0;

  constructor(private readonly bytesMax: number) {}

  write(chunk: Buffer): void {
    this.chunks.push(chunk);
    this.held += chunk.length;
    this.written += chunk.length;
    if (this.held <= 2 * this.bytesMax && this.chunks.length <= CHUNKS_MAX) return;
    this.chunks = [Buffer.from(this.newest())];
    this.held = this.chunks[0]!.length;
  }

  /** The number of all bytes that were written. */
  get length(): number {
    return this.written;
  }

  get isEmpty(): boolean {
    return this.written === 0;
  }

  get isCut(): boolean {
    return this.written > this.bytesMax;
  }

  /** The newest bytes, without the rest of a character that was cut. */
  get text(): string {
    const bytes = this.newest();
    let start = 0;
    while (this.isCut && start < 3 && ((bytes[start] ?? 0) & 0xc0) === 0x80) start++;
    return bytes.toString('utf8', start);
  }

  toString(): string {
    return this.isCut ? `Captured ${this.bytesMax} of ${this.written} bytes\n...\n${this.text}` : this.text;
  }

  private newest(): Buffer {
    const last = this.chunks.at(-1);
    const all = last && last.length >= Math.min(this.held, this.bytesMax) ? last : Buffer.concat(this.chunks);
    return all.subarray(Math.max(0, all.length - this.bytesMax));
  }
}
