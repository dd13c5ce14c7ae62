import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';

export interface MockRequest {
  readonly method: string;
  readonly path: string;
  /** The query, and the fields of a form in the body. */
  readonly fields: Readonly<Record<string, string>>;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

/** A number is a status, and an object is sent as JSON. Undefined is 404. */
export type MockResponse = number | string | Buffer | object | undefined;

/** An HTTP server on loopback that stands in for a cloud's API. */
export class MockService {
  readonly requests: MockRequest[] = [];
  url = '';
  private readonly server = createServer((incoming, response) => {
    void buffer(incoming).then((body) => {
      const { method = '', url = '', headers } = incoming;
      const { pathname: path, searchParams } = new URL(url, this.url);
      const form = headers['content-type']?.includes('urlencoded') ? new URLSearchParams(body.toString()) : [];
      const request = { method, path, fields: Object.fromEntries([...searchParams, ...form]), headers, body };
      this.requests.push(request);
      const given = this.respond(request) ?? 404;
      if (typeof given === 'number') response.writeHead(given).end();
      else response.end(typeof given === 'string' || Buffer.isBuffer(given) ? given : JSON.stringify(given));
    });
  });

  constructor(public respond: (request: MockRequest) => MockResponse = () => undefined) {}

  async start(): Promise<this> {
    await once(this.server.listen(0, '127.0.0.1'), 'listening');
    this.url = `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
    return this;
  }

  stop(): void {
    this.server.close();
    this.server.closeAllConnections();
  }
}
