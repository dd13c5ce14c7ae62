import type { ServerResponse } from 'node:http';
import { Socket } from 'node:net';
import type { CachedResponse, HitListener, RequestHead, Shortcut } from './cached-response';
import { HttpResponse } from './http-response';

/** Reading a connection in JavaScript slows down its other requests, so that starts after this many cache hits. */
export const HITS_MIN = 8;
const REQUESTS_MAX = 1_024;
const REQUEST_BYTES_MAX = 2_048;

/**
 * Responds to bytes that Node's HTTP parser has read before, without parsing them again. A third of the time of a cached read
 * goes into the request and response objects. Nothing is parsed here: all other bytes still go to Node's parser.
 */
export class RepeatedRequests {
  /** The keys are the requests' bytes, one character for each. */
  private readonly parsed = new Map<string, RequestHead>();
  private readonly hits = new WeakMap<Socket, number>();
  private readonly connections = new Map<Socket, Connection>();

  constructor(private readonly shortcut: Shortcut) {}

  /** Takes note of a parsed request that has a cached response. It must be called while the parser runs. */
  readonly hit: HitListener = (request, response) => {
    const { socket } = request;
    if (!(socket instanceof Socket && response instanceof HttpResponse && response.takesEncoded)) return undefined;
    const connection = this.connections.get(socket);
    if (connection) this.remember(request, connection);
    else this.count(socket);
    return connection?.isUnconfirmed ? 'unconfirmed' : undefined;
  };

  /** Gives waiting requests to the parser. A stopping server's responses end their connections, so it gets no further hits. */
  stop(): void {
    this.parsed.clear();
    for (const connection of this.connections.values()) connection.release();
  }

  private remember({ url, headers, rawHeaders }: RequestHead, connection: Connection): void {
    const head = { url, headers, rawHeaders };
    const text = textOf(head);
    if (text.length > REQUEST_BYTES_MAX || !connection.endsRequest(text)) return;
    if (this.parsed.size >= REQUESTS_MAX) this.parsed.clear();
    this.parsed.set(text, head);
  }

  private count(socket: Socket): void {
    const hits = (this.hits.get(socket) ?? 0) + 1;
    this.hits.set(socket, hits);
    // Node resumes a paused connection in a later tick, and only while its parser does the reading.
    if (hits % HITS_MIN === 0) setImmediate(() => this.take(socket));
  }

  private take(socket: Socket): void {
    if (socket.destroyed || socket.isPaused() || this.connections.has(socket)) return;
    this.connections.set(socket, new Connection(socket, this.find));
    socket.once('close', () => this.connections.delete(socket));
  }

  private readonly find = (bytes: Buffer): CachedResponse | undefined => {
    const request = bytes.length <= REQUEST_BYTES_MAX && this.parsed.get(bytes.toString('latin1'));
    return request ? this.shortcut(request) : undefined;
  };
}

/** Returns a request as HTTP libraries write it. */
function textOf({ url, rawHeaders }: RequestHead): string {
  let text = `GET ${url} HTTP/1.1\r\n`;
  for (let i = 0; i < rawHeaders.length; i += 2) text += `${rawHeaders[i]}: ${rawHeaders[i + 1]}\r\n`;
  return `${text}\r\n`;
}

interface Found {
  readonly cached: CachedResponse;
  readonly confirmed: boolean | Promise<boolean>;
}

/** Sees the bytes of one connection before the parser does. */
class Connection {
  /** The parser is reading a request whose cached response could not be confirmed. Another attempt would only delay it. */
  isUnconfirmed = false;
  private readonly parser: (bytes: Buffer) => void;
  /** While this is false, the next bytes may belong to a body or to an unfinished request, whatever they look like. */
  private isBetweenRequests = false;
  private parsing: Buffer | undefined;
  /** This request waits for its fence. */
  private waiting: Buffer | undefined;

  constructor(
    private readonly socket: Socket & { readonly _httpMessage?: ServerResponse | null },
    private readonly find: (bytes: Buffer) => CachedResponse | undefined,
  ) {
    this.parser = socket.listeners('data')[0] as (bytes: Buffer) => void;
    socket.on('data', (bytes: Buffer) => this.receive(bytes)).removeListener('data', this.parser);
    socket.prependListener('end', () => this.release());
  }

  /** Whether the bytes that the parser is reading are exactly this request, so that the next ones begin a new request. */
  endsRequest(text: string): boolean {
    return (this.isBetweenRequests = this.parsing?.length === text.length && this.parsing.toString('latin1') === text);
  }

  /** Gives a waiting request to the parser. */
  release(): void {
    if (this.waiting) this.parse(this.waiting);
  }

  /** Whether all earlier requests have had their responses. */
  private get isIdle(): boolean {
    const { socket } = this;
    return this.isBetweenRequests && !socket._httpMessage && socket.writable && socket.writableLength === 0;
  }

  private receive(bytes: Buffer): void {
    if (this.waiting) return this.parse(Buffer.concat([this.waiting, bytes]));
    const found = this.isIdle ? this.lookUp(bytes) : undefined;
    if (!found) return this.parse(bytes);
    const { cached, confirmed } = found;
    if (typeof confirmed === 'boolean') return this.respond(bytes, cached, confirmed);
    this.waiting = bytes;
    confirmed
      .then((isCurrent) => this.waiting === bytes && this.respond(bytes, cached, isCurrent))
      .catch(() => this.socket.destroy());
  }

  private lookUp(bytes: Buffer): Found | undefined {
    try {
      const cached = this.find(bytes);
      return cached?.encoded && { cached, confirmed: cached.confirm() };
    } catch {
      // The normal path reports the error.
      return undefined;
    }
  }

  private respond(request: Buffer, cached: CachedResponse, isCurrent: boolean): void {
    if (!isCurrent || !this.socket.writable) return this.parse(request, !isCurrent);
    this.waiting = undefined;
    cached.count();
    this.socket.write(cached.encoded!.encoded());
  }

  private parse(bytes: Buffer, isUnconfirmed = false): void {
    this.isUnconfirmed = isUnconfirmed;
    this.waiting = undefined;
    this.isBetweenRequests = false;
    // Node gives the parser of a closed connection to another one.
    if (this.socket.destroyed) return;
    this.parsing = bytes;
    this.parser(bytes);
    this.parsing = undefined;
  }
}
