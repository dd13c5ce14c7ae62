import { createServer, type Http2Server, type ServerHttp2Stream } from 'node:http2';
import type { Socket } from 'node:net';

const UNAVAILABLE = {
  ':status': 200,
  'content-type': 'application/grpc',
  'grpc-status': '14',
  'grpc-message': 'before the cutover, this server cannot answer for peers or while it is behind the leader',
};
const IDLE_MS = 10_000;

let server: Http2Server | undefined;

/**
 * Fails the gRPC calls on this connection, and then closes it. Consul's agents change their server only after a failed call: if the
 * connection were just closed, they would reconnect to the same one for minutes.
 */
export function refuseGrpc(connection: Socket): void {
  server ??= createServer()
    .setTimeout(IDLE_MS)
    .on('stream', (stream: ServerHttp2Stream) => {
      const { session } = stream;
      stream.on('error', () => undefined).respond(UNAVAILABLE, { endStream: true });
      session?.close();
    });
  // Consul's agents negotiate no protocol with TLS, and Node would take that for HTTP/1.
  if ('alpnProtocol' in connection) connection.alpnProtocol = 'h2';
  server.emit('connection', connection);
}
