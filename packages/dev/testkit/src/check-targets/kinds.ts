/** The kinds of checks that open a TCP connection, each with a target that works. */
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { createServer as createHttp2Server, type IncomingHttpHeaders, type ServerHttp2Stream } from 'node:http2';
import type { Serve, Target } from './target';

export interface Kind {
  readonly name: string;
  readonly speaks: 'nothing' | 'http1' | 'http2' | 'grpc' | 'ping';
  readonly hasTls: boolean;
  readonly fields: (address: string) => object;
}

/** @param cut closes the whole connection */
export type Page = (request: IncomingMessage, response: ServerResponse, cut: () => void) => unknown;
export type Call = (stream: ServerHttp2Stream, headers: IncomingHttpHeaders, cut: () => void) => unknown;

export const urlOf = ({ hasTls }: Pick<Kind, 'hasTls'>, address: string): string =>
  `${hasTls ? 'https' : 'http'}://${address}`;

const plainAndTls = (name: string, speaks: Kind['speaks'], fields: (at: string, hasTls: boolean) => object): Kind[] =>
  [false, true].map((hasTls) => ({
    name: hasTls ? `${name} with TLS` : name,
    speaks,
    hasTls,
    fields: (address) => ({ ...fields(address, hasTls), TLSSkipVerify: hasTls }),
  }));

const httpFields = (address: string, hasTls: boolean): object => ({ HTTP: `${urlOf({ hasTls }, address)}/` });

export const KINDS: readonly Kind[] = [
  ...plainAndTls('HTTP', 'http1', httpFields),
  ...plainAndTls('HTTP/2', 'http2', httpFields).filter(({ hasTls }) => hasTls),
  ...plainAndTls('TCP', 'nothing', (TCP, TCPUseTLS) => ({ TCP, TCPUseTLS })),
  ...plainAndTls('gRPC', 'grpc', (GRPC, GRPCUseTLS) => ({ GRPC, GRPCUseTLS })),
  ...plainAndTls('H2PING', 'ping', (H2PING, H2PingUseTLS) => ({ H2PING, H2PingUseTLS })),
];

const PROTOCOLS = { nothing: undefined, http1: 'http/1.1', http2: 'h2', grpc: 'h2', ping: 'h2' } as const;

/** Listens for checks of a kind, with TLS if it has that. */
export const listenFor = (kind: Kind, target: Target, serve: Serve): Promise<string> =>
  target.listen(kind.hasTls ? target.secured(serve, PROTOCOLS[kind.speaks]) : serve);

export const pages =
  ({ speaks }: Pick<Kind, 'speaks'>, page: Page): Serve =>
  (socket) => {
    const server = speaks === 'http2' ? createHttp2Server() : createServer();
    server.on('request', (request: IncomingMessage, response: ServerResponse) =>
      page(request, response, () => socket.destroy()),
    );
    server.emit('connection', socket);
  };

export const calls =
  (call: Call): Serve =>
  (socket) =>
    createHttp2Server()
      .on('stream', (stream: ServerHttp2Stream, headers) =>
        call(stream.on('error', () => undefined).resume(), headers, () => socket.destroy()),
      )
      .emit('connection', socket);

export const GRPC_HEAD = { 'content-type': 'application/grpc' };
/** A `HealthCheckResponse` in its frame. 1 is SERVING. */
export const healthMessage = (status: number): Buffer => Buffer.of(0, 0, 0, 0, 2, 8, status);

export function respond(stream: ServerHttp2Stream, message = healthMessage(1), code = 0, head = {}): void {
  stream.respond({ ...GRPC_HEAD, ...head }, { waitForTrailers: true });
  stream.once('wantTrailers', () => stream.sendTrailers({ 'grpc-status': code })).end(message);
}

export function working(kind: Kind): Serve {
  if (kind.speaks === 'nothing') return (socket) => socket.on('end', () => socket.end()).resume();
  if (kind.speaks === 'grpc' || kind.speaks === 'ping') return calls((stream) => respond(stream));
  return pages(kind, (_, response) => response.end('fine'));
}
