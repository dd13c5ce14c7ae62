import { STATUS_CODES, type ServerResponse } from 'node:http';
import { declareSize, ownedBuffer, systemClock } from '@tribune/platform';
import { arePlain, validHeaders } from '@tribune/platform/http';
import { HttpResponse } from './http-response';

/** Longer bodies are not copied into one buffer with the headers. */
const BODY_BYTES_MAX = declareSize({ name: 'catalog-api.copiedBodyBytes', default: 16_384, min: 128 });

/**
 * An answer to many requests, with headers and body in one buffer, so that it is sent with a single write. Encoding the headers
 * for each request would take a fifth of the time of a read.
 */
export class EncodedAnswer {
  private bytes: Buffer | undefined;
  /** The second of the `Date` header. */
  private second = 0;
  private readonly headers: readonly string[];

  constructor(
    private readonly status: number,
    headers: readonly string[],
    private readonly body: string | Buffer,
  ) {
    this.headers = arePlain(headers) ? headers : validHeaders(headers);
  }

  static fits(bodyBytes: number): boolean {
    return !BODY_BYTES_MAX.isExceededBy(bodyBytes);
  }

  send(response: ServerResponse): void {
    if (response instanceof HttpResponse && response.takesEncoded) return response.sendEncoded(this.encoded());
    response.writeHead(this.status, [...this.headers]);
    response.end(this.body);
  }

  /** Returns the whole response for a connection that stays open. */
  private encoded(): Buffer {
    const now = systemClock.wallMs();
    const second = Math.trunc(now / 1000);
    if (!this.bytes || second !== this.second) {
      this.bytes = ownedBuffer(Buffer.concat([Buffer.from(this.head(now)), Buffer.from(this.body as string)]));
      this.second = second;
    }
    return this.bytes;
  }

  /** The headers that Node adds for a connection that stays open. */
  private head(now: number): string {
    let head = `HTTP/1.1 ${this.status} ${STATUS_CODES[this.status]}\r\n`;
    for (let i = 0; i < this.headers.length; i += 2) head += `${this.headers[i]}: ${this.headers[i + 1]}\r\n`;
    return `${head}Date: ${new Date(now).toUTCString()}\r\nConnection: keep-alive\r\n\r\n`;
  }
}
