import { createServer, type IncomingHttpHeaders } from 'node:http';
import { createServer as createHttp2Server } from 'node:http2';
import { once } from 'node:events';
import type { AddressInfo, Server, Socket } from 'node:net';

/** A service that answers every request with its name. */
export class AnsweringService {
  private readonly server: Server;
  private readonly sockets = new Set<Socket>();
  /** Of the last request. */
  headers: IncomingHttpHeaders = {};

  private constructor(name: string, speaksHttp2: boolean) {
    const answer = ({ headers }: { headers: IncomingHttpHeaders }, response: { end(text: string): void }): void => {
      this.headers = headers;
      response.end(name);
    };
    this.server = speaksHttp2 ? createHttp2Server(answer) : createServer({ keepAliveTimeout: 0 }, answer);
    this.server.on('connection', (socket) => this.sockets.add(socket.once('close', () => this.sockets.delete(socket))));
  }

  static async start(name: string, speaksHttp2 = false): Promise<AnsweringService> {
    const service = new AnsweringService(name, speaksHttp2);
    await once(service.server.listen(0, '127.0.0.1'), 'listening');
    return service;
  }

  get port(): number {
    return (this.server.address() as AddressInfo).port;
  }

  stop(): void {
    this.server.close();
    for (const socket of this.sockets) socket.destroy();
  }
}
