import { request, type IncomingMessage } from 'node:http';
import { Duplex } from 'node:stream';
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

/** A connection that carries one short request at a time. */
export class ShortConnection {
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

  private receive(bytes: Buffer): void {
    const { listener, socket } = this;
    if (!listener) return void socket.destroy();
    const response = this.parser ? undefined : decodeShortResponse(bytes);
    if (response) {
      this.finish();
      return listener.whole(response);
    }
    this.parser ??= this.parserFor(listener);
    if (!this.parser.push(bytes)) socket.pause();
  }

  /** `node:http` parses only responses to its own requests, so it sends one that is discarded. */
  private parserFor(listener: ResponseListener): Duplex {
    const { socket } = this;
    const parser = new Duplex({
      read: () => this.parser === parser && socket.resume(),
      write: (_bytes, _encoding, done) => done(),
    });
    let response: IncomingMessage | undefined;
    request({ createConnection: () => parser })
      .once('response', (begun) => listener.streamed((response = begun)))
      .on('error', (error) => !response && this.listener === listener && listener.failed(error, true))
      .end();
    parser.once('finish', () => parser.destroy());
    parser.once('close', () => {
      if (response?.complete && response.headers.connection !== 'close' && !socket.destroyed) this.finish();
      else socket.destroy();
    });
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
