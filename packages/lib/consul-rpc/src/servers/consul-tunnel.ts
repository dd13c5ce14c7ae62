import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { connectionPair } from '@tribune/platform/http';
import type { Tunnel, TunnelOptions } from '@tribune/protocol';
import type { Tenancy } from '@tribune/tenancy';
import { answerTo } from './answer';
import { connectServer } from './connect-server';
import type { RemoteCalls } from './remote-calls';

export interface ConsulTunnelOptions extends Pick<TunnelOptions, 'servers' | 'security' | 'acceptMs' | 'refused'> {
  readonly datacenter: string;
  /** @default no tenants */
  readonly tenancy?: Tenancy | undefined;
}

/**
 * A datacenter of Consul, as if its servers had an HTTP API for other servers, as those of Tribune. Requests are answered inside this
 * process, by calls at one of them.
 */
export class ConsulTunnel implements Tunnel {
  private connecting: Promise<RemoteCalls> | undefined;
  private readonly connections = new Set<Duplex>();
  private readonly http = createServer((request, response) => void this.answer(request, response));

  constructor(private readonly options: ConsulTunnelOptions) {
    // The client closes what it does not use.
    this.http.keepAliveTimeout = 0;
  }

  async open(): Promise<Duplex> {
    await this.connected();
    const [here, there] = connectionPair();
    this.connections.add(there);
    there.once('close', () => this.connections.delete(there));
    this.http.emit('connection', there);
    return here;
  }

  close(): void {
    void this.connecting?.then(
      (calls) => calls.close(),
      () => undefined,
    );
  }

  /** One connection for all requests. */
  private async connected(): Promise<RemoteCalls> {
    for (;;) {
      const connecting = (this.connecting ??= this.connect());
      const calls = await connecting.catch(() => undefined);
      if (calls?.isOpen) return calls;
      if (this.connecting === connecting) this.connecting = undefined;
      if (!calls) return connecting;
    }
  }

  private async connect(): Promise<RemoteCalls> {
    const { servers, security, acceptMs = 3_000, refused } = this.options;
    let reason: unknown = new Error('no server is known');
    for (const server of servers()) {
      try {
        const calls = await connectServer(server, security, acceptMs);
        // Whoever asks next learns whether there is another server.
        calls.onceClosed(() => this.connections.forEach((one) => one.destroy()));
        return calls;
      } catch (error) {
        refused?.(server, error);
        reason = error;
      }
    }
    throw reason;
  }

  private async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const aborter = new AbortController();
    response.once('close', () => aborter.abort());
    try {
      const { datacenter } = this.options;
      const calls = await this.connected();
      const { status, headers, body } = await answerTo(request, {
        calls,
        datacenter,
        signal: aborter.signal,
        hasTenants: this.options.tenancy?.hasTenants ?? false,
      });
      response.writeHead(status, { ...headers, 'Content-Length': Buffer.byteLength(body) }).end(body);
    } catch {
      // The connection to the server is lost: whoever asks can do it again.
      response.destroy();
    }
  }
}
