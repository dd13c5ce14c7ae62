import { Server, ServerCredentials } from '@grpc/grpc-js';
import { once } from 'node:events';
import { connect, type AddressInfo, createServer } from 'node:net';

/** `nameClients` uses members that are not documented. If one is missing after an update, `empty-authority.ts` needs another way. */
test('members of @grpc/grpc-js and Node that are not documented are still there', async () => {
  const grpc = new Server();
  const port = await new Promise<number>((resolve, reject) =>
    grpc.bindAsync('127.0.0.1:0', ServerCredentials.createInsecure(), (error, bound) =>
      error ? reject(error) : resolve(bound),
    ),
  );
  const { http2Servers } = grpc as unknown as {
    readonly http2Servers?: ReadonlyMap<{ readonly on?: unknown }, unknown>;
  };
  const isMap = http2Servers instanceof Map && typeof [...http2Servers.keys()][0]?.on === 'function';

  const plain = createServer().listen(0, '127.0.0.1');
  await once(plain, 'listening');
  const socket = connect((plain.address() as AddressInfo).port, '127.0.0.1');
  await once(socket, 'connect');
  Object.assign(socket, { _peername: { address: '192.0.2.1', port } });
  const { remoteAddress } = socket;
  socket.destroy();
  plain.close();
  grpc.forceShutdown();

  expect({
    'Server.http2Servers of @grpc/grpc-js is a map whose keys are the servers of Node': isMap,
    'Socket._peername of Node is what remoteAddress tells': remoteAddress === '192.0.2.1',
  }).toEqual({
    'Server.http2Servers of @grpc/grpc-js is a map whose keys are the servers of Node': true,
    'Socket._peername of Node is what remoteAddress tells': true,
  });
});
