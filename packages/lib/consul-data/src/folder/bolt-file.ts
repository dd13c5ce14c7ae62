import { open, type FileHandle } from 'node:fs/promises';
import { ConsulFolderError } from './consul-folder-error';

/**
 * Reads a file of bbolt (BoltDB), in which Consul keeps its log. Little-endian:
 *
 *   page      id u64 · flags u16 · count u16 · further pages u32 · elements · keys and values
 *   branch    position u32 · key length u32 · page u64            of each element
 *   leaf      flags u32 · position u32 · key length u32 · value length u32
 *   meta      magic u32 · version u32 · page size u32 · flags u32 · root page u64 · … · transaction u64 · FNV-1a u64
 *
 * A bucket is a value: its root page, or 0 and the page itself.
 */
const PAGE_HEADER_BYTES = 16;
const BRANCH = 1;
const LEAF = 2;
const MAGIC = 0xed0cdaed;
const VERSION = 2;
const META_CHECKED_BYTES = 56;
const BUCKET_HEADER_BYTES = 16;
const BUCKET_FLAG = 1;
/** Of both meta pages: the second one starts after a page, which is at least as large as one of the memory. */
const META_PLACES = [0, 4_096, 8_192, 16_384, 32_768, 65_536];
/** Of a page with those that belong to it. An entry of the log is much smaller. */
const PAGE_BYTES_MAX = 128 << 20;
const DEPTH_MAX = 32;

interface Meta {
  readonly pageSize: number;
  readonly root: number;
  readonly transaction: bigint;
}

interface Pair {
  readonly key: Buffer;
  readonly value: Buffer;
  readonly isBucket: boolean;
}

const NO_KEY = Buffer.alloc(0);

export class BoltFile {
  private pagesLeft: number;

  private constructor(
    private readonly path: string,
    private readonly file: FileHandle,
    private readonly meta: Meta,
    fileBytes: number,
  ) {
    this.pagesLeft = Math.ceil(fileBytes / meta.pageSize);
  }

  static async open(path: string): Promise<BoltFile> {
    const file = await open(path, 'r');
    try {
      const found = await Promise.all(META_PLACES.map((place) => readMeta(file, place)));
      const metas = found.filter((meta) => meta !== undefined);
      // Two versions exist at any time; the newer one may be incomplete.
      const meta = metas.sort((a, b) => (a.transaction < b.transaction ? 1 : -1))[0];
      if (!meta) throw new ConsulFolderError(`${path} is not a database of Consul, or it is damaged`);
      return new BoltFile(path, file, meta, (await file.stat()).size);
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  /** The pairs of a bucket in the order of their keys, which are `from` or later. */
  async *pairs(bucket: string, from: Buffer = NO_KEY): AsyncGenerator<Pair> {
    const name = Buffer.from(bucket);
    for await (const { key, value, isBucket } of this.pairsOf(this.meta.root, name, 0)) {
      if (!isBucket || !key.equals(name)) continue;
      const root = this.number(value, 0);
      if (root === 0) yield* this.pairsIn(value.subarray(BUCKET_HEADER_BYTES), from, 0);
      else yield* this.pairsOf(root, from, 0);
      return;
    }
    throw this.damaged(`it has no bucket ${bucket}`);
  }

  close(): Promise<void> {
    return this.file.close();
  }

  private async *pairsOf(page: number, from: Buffer, depth: number): AsyncGenerator<Pair> {
    // Each page belongs to one place: more reads than pages, or too many levels, are a circle.
    if (this.pagesLeft-- <= 0 || depth > DEPTH_MAX) throw this.damaged('its pages form a circle');
    yield* this.pairsIn(await this.readPage(page), from, depth);
  }

  private async *pairsIn(page: Buffer, from: Buffer, depth: number): AsyncGenerator<Pair> {
    const flags = this.bytes(page, 8, 2).readUInt16LE();
    const count = page.readUInt16LE(10);
    if (flags === BRANCH) {
      const children = Array.from({ length: count }, (_, at) => this.branchElement(page, at));
      for (const [at, child] of children.entries()) {
        const next = children[at + 1];
        if (!next || next.key.compare(from) > 0) yield* this.pairsOf(child.page, from, depth + 1);
      }
    } else if (flags === LEAF) {
      for (let at = 0; at < count; at++) {
        const pair = this.leafElement(page, at);
        if (pair.key.compare(from) >= 0) yield pair;
      }
    } else throw this.damaged(`a page has the unknown type ${flags}`);
  }

  private branchElement(page: Buffer, at: number): { readonly key: Buffer; readonly page: number } {
    const start = PAGE_HEADER_BYTES + 16 * at;
    const element = this.bytes(page, start, 16);
    const key = this.bytes(page, start + element.readUInt32LE(0), element.readUInt32LE(4));
    return { key, page: this.number(element, 8) };
  }

  private leafElement(page: Buffer, at: number): Pair {
    const start = PAGE_HEADER_BYTES + 16 * at;
    const element = this.bytes(page, start, 16);
    const keyAt = start + element.readUInt32LE(4);
    const keyBytes = element.readUInt32LE(8);
    return {
      key: this.bytes(page, keyAt, keyBytes),
      value: this.bytes(page, keyAt + keyBytes, element.readUInt32LE(12)),
      isBucket: element.readUInt32LE(0) === BUCKET_FLAG,
    };
  }

  private async readPage(page: number): Promise<Buffer> {
    const { pageSize } = this.meta;
    const first = await this.read(page * pageSize, pageSize);
    const further = first.readUInt32LE(12);
    const size = (further + 1) * pageSize;
    if (size > PAGE_BYTES_MAX) throw this.damaged(`a page has ${size} bytes`);
    return further === 0 ? first : this.read(page * pageSize, size);
  }

  private async read(from: number, count: number): Promise<Buffer> {
    const { buffer, bytesRead } = await this.file.read(Buffer.alloc(count), 0, count, from);
    if (bytesRead < count) throw this.damaged('it ends early');
    return buffer;
  }

  private bytes(within: Buffer, from: number, count: number): Buffer {
    if (from + count > within.length) throw this.damaged('an element does not fit into its page');
    return within.subarray(from, from + count);
  }

  private number(within: Buffer, at: number): number {
    const value = Number(this.bytes(within, at, 8).readBigUInt64LE());
    if (!Number.isSafeInteger(value * this.meta.pageSize)) throw this.damaged(`there is no page ${value}`);
    return value;
  }

  private damaged(reason: string): ConsulFolderError {
    return new ConsulFolderError(`${this.path} is damaged: ${reason}`);
  }
}

async function readMeta(file: FileHandle, place: number): Promise<Meta | undefined> {
  const size = META_CHECKED_BYTES + 8;
  const { buffer: meta, bytesRead } = await file.read(Buffer.alloc(size), 0, size, place + PAGE_HEADER_BYTES);
  if (bytesRead < size || meta.readUInt32LE(0) !== MAGIC || meta.readUInt32LE(4) !== VERSION) return undefined;
  if (fnv1a64(meta.subarray(0, META_CHECKED_BYTES)) !== meta.readBigUInt64LE(META_CHECKED_BYTES)) return undefined;
  return {
    pageSize: meta.readUInt32LE(8),
    root: Number(meta.readBigUInt64LE(16)),
    transaction: meta.readBigUInt64LE(48),
  };
}

function fnv1a64(bytes: Buffer): bigint {
  let hash = 0xcbf29ce484222325n;
  for (const byte of bytes) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  return hash;
}
