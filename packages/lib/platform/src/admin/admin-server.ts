import { createServer, type Server } from 'node:http';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import type { Readiness, Startable } from '../lifecycle/startable';
import type { Metrics } from '../metrics/metrics';
import { listenDualStack } from '../network/dual-stack';

/** A TCP port (0 lets the system choose; see {@link AdminServer.port}) or a Unix socket. */
export type AdminServerOptions = { readonly host: string; readonly port: number } | { readonly path: string };

/** `/healthz` (liveness), `/readyz` (readiness) and `/metrics`, apart from the interfaces for users. */
export class AdminServer implements Startable {
  private readonly server: Server;

  constructor(
    private readonly options: AdminServerOptions,
    private readonly collaborators: { readonly metrics: Metrics; readonly readiness: () => Readiness },
  ) {
    this.server = createServer({ requestTimeout: 10_000 }, (request, response) => {
      this.answer(request.url ?? '/').then(
        ({ status, type, body }) => response.writeHead(status, { 'content-type': type }).end(body),
        () => response.writeHead(500).end(),
      );
    });
  }

  get port(): number {
    const address = this.server.address();
    return typeof address === 'object' && address ? address.port : 0;
  }

  async start(): Promise<void> {
    if (this.server.listening) return;
    const { options } = this;
    const listen = (address: AdminServerOptions): Promise<unknown> => once(this.server.listen(address), 'listening');
    // A process that was killed leaves its socket behind.
    if ('path' in options) rmSync(options.path, { force: true });
    await ('path' in options ? listen(options) : listenDualStack(options.host, (host) => listen({ ...options, host })));
  }

  async stop(): Promise<void> {
    if (!this.server.listening) return;
    this.server.closeAllConnections();
    await new Promise((resolve) => this.server.close(resolve));
  }

  private async answer(url: string): Promise<{ status: number; type: string; body: string }> {
    const text = 'text/plain; charset=utf-8';
    switch (url.split('?')[0]) {
      case '/healthz':
        return { status: 200, type: text, body: 'ok\n' };
      case '/readyz': {
        const state = this.collaborators.readiness();
        return state.ready
          ? { status: 200, type: text, body: 'ready\n' }
          : { status: 503, type: text, body: `${state.reason}\n` };
      }
      case '/metrics':
        return { status: 200, type: 'text/plain; version=0.0.4', body: await this.collaborators.metrics.expose() };
      default:
        return { status: 404, type: text, body: '' };
    }
  }
}
