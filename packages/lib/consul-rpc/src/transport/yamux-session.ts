import type { Duplex } from 'node:stream';
import { encodeHeader, FLAG, FrameReader, ProtocolError, TYPE, type FrameHeader } from './yamux-frame';
import { YamuxStream } from './yamux-stream';

/** This side opens at most this many streams. The caller of `accept` limits those that the other side opens. */
const DIALED_STREAMS_MAX = 4_096;

/** Nothing is read from a client that leaves this much of what it was sent. Bytes. */
const UNSENT_BYTES_MAX = 4 << 20;

/** Streams are numbered with 32 bits. */
const LAST_ID = 0xffff_ffff;

/** Many streams over one connection. Clients open them; at a server, each goes to `accept`. */
export class YamuxSession {
  private readonly frames = new FrameReader();
  private readonly streams = new Map<number, YamuxStream>();
  /** Whose data is arriving; undefined if the stream is gone. */
  private receiving: YamuxStream | undefined;
  private left = 0;
  /** Of the streams that were opened here. */
  private lastId = -1;
  private endsAfterBody = false;

  /** `failed` gets the reason why the connection was closed, if the client has given one. */
  constructor(
    private readonly connection: Duplex,
    private readonly accept: (stream: Duplex) => void,
    private readonly failed: (reason: string) => void,
  ) {
    connection.on('data', (bytes: Buffer) => this.receive(bytes));
    connection.resume();
    connection.on('end', () => connection.end());
    connection.on('close', () => {
      for (const stream of this.streams.values()) stream.receiveReset();
    });
  }

  /** Opens a stream. Servers open none. */
  dial(): Duplex {
    if (this.streams.size >= DIALED_STREAMS_MAX)
      throw new Error(`more than ${DIALED_STREAMS_MAX} calls at the same time`);
    this.lastId += 2;
    const stream = this.add(this.lastId);
    this.send({ type: TYPE.window, flags: FLAG.syn, stream: this.lastId, length: 0 });
    return stream;
  }

  /** False after so many streams that a new connection is needed. */
  get hasIds(): boolean {
    return this.lastId < LAST_ID;
  }

  /** Has the other side answer. */
  ping(): void {
    this.send({ type: TYPE.ping, flags: FLAG.syn, stream: 0, length: 0 });
  }

  private receive(bytes: Buffer): void {
    try {
      for (const part of this.frames.read(bytes)) {
        if (Buffer.isBuffer(part)) this.pass(part);
        else this.obey(part);
      }
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      this.failed(error.message);
      this.connection.destroy();
    }
    this.holdBack();
  }

  private pass(piece: Buffer): void {
    this.receiving?.receive(piece);
    this.left -= piece.length;
    if (this.left === 0 && this.endsAfterBody) this.receiving?.receiveEnd();
  }

  private obey(header: FrameHeader): void {
    if (header.type === TYPE.ping) return this.answerPing(header);
    if (header.type === TYPE.goAway) return;
    if (header.flags & FLAG.syn) this.open(header.stream);
    const stream = this.streams.get(header.stream);
    if (header.flags & FLAG.rst) stream?.receiveReset();
    const ends = (header.flags & FLAG.fin) !== 0;
    if (header.type === TYPE.window) {
      stream?.widen(header.length);
      if (ends) stream?.receiveEnd();
      return;
    }
    stream?.expect(header.length);
    this.receiving = stream;
    this.left = header.length;
    this.endsAfterBody = ends;
    if (ends && header.length === 0) stream?.receiveEnd();
  }

  private answerPing({ flags, length }: FrameHeader): void {
    if (flags & FLAG.syn) this.send({ type: TYPE.ping, flags: FLAG.ack, stream: 0, length });
  }

  private open(id: number): void {
    if (id % 2 === 0 || this.streams.has(id)) throw new ProtocolError(`yamux: stream ${id} cannot be opened`);
    const stream = this.add(id);
    // At once: an answer can take minutes, and the client waits for this for a little more than one.
    this.send({ type: TYPE.window, flags: FLAG.ack, stream: id, length: 0 });
    this.accept(stream);
  }

  private add(id: number): YamuxStream {
    const stream = new YamuxStream(id, (header, body, sent) => this.send(header, body, sent));
    this.streams.set(id, stream);
    stream.once('close', () => this.streams.delete(id));
    return stream;
  }

  private send(header: FrameHeader, body?: Buffer, sent?: () => void): void {
    const { connection } = this;
    if (!connection.writable) return;
    if (!body) return void connection.write(encodeHeader(header));
    connection.cork();
    connection.write(encodeHeader(header));
    connection.write(body, sent && ((error) => error ?? sent()));
    connection.uncork();
  }

  private holdBack(): void {
    const { connection } = this;
    if (connection.writableLength <= UNSENT_BYTES_MAX || connection.isPaused()) return;
    connection.pause();
    connection.once('drain', () => connection.resume());
  }
}
