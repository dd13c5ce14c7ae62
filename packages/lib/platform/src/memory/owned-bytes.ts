// Node cuts small buffers from a shared pool, and one byte that is still in use keeps its whole pool in memory. Bytes that outlive
// a request must therefore not come from `Buffer.from`, `Buffer.concat` or `Buffer.allocUnsafe`, or stay part of a message.

/** Allocates bytes of one kind next to each other, so that nothing with another lifetime lies between them. */
export class Slabs {
  private slab = new ArrayBuffer(0);
  private used = 0;

  constructor(
    private readonly slabBytes: number,
    /** Anything longer gets memory of its own. */
    private readonly sharedBytesMax: number,
  ) {}

  /** The caller must overwrite all of the bytes. */
  allocate(length: number): Uint8Array {
    if (length > this.sharedBytesMax) return Buffer.allocUnsafeSlow(length);
    if (this.used + length > this.slab.byteLength) {
      this.slab = Buffer.allocUnsafeSlow(this.slabBytes).buffer;
      this.used = 0;
    }
    this.used += length;
    return new Uint8Array(this.slab, this.used - length, length);
  }

  allocateBuffer(length: number): Buffer {
    const { buffer, byteOffset } = this.allocate(length);
    return Buffer.from(buffer, byteOffset, length);
  }
}

/**
 * Returns slabs for small values that are replaced at random. One remaining value keeps 2 KiB in memory. With 16 or more values per
 * slab, the total is about four times the size of the values (the last of n is replaced after 1 + 1/2 + … + 1/n mean lifetimes).
 * That is still less than the 300 bytes that V8 and malloc need for an ArrayBuffer.
 */
export const slabsOfSmallValues = (): Slabs => new Slabs(2_048, 128);

const copies = slabsOfSmallValues();

/** Returns a copy for a cache or a table, which does not keep a pool or the surrounding message in memory. */
export function ownedBuffer(bytes: Uint8Array): Buffer {
  const copy = copies.allocateBuffer(bytes.length);
  copy.set(bytes);
  return copy;
}

/** Returns a copy of a text. A part of a string keeps the whole in memory, which can be a long URL. */
export const ownedText = (text: string): string => Buffer.from(text, 'utf16le').toString('utf16le');

const SHARED_TEXT_LENGTH_MAX = 1_024;

/** Returns a part of a text that a cache may keep. It is a copy if the whole is long. */
export const ownedPart = (part: string, whole: string): string =>
  whole.length > SHARED_TEXT_LENGTH_MAX ? ownedText(part) : part;

/** Node's default is 64 KiB. */
const POOL_BYTES = 8_192;

/** Node and grpc-js keep pooled bytes for the lifetime of a TLS connection or a call, and those cannot be copied. */
export function keepBufferPoolsSmall(): void {
  Buffer.poolSize = Math.min(Buffer.poolSize, POOL_BYTES);
}
