import { constants, type IncomingHttpHeaders, type OutgoingHttpHeaders, type ServerHttp2Stream } from 'node:http2';
import type { Socket } from 'node:net';
import { systemClock } from '@tribune/platform';
import { escapedTarget, InnerConnection } from './inner-connection';

/** After a complete answer, a client that is still sending has this time to stop. */
const LINGER_MS = 2_000;
/** These belong to a connection of HTTP/1, and are errors in HTTP/2. */
const HOP_HEADERS = new Set([
  'connection',
  'keep-alive',
  'proxy-connection',
  'te',
  'transfer-encoding',
  'upgrade',
  'http2-settings',
]);
const NOTHING = Buffer.alloc(0);

/**
 * One stream of HTTP/2 as a connection with one request of HTTP/1.1, so that every handler and limit works as for any other client. Since no
 * second request can follow on it, nothing can be smuggled.
 */
export class Http2Exchange extends InnerConnection {
  /** HTTP/2 is served only over TLS. */
  readonly encrypted = true;

  /** @param head the result of {@link requestHead} */
  constructor(
    client: Pick<Socket, 'remoteAddress' | 'remotePort' | 'localAddress'>,
    stream: ServerHttp2Stream,
    head: RequestHead,
  ) {
    const answer = new Answer(stream);
    super(client, {
      write: (bytes, done) => answer.write(bytes, done),
      end: (done) => answer.end(done),
      close: () => answer.close(),
      resume: () => stream.resume(),
    });
    stream.once('close', () => this.destroy());
    this.push(head.text, 'latin1');
    stream.on('data', (bytes: Buffer) => {
      if (this.writableEnded || this.destroyed || bytes.length === 0) return;
      if (!this.push(head.isChunked ? chunkOf(bytes) : bytes)) stream.pause();
    });
    // A stream that is reset ends, too. Its body is incomplete, and must not be taken for the whole.
    if (head.isChunked) stream.once('end', () => stream.closed || stream.destroyed || this.push('0\r\n\r\n'));
  }
}

export interface RequestHead {
  readonly text: string;
  /** The length of the body is not known in advance. */
  readonly isChunked: boolean;
}

/** Returns undefined for a request that HTTP/1.1 cannot express. nghttp2 holds the body to its `content-length`. */
export function requestHead(
  headers: IncomingHttpHeaders,
  raw: readonly string[],
  hasBody: boolean,
): RequestHead | undefined {
  const { ':method': method = '', ':path': path = '', ':authority': host = headers.host ?? '' } = headers;
  if (!/^[\w-]+$/.test(method) || !/^[\x21-\x7e\x80-\xff]+$/.test(path) || raw.some((one) => /[\0\r\n]/.test(one)))
    return undefined;
  const isChunked = hasBody && headers['content-length'] === undefined;
  let text = `${method} ${escapedTarget(path)} HTTP/1.1\r\nHost: ${host}\r\nConnection: close\r\n`;
  for (let at = 0; at < raw.length; at += 2) {
    const name = raw[at]!;
    if (!name.startsWith(':') && name !== 'host' && !HOP_HEADERS.has(name)) text += `${name}: ${raw[at + 1]}\r\n`;
  }
  return { text: `${text}${isChunked ? 'Transfer-Encoding: chunked\r\n' : ''}\r\n`, isChunked };
}

const chunkOf = (bytes: Buffer): Buffer =>
  Buffer.concat([Buffer.from(`${bytes.length.toString(16)}\r\n`), bytes, Buffer.from('\r\n')]);

/** Sends the bytes of an answer of HTTP/1.1 without chunks, as this server has written them, to a stream. */
class Answer {
  private head: Buffer = NOTHING;
  private isComplete = false;

  constructor(private readonly stream: ServerHttp2Stream) {}

  write(bytes: Buffer, done: () => void): void {
    const body = this.isOpen && !this.stream.headersSent ? this.afterHead(bytes) : bytes;
    if (body.length > 0 && this.isOpen && !this.stream.writableEnded) this.stream.write(body, () => done());
    else done();
  }

  end(done: () => void): void {
    const { stream } = this;
    this.isComplete = stream.headersSent;
    if (!this.isComplete) this.close();
    else if (this.isOpen) stream.end().resume();
    if (this.isOpen && !stream.endAfterHeaders && !stream.readableEnded) {
      const linger = systemClock.setTimer(LINGER_MS, () => stream.close());
      stream.once('close', () => linger.cancel());
    }
    done();
  }

  /** A reset tells the client that the rest is missing. `stream.close` would end the answer first, as if it were complete. */
  close(): void {
    if (!this.isComplete) this.stream.destroy(new Error('the answer was cut off'));
  }

  private get isOpen(): boolean {
    return !this.stream.closed && !this.stream.destroyed;
  }

  private afterHead(bytes: Buffer): Buffer {
    const all = this.head.length === 0 ? bytes : Buffer.concat([this.head, bytes]);
    const end = all.indexOf('\r\n\r\n');
    this.head = end < 0 ? all : NOTHING;
    if (end < 0) return NOTHING;
    const headers = headersOf(all.toString('latin1', 0, end));
    const rest = all.subarray(end + 4);
    try {
      if (headers[constants.HTTP2_HEADER_STATUS] !== 100) this.stream.respond(headers);
      else this.stream.additionalHeaders(headers);
    } catch (error) {
      this.stream.destroy(error as Error);
    }
    return this.stream.headersSent || !this.isOpen ? rest : this.afterHead(rest);
  }
}

function headersOf(head: string): OutgoingHttpHeaders {
  const [status = '', ...lines] = head.split('\r\n');
  const headers: OutgoingHttpHeaders = Object.create(null);
  headers[constants.HTTP2_HEADER_STATUS] = Number(status.slice(9, 12));
  for (const line of lines) {
    const colon = line.indexOf(':');
    const [name, value] = [line.slice(0, colon).toLowerCase(), line.slice(colon + 1).trimStart()];
    if (HOP_HEADERS.has(name)) continue;
    const earlier = headers[name] as string | undefined;
    // Node refuses a list for many names, and only cookies cannot be joined.
    if (name === 'set-cookie') headers[name] = [earlier ?? [], value].flat();
    else headers[name] = earlier === undefined ? value : `${earlier}, ${value}`;
  }
  return headers;
}
