import type { Socket } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import { MsgpackWriter, unpackFirst, type PackedValue } from '@tribune/formats/msgpack';
import { PROTOCOL } from '../detour';
import { MessageEnd } from '../transport/message-end';
import { encodeHeader, FLAG, FrameReader, TYPE, type FrameHeader } from '../transport/yamux-frame';
import { openConnection } from './open-connection';

/** An answer, with texts in the place of bytes. */
export interface Answer {
  readonly error: string;
  readonly body: unknown;
}

interface PendingCall {
  readonly end: MessageEnd;
  bytes: Buffer;
  /** This part of the request waits for the server's window. */
  unsent: Buffer;
  done(answer: Answer): void;
}

const PING_ID = 7;
const FIRST_WINDOW_BYTES = 256 << 10;

/** Speaks as Consul's client agents do: calls over yamux, one after the other, each on a stream of its own. */
export class ConsulClient {
  private readonly frames = new FrameReader();
  private readonly received = new Map<number, PendingCall>();
  private receiving = 0;
  private lastStream = -1;
  private pinged = (): void => undefined;

  private constructor(readonly socket: Socket) {
    socket.on('error', () => undefined);
    socket.on('data', (bytes: Buffer) => {
      for (const part of this.frames.read(bytes)) {
        if (Buffer.isBuffer(part)) this.take(part);
        else if (part.type === TYPE.data) this.receiving = part.stream;
        else if (part.type === TYPE.window) this.sendMore(part.stream, part.length);
        else if (part.type === TYPE.ping && part.length === PING_ID) this.pinged();
      }
    });
  }

  static async connect(port: number, tls?: ConnectionOptions): Promise<ConsulClient> {
    return new ConsulClient(await openConnection(port, PROTOCOL.streams, tls));
  }

  call(method: string, request: unknown): Promise<Answer> {
    const stream = (this.lastStream += 2);
    const body = new MsgpackWriter();
    pack({ Seq: stream, ServiceMethod: method }, body);
    pack(request, body);
    const bytes = body.finish();
    return new Promise((done) => {
      this.received.set(stream, { end: new MessageEnd(2), bytes: Buffer.alloc(0), unsent: bytes, done });
      this.send({ type: TYPE.window, flags: FLAG.syn, stream, length: 0 });
      this.sendMore(stream, FIRST_WINDOW_BYTES);
    });
  }

  ping(): Promise<void> {
    this.send({ type: TYPE.ping, flags: FLAG.syn, stream: 0, length: PING_ID });
    return new Promise((resolve) => (this.pinged = resolve));
  }

  send(header: FrameHeader, body: Buffer = Buffer.alloc(0)): void {
    this.socket.write(Buffer.concat([encodeHeader(header), body]));
  }

  close(): void {
    this.socket.destroy();
  }

  private sendMore(stream: number, windowBytes: number): void {
    const call = this.received.get(stream);
    const part = call?.unsent.subarray(0, windowBytes);
    if (!call || !part?.length) return;
    call.unsent = call.unsent.subarray(part.length);
    this.send({ type: TYPE.data, flags: 0, stream, length: part.length }, part);
  }

  private take(piece: Buffer): void {
    const call = this.received.get(this.receiving);
    if (!call) return;
    this.send({ type: TYPE.window, flags: 0, stream: this.receiving, length: piece.length });
    call.bytes = Buffer.concat([call.bytes, piece]);
    if (call.end.find(piece) === undefined) return;
    const [header, body] = unpackFirst(call.bytes, 2).map(plain);
    call.done({ error: (header as { readonly Error: string }).Error, body });
  }
}

/** Any value, as Go writes it. */
export function pack(value: unknown, to: MsgpackWriter): void {
  if (value === null || value === undefined) to.nil();
  else if (typeof value === 'string' || Buffer.isBuffer(value)) to.raw(value);
  else if (typeof value === 'boolean') to.flag(value);
  else if (typeof value === 'bigint' || Number.isInteger(value)) to.integer(value as number | bigint);
  else if (typeof value === 'number') to.float(value);
  else if (Array.isArray(value)) {
    to.array(value.length);
    for (const item of value) pack(item, to);
  } else {
    const members = Object.entries(value);
    to.map(members.length);
    for (const [name, member] of members) pack(member, to.raw(name));
  }
}

function plain(value: PackedValue): unknown {
  if (Buffer.isBuffer(value)) return value.toString();
  if (Array.isArray(value)) return (value as readonly PackedValue[]).map(plain);
  if (!(value instanceof Map)) return value;
  return Object.fromEntries([...value].map(([name, member]) => [name, plain(member as PackedValue)]));
}
