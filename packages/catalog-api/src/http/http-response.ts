import { ServerResponse, type IncomingMessage, type OutgoingHttpHeader, type OutgoingHttpHeaders } from 'node:http';
import { arePlain, headerValue, validHeaders } from '@tribune/platform/http';

const NOTHING = Buffer.alloc(0);

type Headers = OutgoingHttpHeaders | OutgoingHttpHeader[];

/** A response of an {@link HttpServer}, which can also be sent as bytes that contain its headers. */
export class HttpResponse<Request extends IncomingMessage = IncomingMessage> extends ServerResponse<Request> {
  private isHeld = false;
  private held: Buffer | undefined;

  /** The server is stopping: the response has `Connection: close`. */
  protected get isLast(): boolean {
    return false;
  }

  /** Values in a list are text, and are sent as UTF-8. */
  override writeHead(status: number, reason?: string, headers?: Headers): this;
  override writeHead(status: number, headers?: Headers): this;
  override writeHead(status: number, ...rest: never[]): this {
    if (this.isLast) this.shouldKeepAlive = false;
    const headers: readonly string[] | undefined = rest.at(-1);
    if (!Array.isArray(headers) || arePlain(headers)) return super.writeHead(status, ...rest);
    super.writeHead(status, ...rest.with(-1, validHeaders(headers).map(headerValue) as never));
    // Sends the headers as they are. With a string behind them, Node would encode them once more.
    this.write(NOTHING);
    return this;
  }

  /** Whether it is the next response on a connection that stays open, so that the headers do not depend on the request. */
  get takesEncoded(): boolean {
    const { req, socket } = this;
    return (
      !this.headersSent &&
      !this.isLast &&
      this.shouldKeepAlive &&
      req.httpVersion === '1.1' &&
      (req.method === 'GET' || (req.complete && req.method !== 'HEAD')) &&
      socket !== null &&
      !socket.destroyed &&
      socket.writableCorked === 0
    );
  }

  /** An encoded response waits until {@link release}. */
  hold(): void {
    this.isHeld = true;
  }

  release(): void {
    this.isHeld = false;
    if (this.held) this.sendEncoded(this.held);
  }

  /** Sends headers and body. Node's server continues with the next request on the connection at `finish`. */
  sendEncoded(bytes: Buffer): void {
    if (this.isHeld) return void (this.held = bytes);
    this.socket!.write(bytes, (error) => {
      if (!error) this.emit('finish');
    });
  }
}

/** A response whose end is that of its connection. HTTP/2 has frames in the place of chunks. */
export class UnchunkedResponse<Request extends IncomingMessage = IncomingMessage> extends HttpResponse<Request> {
  override useChunkedEncodingByDefault = false;
}
