import { ownedBuffer } from '@tribune/platform';
import { HEADER_BYTES, POINTER_REACH, TYPE } from './codes';
import { labelOffsets, nameKey, type Name } from './name';
import type { ResourceRecord } from './record';

/**
 * The records of an answer are encoded once and assembled in a new order for each query. So a compression pointer can only refer to
 * names that do not move: the question and the first records. Pointers inside a group (an address record's owner
 * at its SRV target) are kept as patches, written when the group's place in the message is known.
 */
export interface EncodedRecords {
  readonly bytes: Buffer;
  readonly count: number;
  readonly patches: readonly PointerPatch[];
  /** Size of the records without name compression. */
  readonly uncompressedBytes: number;
}

/** Write, at `at` of this block, a pointer to byte `to` of the answer of the same group. */
export interface PointerPatch {
  readonly at: number;
  readonly to: number;
}

export const NO_RECORDS: EncodedRecords = { bytes: Buffer.alloc(0), count: 0, patches: [], uncompressedBytes: 0 };

/** Names that do not move, to which pointers can refer. Always empty without compression. */
export class KnownNames {
  private readonly offsets = new Map<string, number>();

  constructor(
    question: Name,
    private readonly compress: boolean,
  ) {
    for (const offset of labelOffsets(question)) this.add(nameKey(question, offset), HEADER_BYTES + offset);
  }

  offsetOf(suffixKey: string): number | undefined {
    return this.offsets.get(suffixKey);
  }

  add(suffixKey: string, offset: number): void {
    if (this.compress && offset < POINTER_REACH && !this.offsets.has(suffixKey)) this.offsets.set(suffixKey, offset);
  }
}

/** Encodes the blocks of one group; pointers can refer to known names and to names in the group's answer. */
export class RecordEncoder {
  private readonly inGroup = new Map<string, number>();

  constructor(
    private readonly known: KnownNames,
    /** Whether pointers can refer to records of the same group. */
    private readonly pointInside: boolean,
    /** Position of the first record in the message, if it is fixed. */
    private readonly start?: number,
  ) {}

  /** `isAnswer`: later records of the group can refer to the names in these. */
  encode(records: readonly ResourceRecord[], isAnswer = false): EncodedRecords {
    if (records.length === 0) return NO_RECORDS;
    const block = new Block((key) => this.known.offsetOf(key), this.pointInside ? this.inGroup : undefined);
    for (const record of records) block.record(record);
    if (isAnswer) for (const [key, at] of block.names) if (!this.inGroup.has(key)) this.inGroup.set(key, at);
    if (this.start !== undefined) for (const [key, at] of block.names) this.known.add(key, this.start + at);
    const bytes = block.finish();
    return { bytes, count: records.length, patches: block.patches, uncompressedBytes: bytes.length + block.savedBytes };
  }
}

class Block {
  readonly patches: PointerPatch[] = [];
  /** Positions of uncompressed names by their key. */
  readonly names = new Map<string, number>();
  /** Bytes saved by compression. */
  savedBytes = 0;
  private bytes = Buffer.allocUnsafe(128);
  private length = 0;

  constructor(
    private readonly offsetOf: (suffixKey: string) => number | undefined,
    private readonly inGroup: ReadonlyMap<string, number> | undefined,
  ) {}

  finish(): Buffer {
    return ownedBuffer(this.bytes.subarray(0, this.length));
  }

  record({ owner, ttl, data }: ResourceRecord): void {
    this.name(owner);
    this.u16(data.type);
    this.u16(1);
    this.u32(ttl);
    const lengthAt = this.length;
    this.u16(0);
    this.data(data);
    this.bytes.writeUInt16BE(this.length - lengthAt - 2, lengthAt);
  }

  private data(data: ResourceRecord['data']): void {
    switch (data.type) {
      case TYPE.A:
      case TYPE.AAAA:
        return this.raw(data.address);
      case TYPE.CNAME:
      case TYPE.NS:
      case TYPE.PTR:
        return this.name(data.target);
      case TYPE.SRV:
        this.u16(data.priority);
        this.u16(data.weight);
        this.u16(data.port);
        return this.wholeName(data.target);
      case TYPE.TXT:
        return this.text(data.text);
      case TYPE.SOA:
        this.name(data.server);
        this.name(data.mailbox);
        for (const value of [data.serial, data.refresh, data.retry, data.expire, data.minTtl]) this.u32(value);
    }
  }

  private name(name: Name): void {
    for (const offset of labelOffsets(name)) {
      const key = nameKey(name, offset);
      const known = this.offsetOf(key);
      const inGroup = known === undefined ? this.inGroup?.get(key) : undefined;
      if (known !== undefined || inGroup !== undefined) {
        if (inGroup !== undefined) this.patches.push({ at: this.length, to: inGroup });
        this.savedBytes += name.length - offset - 2;
        return this.u16(0xc000 | (known ?? 0));
      }
      this.label(name, offset, key);
    }
    this.raw(ROOT_BYTE);
  }

  /** RFC 2782 forbids compression of an SRV target, and c-ares, Node's resolver, refuses it. Other names may refer to it. */
  private wholeName(name: Name): void {
    for (const offset of labelOffsets(name)) this.label(name, offset, nameKey(name, offset));
    this.raw(ROOT_BYTE);
  }

  private label(name: Name, offset: number, key: string): void {
    if (!this.names.has(key)) this.names.set(key, this.length);
    this.raw(name.subarray(offset, offset + name[offset]! + 1));
  }

  private text(text: string): void {
    const bytes = Buffer.from(text, 'utf8').subarray(0, TXT_BYTES_MAX);
    let at = 0;
    do {
      const part = bytes.subarray(at, at + 255);
      this.raw(Uint8Array.of(part.length));
      this.raw(part);
      at += 255;
    } while (at < bytes.length);
  }

  private u16(value: number): void {
    this.room(2);
    this.length = this.bytes.writeUInt16BE(value & 0xffff, this.length);
  }

  private u32(value: number): void {
    this.room(4);
    this.length = this.bytes.writeUInt32BE(value >>> 0, this.length);
  }

  private raw(bytes: Uint8Array): void {
    this.room(bytes.length);
    this.bytes.set(bytes, this.length);
    this.length += bytes.length;
  }

  private room(bytes: number): void {
    if (this.length + bytes <= this.bytes.length) return;
    const grown = Buffer.allocUnsafe(Math.max(this.bytes.length * 2, this.length + bytes));
    grown.set(this.bytes.subarray(0, this.length));
    this.bytes = grown;
  }
}

const ROOT_BYTE = Uint8Array.of(0);
/** More would not fit a record's 16-bit length; Consul limits a node's metadata value to 512 bytes anyway. */
const TXT_BYTES_MAX = 16 * 1024;
