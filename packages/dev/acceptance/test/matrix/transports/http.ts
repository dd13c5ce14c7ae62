import { Agent as Pool, request as httpRequest } from 'node:http';
import { connect, type ClientHttp2Session } from 'node:http2';
import type { Readable } from 'node:stream';
import { WAIT_MAX_MS } from '@tribune/testkit';
import { headerOptions, type Agent, type Request, type Response } from './messages';
import { allPages } from './pages';
import { withinTimeLimits } from './time-limits';

/** An event stream sends this comment when it has been idle, so its presence depends on timing. */
const KEEPALIVE = /^:\n(id: \d+\n)?\n/gm;

export type Framing = 'HTTP/1.1' | 'chunked' | 'HTTP/2';

type Head = Pick<Response, 'status' | 'headers'>;
/** A response whose head has arrived. */
export type OpenResponse = () => Promise<Response>;

const CURL_OPTIONS = { 'HTTP/1.1': '', chunked: " -H 'Transfer-Encoding: chunked'", 'HTTP/2': ' -k --http2' };

const encoded = (body: unknown): string | Buffer | undefined =>
  body === undefined || typeof body === 'string' || Buffer.isBuffer(body) ? body : JSON.stringify(body);

/** Clients with the same address share HTTP/2 sessions, because TLS handshakes would cost more than their requests. */
const sessions = new Map<string, ClientHttp2Session>();

export function closeSessions(): void {
  for (const session of sessions.values()) session.destroy();
  sessions.clear();
}

/** The connections of one client. Requests that follow one another share a connection. */
export class HttpConnections {
  private readonly pool: Pool;

  /** `source` is the address of this machine from which the client connects. */
  constructor(private readonly source = '127.0.0.1') {
    this.pool = new Pool({ keepAlive: true, localAddress: source });
  }

  send(agent: Agent, request: Request, framing: Framing = 'HTTP/1.1'): Promise<Response> {
    return allPages(request, (page) => withinTimeLimits(async () => (await this.open(agent, page, framing))()));
  }

  async open(agent: Agent, request: Request, framing: Framing = 'HTTP/1.1'): Promise<OpenResponse> {
    const replay = (): string => this.curl(agent, request, framing);
    const fail = (cause: Error): never => {
      throw new Error(`${cause.message}: ${replay()}`, { cause });
    };
    const [head, stream] = await this.begin(agent, request, framing).catch(fail);
    return async () => {
      const bytes = await bodyOf(stream, head.status === 200 ? request.until : undefined).catch(fail);
      const text = bytes.toString();
      return { ...head, bytes, body: request.until ? text.replace(KEEPALIVE, '') : text, replay };
    };
  }

  /** Leaves it to the caller to read the body. */
  begin(agent: Agent, request: Request, framing: Framing): Promise<[Head, Readable]> {
    return framing === 'HTTP/2' ? this.overHttp2(agent, request) : this.overHttp1(agent, request, framing);
  }

  close(): void {
    this.pool.destroy();
  }

  private overHttp1({ ports }: Agent, request: Request, framing: Framing): Promise<[Head, Readable]> {
    const body = encoded(request.body);
    const length = body === undefined ? {} : { 'Content-Length': Buffer.byteLength(body) };
    const headers = { ...request.headers, ...(framing === 'chunked' ? { 'Transfer-Encoding': 'chunked' } : length) };
    const options = { host: '127.0.0.1', port: ports.http, method: request.method, path: request.target, headers };
    return new Promise((resolve, reject) => {
      const sent = httpRequest({ ...options, agent: this.pool, timeout: WAIT_MAX_MS }, (response) =>
        resolve([{ status: response.statusCode!, headers: response.headers }, response]),
      );
      sent.on('timeout', () => sent.destroy(new Error('no response')));
      sent.on('error', reject).end(body);
    });
  }

  private overHttp2(agent: Agent, { method, target, headers, body }: Request): Promise<[Head, Readable]> {
    return new Promise((resolve, reject) => {
      const all = { ':method': method, ':path': target, ...headers };
      const stream = this.sessionWith(agent).request(all, { endStream: body === undefined });
      stream.setTimeout(WAIT_MAX_MS, () => stream.destroy(new Error('no response')));
      stream.on('response', (head) => resolve([{ status: head[':status']!, headers: head }, stream]));
      stream.on('error', reject);
      if (body !== undefined) stream.end(encoded(body));
    });
  }

  private sessionWith({ ports, tls }: Agent): ClientHttp2Session {
    const name = `${this.source} ${ports.https}`;
    const known = sessions.get(name);
    if (known && !known.closed && !known.destroyed) return known;
    const session = connect(`https://127.0.0.1:${ports.https}`, { ca: tls.ca, localAddress: this.source } as object);
    // The streams of a failed session report its error.
    sessions.set(
      name,
      session.on('error', () => undefined),
    );
    return session;
  }

  private curl({ role, ports }: Agent, { method, target, headers, body }: Request, framing: Framing): string {
    const origin = framing === 'HTTP/2' ? `https://127.0.0.1:${ports.https}` : `http://127.0.0.1:${ports.http}`;
    const source = this.source === '127.0.0.1' ? '' : ` --interface ${this.source}`;
    const data = body === undefined ? '' : ` -d '${String(encoded(body)).slice(0, 400)}'`;
    return `curl -X ${method}${CURL_OPTIONS[framing]}${source}${headerOptions(headers)}${data} '${origin}${target}' # ${role}`;
  }
}

function bodyOf(stream: Readable, until: RegExp | undefined): Promise<Buffer> {
  const chunks: Buffer[] = [];
  return new Promise((resolve, reject) => {
    const finish = (): void => resolve(Buffer.concat(chunks));
    const check = (): void => {
      if (!until?.test(Buffer.concat(chunks).toString())) return;
      finish();
      stream.destroy();
    };
    stream.on('data', (chunk: Buffer) => {
      chunks.push(chunk);
      check();
    });
    stream.on('end', finish).on('error', reject);
    check();
  });
}
