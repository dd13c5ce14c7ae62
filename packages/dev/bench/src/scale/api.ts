import { Agent, request } from 'node:http';
import { eventually, PermanentError } from '@tribune/testkit';

export interface Reply {
  /** It is 0 when no response has arrived. */
  readonly status: number;
  readonly body: string;
  readonly index: string;
}

const WAITING = { pauseMs: 200, timeoutMs: 90_000 };

/** A client of the HTTP API. After a failure it uses the next of its hosts. */
export class Api {
  private readonly connections: Agent;
  private failures = 0;

  constructor(
    private readonly hosts: readonly string[],
    private readonly port: number,
    private readonly token: string,
    keepAlive = true,
  ) {
    this.connections = new Agent({ keepAlive });
  }

  send(method: string, path: string, body?: object): Promise<Reply> {
    const { hosts, port, token, connections: agent, failures } = this;
    const target = { host: hosts[failures % hosts.length], port, method, path: `/v1${path}`, agent };
    return new Promise((resolve) => {
      const failed = ({ message }: Error): void => {
        this.failures = failures + 1;
        resolve({ status: 0, body: message, index: '' });
      };
      const sent = request({ ...target, headers: { 'x-consul-token': token } }, (response) => {
        const chunks: Buffer[] = [];
        const index = String(response.headers['x-consul-index']);
        response.on('data', (chunk: Buffer) => chunks.push(chunk)).on('error', failed);
        response.on('end', () =>
          resolve({ status: response.statusCode!, body: Buffer.concat(chunks).toString(), index }),
        );
      });
      sent.on('error', failed).end(Buffer.isBuffer(body) ? body : body && JSON.stringify(body));
    });
  }

  /** Sends a write once, and returns the parsed response. */
  async write<T>(method: string, path: string, body?: object): Promise<T> {
    return parsed(`${method} ${path}`, await this.send(method, path, body));
  }

  /** Repeats a read until it succeeds, and returns the parsed response. */
  read<T>(path: string): Promise<T> {
    const probe = async (): Promise<T> => parsed(`GET ${path}`, await this.send('GET', path));
    return eventually(`GET ${path}`, probe, WAITING);
  }
}

function parsed<T>(request: string, { status, body }: Reply): T {
  if (status === 200) return JSON.parse(body || 'null') as T;
  throw new (status === 400 ? PermanentError : Error)(`${request}: ${status} ${body}`);
}

/** Does the work for all items, a limited number at a time. */
export async function inParallel<T>(
  items: readonly T[],
  width: number,
  work: (item: T) => Promise<unknown>,
): Promise<void> {
  const left = items.values();
  const lane = async (): Promise<void> => {
    for (let next = left.next(); !next.done; next = left.next()) await work(next.value);
  };
  await Promise.all(Array.from({ length: width }, lane));
}
