/** The chunks of a snapshot that several subscribers read at their own pace. Each is encoded when the first one reaches it. */
export class SharedChunks implements Iterable<Uint8Array> {
  private readonly encoded: Uint8Array[] = [];
  private readonly rest: Iterator<Uint8Array>;

  constructor(chunks: Iterable<Uint8Array>) {
    this.rest = chunks[Symbol.iterator]();
  }

  *[Symbol.iterator](): Iterator<Uint8Array> {
    for (let place = 0; place < this.encoded.length || this.encodeNext(); place++) yield this.encoded[place]!;
  }

  private encodeNext(): boolean {
    const next = this.rest.next();
    if (!next.done) this.encoded.push(next.value);
    return !next.done;
  }
}
