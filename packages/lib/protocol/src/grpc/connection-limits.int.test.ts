import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { Server, ServerCredentials } from '@grpc/grpc-js';
import { silentLogger } from '@tribune/platform';
import { limitHandshakes } from './http2-sessions';
import { GrpcServer } from './server';

let server: GrpcServer;
let max = 2;
const open: Socket[] = [];

beforeEach(() => {
  const options = { address: '127.0.0.1:0', security: 'plain', acceptsEmptyAuthority: true } as const;
  server = new GrpcServer({ ...options, connectionsPerClientMax: () => max }, silentLogger);
  return server.start();
});
afterEach(() => {
  for (const socket of open.splice(0)) socket.destroy();
  return server.stop();
});

async function dial(port = server.port): Promise<Socket> {
  // Without reading, it would not notice the end.
  const socket = connect(port, '127.0.0.1')
    .on('error', () => undefined)
    .resume();
  open.push(socket);
  await once(socket, 'connect');
  return socket;
}

test('above its limit, further connections of a client are closed at once, and a new limit holds for new ones', async () => {
  const kept = [await dial(), await dial()];
  await once(await dial(), 'close');
  expect(kept.map(({ destroyed }) => destroyed)).toEqual([false, false]);
  max = 3;
  expect(await closesWithin(await dial(), 50)).toBe(false);
  await once(await dial(), 'close');
});

const closesWithin = (socket: Socket, ms: number): Promise<boolean> =>
  new Promise((resolve) => {
    socket.once('close', () => resolve(true));
    setTimeout(() => resolve(false), ms);
  });

test('a client that does not begin to speak HTTP/2 is cut off, others stay', async () => {
  const grpc = new Server();
  const injector = grpc.createConnectionInjector(ServerCredentials.createInsecure());
  limitHandshakes(grpc, 100);
  const listener = createServer((socket) => injector.injectConnection(socket)).listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const { port } = listener.address() as AddressInfo;
  const [slow, speaking] = [await dial(port), await dial(port)];
  slow.write('PRI * HTTP/2.0');
  const preface = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
  speaking.write(Buffer.concat([preface, Buffer.from([0, 0, 0, 4, 0, 0, 0, 0, 0])]));
  await once(slow, 'close');
  expect(await closesWithin(speaking, 100)).toBe(false);
  speaking.destroy();
  listener.close();
  grpc.forceShutdown();
});
