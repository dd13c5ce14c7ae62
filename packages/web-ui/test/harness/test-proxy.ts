import { once } from 'node:events';
import { createServer, request, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';

/** A reverse proxy with the faults that a test needs. */
export class TestProxy {
  /** It passes a response on only when that has ended. */
  isBuffering = false;
  /** It responds with 502, as if the agent were away. */
  isCutOff = false;
  /** It drops `?once`, which a server of 0.6.0 does not know. */
  dropsOnce = false;
  private readonly server: Server;

  private constructor(private readonly agentUrl: string) {
    this.server = createServer((asked, response) => this.pass(asked, response));
  }

  static async before(agentUrl: string): Promise<TestProxy> {
    const proxy = new TestProxy(agentUrl);
    await once(proxy.server.listen(0, '127.0.0.1'), 'listening');
    return proxy;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  close(): void {
    this.server.close().closeAllConnections();
  }

  private pass(asked: IncomingMessage, response: ServerResponse): void {
    if (this.isCutOff) return void response.writeHead(502).end();
    const { method, headers } = asked;
    const path = this.dropsOnce ? asked.url!.replace('&once=', '') : asked.url;
    const passed = request(this.agentUrl + path, { method, headers, agent: false }, (answer) => {
      const begin = (): ServerResponse => response.writeHead(answer.statusCode!, answer.headers);
      answer.on('error', () => response.destroy());
      if (!this.isBuffering) answer.pipe(begin());
      else
        buffer(answer).then(
          (body) => begin().end(body),
          () => undefined,
        );
    });
    passed.on('error', () => response.destroy());
    response.on('close', () => passed.destroy());
    asked.pipe(passed);
  }
}
