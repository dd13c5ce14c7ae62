import { Agent, request as httpRequest } from 'node:http';
import { eventually, PermanentError, WAIT_MAX_MS } from '../eventually';

export interface Answer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  readonly text: string;
}

type Headers = Readonly<Record<string, string>>;

/** A small HTTP client with a connection pool per agent under test. It sends each write once. */
export class HttpClient {
  private readonly pool = new Agent({ keepAlive: true });

  constructor(
    private readonly port: number,
    private readonly timeoutMs = WAIT_MAX_MS,
    private readonly host = '127.0.0.1',
    /** Returns a better error for a failed connection, if it knows the cause. */
    private readonly explain: (error: Error) => Error = (error) => error,
  ) {}

  send(method: string, path: string, body?: string | Buffer, headers: Headers = {}): Promise<Answer> {
    return new Promise((resolve, reject) => {
      const options = {
        host: this.host,
        port: this.port,
        method,
        path,
        headers,
        agent: this.pool,
        timeout: this.timeoutMs,
      };
      const request = httpRequest(options, (response) => {
        const chunks: Buffer[] = [];
        response.on('data', (chunk: Buffer) => chunks.push(chunk));
        response.on('error', (error) => reject(this.explain(error)));
        response.on('end', () => {
          resolve({ status: response.statusCode!, headers: response.headers, text: Buffer.concat(chunks).toString() });
        });
      });
      request.on('timeout', () => request.destroy(new Error(`${method} ${path}: no answer in ${this.timeoutMs} ms`)));
      request.on('error', (error) => reject(this.explain(error)));
      request.end(body);
    });
  }

  /** Repeats a read that failed without a leader, because an overloaded machine can cause an election at any time. */
  async read(path: string, headers?: Headers): Promise<Answer> {
    const endMs = performance.now() + this.timeoutMs;
    for (;;) {
      const answer = await this.send('GET', path, undefined, headers);
      if (answer.status !== 500 || answer.text !== 'No cluster leader' || performance.now() > endMs) return answer;
    }
  }

  /** GET of JSON. Any status but 200 is an error. */
  async json<T>(path: string, headers?: Headers): Promise<T> {
    return JSON.parse(textOf(`GET ${path}`, await this.read(path, headers))) as T;
  }

  /** PUT that must succeed. */
  async put(path: string, body: unknown = '', headers?: Headers): Promise<string> {
    const data = typeof body === 'string' || Buffer.isBuffer(body) ? body : JSON.stringify(body);
    return textOf(`PUT ${path}`, await this.send('PUT', path, data, headers)).trim();
  }

  /** Follows a path with blocking queries until its JSON meets a condition, and returns that JSON. */
  async until<T>(path: string, holds: (json: T) => boolean, headers?: Headers): Promise<T> {
    let index = '0';
    const [found] = await eventually(`GET ${path} meets ${String(holds)}`, async () => {
      const query = `${path}${path.includes('?') ? '&' : '?'}index=${index}&wait=10s`;
      const answer = await this.send('GET', query, undefined, headers);
      index = String(answer.headers['x-consul-index'] ?? 0);
      const json = JSON.parse(textOf(`GET ${path}`, answer)) as T;
      return holds(json) && [json];
    });
    return found!;
  }

  /** Resolves when the agent answers a read with default consistency. It then knows a leader, and has all acknowledged writes. */
  async serves(): Promise<void> {
    await eventually('a default read', async () => (await this.send('GET', '/v1/kv/?keys')).status !== 500);
  }

  close(): void {
    this.pool.destroy();
  }
}

/** Returns the text of a successful response. A malformed or forbidden request ends a wait; an unknown token may still be on its way. */
export function textOf(request: string, { status, text }: Answer): string {
  if (status === 200) return text;
  const isPermanent = status === 400 || status === 405 || (status === 403 && text.startsWith('Permission denied'));
  throw new (isPermanent ? PermanentError : Error)(`${request}: ${status} ${text}`);
}
