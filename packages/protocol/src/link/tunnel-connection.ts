import { request, type IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { VirtualSocket } from '../grpc/virtual-socket';
import { decodeShortResponse, type ShortResponse } from './short-message';

/** One of the methods is called once, unless the request is cancelled first. */
export interface ResponseListener {
  /** The request is sent again if it fails. @default false */
  readonly repeats?: boolean;
  whole(response: ShortResponse): void;
  /** The response is long or has another form, and its body is still to be read. */
  streamed(response: IncomingMessage): void;
  /** @param wasSent false if no server could be reached */
  failed(error: Error, wasSent: boolean): void;
}

/** `node:http` uses this instead of the connection, and destroys it after one response. */
export type LentStream = VirtualSocket & { isReusable?: boolean };

/** A connection that carries one request at a time. */
export class TunnelConnection {
  private listener: ResponseListener | undefined;
  /** While `node:http` parses a response, it reads from this stream. */
  private parser: Duplex | undefined;

  constructor(
    readonly socket: Duplex,
    /** Is called when a response is complete and the next request can be sent. */
    private readonly onIdle: () => void,
  ) {
    socket.on('data', (bytes: Buffer) => this.receive(bytes));
    socket.on('end', () => socket.destroy());
    // The event `close` follows each error.
    socket.on('error', () => undefined).on('close', () => this.closed());
  }

  /** Closing the connection would only make its request go to another server. */
  get isRepeatable(): boolean {
    return this.listener?.repeats === true && !this.parser;
  }

  send(bytes: Buffer, listener: ResponseListener): void {
    this.listener = listener;
    this.socket.write(bytes);
  }

  /** Closes the connection if it still serves this listener, so that the server stops its work. */
  cancel(listener: ResponseListener): void {
    if (this.listener !== listener) return;
    this.listener = undefined;
    this.parser?.destroy();
    this.socket.destroy();
  }

  /** Gives the connection to `node:http` for one request. With `isSent`, what that writes is discarded. */
  lend(isSent = false): LentStream {
    const { socket } = this;
    const stream: LentStream = new VirtualSocket({
      read: () => this.parser === stream && socket.resume(),
      writev: (parts, done) => {
        stream.noteActivity();
        if (isSent) done();
        else socket.write(Buffer.concat(parts.map(({ chunk }) => chunk as Buffer)), done);
      },
      destroy: (error, done) => {
        if (stream.isReusable && !socket.destroyed) this.finish();
        else socket.destroy();
        done(error);
      },
    });
    stream.once('finish', () => stream.destroy());
    return (this.parser = stream);
  }

  private receive(bytes: Buffer): void {
    const { listener, socket } = this;
    if (this.parser) return void (this.parser.push(bytes) || socket.pause());
    if (!listener) return void socket.destroy();
    const response = decodeShortResponse(bytes);
    if (!response) return void (this.parserFor(listener).push(bytes) || socket.pause());
    this.finish();
    listener.whole(response);
  }

  /** `node:http` parses only responses to its own requests, so it sends one that is discarded. */
  private parserFor(listener: ResponseListener): Duplex {
    const parser = this.lend(true);
    let hasBegun = false;
    request({ createConnection: () => parser })
      .once('response', (response) => {
        hasBegun = true;
        response.prependOnceListener('end', () => (parser.isReusable = response.headers.connection !== 'close'));
        listener.streamed(response);
      })
      .on('error', (error) => !hasBegun && this.listener === listener && listener.failed(error, true))
      .end();
    return parser;
  }

  private finish(): void {
    if (this.parser) this.socket.resume();
    this.listener = this.parser = undefined;
    this.onIdle();
  }

  private closed(): void {
    if (this.parser) this.parser.push(null);
    else this.listener?.failed(new Error('socket hang up'), true);
  }
}
