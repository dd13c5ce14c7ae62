import { entryFromMembers, type LogEntry, type Position } from '@tribune/consul-data/follower';
import { MsgpackWriter, type PackedMap } from '@tribune/formats/msgpack';

/** The byte before each request. The first five are those of hashicorp/raft; only Tribune's servers exchange the others. */
export const REQUEST = { append: 0, vote: 1, snapshot: 2, timeoutNow: 3, preVote: 4, handover: 64, begin: 65 } as const;

/** The version of Raft's protocol since Consul 1.0. */
const PROTOCOL_VERSION = 3;

export type Field = boolean | number | string | Uint8Array | Fields | readonly Field[];
export interface Fields {
  readonly [name: string]: Field;
}

export interface Sender {
  readonly id: string;
  /** `host:port` of server RPC. */
  readonly address: string;
}

/** Consul skips the member `Tribune`, by which Tribune's servers recognize each other. */
export const headerOf = ({ id, address }: Sender): Fields => ({
  ProtocolVersion: PROTOCOL_VERSION,
  ID: id,
  Addr: address,
  Tribune: true,
});

export function packed(writer: MsgpackWriter, value: Field): MsgpackWriter {
  if (typeof value === 'boolean') return writer.flag(value);
  if (typeof value === 'number') return writer.integer(value);
  if (typeof value === 'string' || value instanceof Uint8Array) return writer.raw(value);
  if (Array.isArray(value)) return (value as readonly Field[]).reduce(packed, writer.array(value.length));
  const members = Object.entries(value as Fields);
  return members.reduce((next, [name, member]) => packed(next.raw(name), member), writer.map(members.length));
}

/** A request or a response. A missing member has its zero value, as in Go. */
export class Message {
  constructor(private readonly members: PackedMap) {}

  number(name: string): number {
    return Number(this.members.get(name) ?? 0);
  }

  flag(name: string): boolean {
    return this.members.get(name) === true;
  }

  bytes(name: string): Buffer {
    const value = this.members.get(name);
    return Buffer.isBuffer(value) ? value : Buffer.alloc(0);
  }

  text(name: string): string {
    return this.bytes(name).toString();
  }

  get term(): number {
    return this.number('Term');
  }

  /** Older versions of Consul name the sender only by its role. */
  get senderAddress(): string {
    return this.text('Addr') || this.text('Leader') || this.text('Candidate');
  }

  get isFromTribune(): boolean {
    return this.flag('Tribune');
  }

  get previous(): Position {
    return { index: this.number('PrevLogEntry'), term: this.number('PrevLogTerm') };
  }

  get last(): Position {
    return { index: this.number('LastLogIndex'), term: this.number('LastLogTerm') };
  }

  get entries(): readonly LogEntry[] {
    return ((this.members.get('Entries') ?? []) as readonly PackedMap[]).map(entryFromMembers);
  }
}

export const entryFields = ({ index, term, kind, data, extensions }: LogEntry): Fields => ({
  Index: index,
  Term: term,
  Type: kind,
  Data: data,
  Extensions: extensions,
});
