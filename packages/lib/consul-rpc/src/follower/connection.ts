import type { Duplex } from 'node:stream';
import { MsgpackWriter, unpackFirst, type PackedMap, type PackedValue } from '@tribune/formats/msgpack';
import { foregroundClock, messageOf, type Security } from '@tribune/platform';
import { dialServer } from '../servers/connect-server';
import { RemoteError } from '../servers/remote-calls';
import { MessageEnd } from '../transport/message-end';
import { ProtocolError } from '../transport/yamux-frame';
import { headerOf, Message, packed, type Fields, type Sender } from './messages';

/** The first byte of a connection for Raft. */
export const RAFT_PROTOCOL = 0x01;

/** A host that is silent for this long is regarded as down. Milliseconds. */
const CONNECT_MS = 2_000;

/** Reads bytes and MessagePack values from a connection, one after the other. */
class Incoming {
  private readonly source: AsyncIterator<Buffer>;
  private left: Buffer = Buffer.alloc(0);

  constructor(connection: Duplex) {
    this.source = (connection as AsyncIterable<Buffer>)[Symbol.asyncIterator]();
  }

  /** Undefined when the connection has ended. */
  async byte(): Promise<number | undefined> {
    return (await this.fill()) ? this.take(1)[0] : undefined;
  }

  async values(count: number): Promise<readonly PackedValue[]> {
    const end = new MessageEnd(count);
    const pieces: Buffer[] = [];
    for (let at: number | undefined; at === undefined;) {
      if (!(await this.fill())) throw new Error('EOF');
      at = end.find(this.left);
      pieces.push(this.take(at ?? this.left.length));
    }
    return unpackFirst(Buffer.concat(pieces), count);
  }

  /** The next `size` bytes. A second loop over the result continues where the first has stopped. */
  body(size: number): AsyncIterable<Buffer> {
    let missing = size;
    const next = async (): Promise<IteratorResult<Buffer>> => {
      if (missing <= 0) return { done: true, value: undefined };
      if (!(await this.fill())) throw new Error('EOF');
      const value = this.take(missing);
      missing -= value.length;
      return { done: false, value };
    };
    return { [Symbol.asyncIterator]: () => ({ next }) };
  }

  private take(count: number): Buffer {
    const taken = this.left.subarray(0, count);
    this.left = this.left.subarray(taken.length);
    return taken;
  }

  private async fill(): Promise<boolean> {
    while (this.left.length === 0) {
      const next = await this.source.next();
      if (next.done) return false;
      this.left = next.value;
    }
    return true;
  }
}

function messageIn(value: PackedValue | undefined): Message {
  if (!(value instanceof Map)) throw new ProtocolError('a message of Raft is no structure');
  return new Message(value as PackedMap);
}

/** `body` has the bytes behind a request that names their `Size`. What it throws becomes the error text of the response. */
export type RaftHandler = (type: number, request: Message, body: AsyncIterable<Buffer>) => Promise<Fields>;

/** Answers the requests of a connection in their order, until it ends. */
export async function serveRaft(connection: Duplex, self: Sender, handle: RaftHandler): Promise<void> {
  const incoming = new Incoming(connection);
  for (let type = await incoming.byte(); type !== undefined; type = await incoming.byte()) {
    const request = messageIn((await incoming.values(1))[0]);
    const body = incoming.body(request.number('Size'));
    const [error, response] = await handle(type, request, body).then(
      (fields) => ['', fields] as const,
      (thrown: unknown) => [messageOf(thrown), {}] as const,
    );
    for await (const _unread of body);
    connection.write(packed(new MsgpackWriter().raw(error), { ...headerOf(self), ...response }).finish());
  }
}

/** Sends requests to one server, one at a time, on a connection that stays open. */
export class RaftClient {
  private link: Promise<{ readonly connection: Duplex; readonly incoming: Incoming }> | undefined;
  private queue: Promise<unknown> = Promise.resolve();
  /** Whether the connection is established. */
  isOpen = false;

  constructor(
    private readonly address: string,
    private readonly self: Sender,
    private readonly security: Security,
  ) {}

  /** Whether the server accepts a connection. An open one is used for the next request. */
  connect(): Promise<boolean> {
    return this.linked().then(
      () => true,
      () => false,
    );
  }

  /** Rejects when the response is an error, or takes longer than `limitMs`. */
  ask(type: number, request: Fields, limitMs: number, body: readonly Uint8Array[] = []): Promise<Message> {
    const response = this.queue.then(() => this.exchange(type, request, limitMs, body));
    this.queue = response.catch(() => undefined);
    return response;
  }

  close(): void {
    this.link?.then(({ connection }) => connection.destroy()).catch(() => undefined);
    this.link = undefined;
  }

  private async exchange(
    type: number,
    request: Fields,
    limitMs: number,
    body: readonly Uint8Array[],
  ): Promise<Message> {
    const { connection, incoming } = await this.linked();
    const timer = foregroundClock.setTimer(limitMs, () => connection.destroy());
    try {
      connection.write(packed(new MsgpackWriter().byte(type), { ...headerOf(this.self), ...request }).finish());
      for (const piece of body) connection.write(piece);
      const [error, response] = await incoming.values(2);
      if (String(error ?? '') !== '') throw new RemoteError(String(error));
      return messageIn(response);
    } catch (error) {
      if (!(error instanceof RemoteError)) connection.destroy();
      throw error;
    } finally {
      timer.cancel();
    }
  }

  private linked(): NonNullable<RaftClient['link']> {
    if (this.link) return this.link;
    const forget = (): void => {
      if (this.link !== link) return;
      this.link = undefined;
      this.isOpen = false;
    };
    const link = dialServer(this.address, this.security, RAFT_PROTOCOL, CONNECT_MS).then((connection) => {
      this.isOpen = true;
      connection.once('close', forget).once('end', () => connection.destroy());
      // Without a reader, the end of an idle connection would go unnoticed.
      connection.on('readable', () => connection.read(0));
      return { connection, incoming: new Incoming(connection) };
    });
    link.catch(forget);
    return (this.link = link);
  }
}
