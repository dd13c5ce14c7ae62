import type { PackedMap, PackedValue } from '@tribune/formats/msgpack';
import { unpackFirst } from '../archive/unpack';
import { VarintReader } from '@tribune/platform/varints';
import { ConsulFolderError } from './consul-folder-error';
import type { RequestPart } from '../state/request-parts';

/** An entry of the Raft log as it is on disk. */
export interface LogEntry {
  readonly index: number;
  readonly term: number;
  /** 0 for a request; the others are Raft's own. */
  readonly kind: number;
  readonly data: Buffer;
  /** Empty, or what a layer between Consul and Raft added. */
  readonly extensions: Buffer;
}

const NOTHING = Buffer.alloc(0);

const damaged = (): never => {
  throw new ConsulFolderError('an entry of the log is damaged');
};

const mapOf = (value: PackedValue | undefined): PackedMap => (value instanceof Map ? value : damaged());

/** In `raft.db`: a MessagePack structure. */
export const entryFromBolt = (value: Buffer): LogEntry => entryFromMembers(mapOf(unpackFirst(value, 1)[0]));

/** The leader sends its followers the same structure. */
export function entryFromMembers(members: PackedMap): LogEntry {
  const number = (name: string): number => {
    const value = members.get(name) ?? 0;
    return typeof value === 'number' || typeof value === 'bigint' ? Number(value) : damaged();
  };
  const bytes = (name: string): Buffer => {
    const value = members.get(name) ?? NOTHING;
    return Buffer.isBuffer(value) ? value : damaged();
  };
  return {
    index: number('Index'),
    term: number('Term'),
    kind: number('Type'),
    data: bytes('Data'),
    extensions: bytes('Extensions'),
  };
}

/** In `wal`: the members one after another. */
export function entryFromWal(frame: Buffer): LogEntry {
  const reader = new VarintReader(frame, damaged);
  return {
    index: reader.number(),
    term: reader.number(),
    kind: reader.number(),
    data: reader.slice(),
    extensions: reader.slice(),
  };
}

/** A server in the configuration of Raft. */
export interface RaftPeer {
  readonly id: string;
  /** `host:port` */
  readonly address: string;
  readonly isVoter: boolean;
}

const CONFIGURATION = 5;
const VOTER = 0;

export const peerOf = (id: string, address: string, suffrage: unknown): RaftPeer => ({
  ...{ id, address },
  isVoter: suffrage === VOTER,
});

/** The servers that an entry names; undefined if it is no configuration. */
export function peersIn({ kind, data }: LogEntry): readonly RaftPeer[] | undefined {
  return kind === CONFIGURATION ? peersFrom(data) : undefined;
}

/** The servers of an encoded configuration. */
export function peersFrom(data: Buffer): readonly RaftPeer[] {
  const servers = mapOf(unpackFirst(data, 1)[0]).get('Servers') ?? [];
  return (Array.isArray(servers) ? servers : damaged())
    .map(mapOf)
    .map((one) => peerOf(String(one.get('ID')), String(one.get('Address')), one.get('Suffrage')));
}

/** A request: a byte with its type, then its content. */
export interface LoggedRequest {
  readonly index: number;
  readonly type: number;
  readonly content: Buffer;
}

const REQUEST = 0;
/** Set when servers that do not know the type may ignore it. */
const IGNORABLE = 0x80;
/** Starts the extensions of a checksum over the log, which is no request. */
const CHECKSUM_START = Buffer.from('03a59203d6f9d1af', 'hex');
/** Parts of large requests that are collected at a time. */
const PARTS_BYTES_MAX = 256 << 20;

/** Puts requests together again that were too large for one entry. */
export class RequestReader {
  private readonly partial = new Map<string, (Buffer | undefined)[]>();
  private bytes = 0;
  private term = 0;

  /** `begun` has the parts in the snapshot that precedes the log. */
  constructor(begun: readonly RequestPart[]) {
    for (const part of begun) this.join(part);
  }

  /** Whether a request has begun and is not complete. */
  get hasParts(): boolean {
    return this.partial.size > 0;
  }

  /** Undefined: the entry is none, or more parts follow. */
  read({ index, term, kind, data, extensions }: LogEntry): LoggedRequest | undefined {
    if (kind !== REQUEST || extensions.subarray(0, 8).equals(CHECKSUM_START)) return undefined;
    const whole = extensions.length === 0 ? data : this.join({ term, data, ...partOf(extensions) });
    if (whole === undefined) return undefined;
    if (whole.length === 0) throw new ConsulFolderError(`entry ${index} of the log is empty`);
    return { index, type: whole[0]! & ~IGNORABLE, content: whole.subarray(1) };
  }

  private join({ term, operation, at, count, data }: RequestPart): Buffer | undefined {
    // A leader that was deposed while it wrote them starts again, with another number.
    if (term !== this.term) this.forget();
    this.term = term;
    if (count > PARTS_MAX) throw new ConsulFolderError(`a request in the log has ${count} parts`);
    const parts = this.partial.get(operation) ?? Array.from({ length: count }, () => undefined);
    this.bytes += data.length;
    if (at >= parts.length || this.bytes > PARTS_BYTES_MAX)
      throw new ConsulFolderError('a large request in the log is damaged');
    parts[at] = data;
    this.partial.set(operation, parts);
    if (parts.includes(undefined)) return undefined;
    this.partial.delete(operation);
    const whole = Buffer.concat(parts as Buffer[]);
    this.bytes -= whole.length;
    return whole;
  }

  private forget(): void {
    this.partial.clear();
    this.bytes = 0;
  }
}

/** More would be a request of several gigabytes. */
const PARTS_MAX = 10_000;

/** `ChunkInfo` of go-raftchunking, a protobuf message. */
function partOf(extensions: Buffer): Pick<RequestPart, 'operation' | 'at' | 'count'> {
  const fields = new Map<bigint, bigint>();
  for (const reader = new VarintReader(extensions, damaged); !reader.isAtEnd;) {
    const tag = reader.uint64();
    if ((tag & 7n) === 0n) fields.set(tag >> 3n, reader.uint64());
    else reader.slice();
  }
  const count = Number(fields.get(3n) ?? 0n);
  return { operation: String(fields.get(1n) ?? 0n), at: Number(fields.get(2n) ?? 0n), count };
}
