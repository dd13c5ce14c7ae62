import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { silentLogger, systemClock } from '@tribune/platform';
import { ApiError } from '../api/api-error';
import { catalogService } from '../grpc/catalog-service';
import { kvService } from '../grpc/kv-service';
import { GrpcServer } from '../grpc/server';
import { connectPublicApi } from './public-client';

let server, proxy, sockets, servers, client, handle, nowMs;

const kv = () => client.kvFor(() => '');
const catalog = () => client.catalogFor(() => '');

function dropConnections() {
  for (const socket of sockets.splice(0)) socket.destroy();
  return new Promise(() => undefined);
}

beforeEach(async () => {
  [sockets, nowMs] = [[], 0];
  handle = jest.fn(async () => ({ revision: 7, value: undefined }));
  const apiFor = () => ({ get: handle, executeQuery: handle, deregister: handle });
  server = new GrpcServer({ security: 'plain', address: '127.0.0.1:0' }, silentLogger);
  await server
    .add('tribune.kv.v1.KV', kvService(apiFor))
    .add('tribune.catalog.v1.Catalog', catalogService(apiFor))
    .start();
  proxy = createServer((socket) => {
    const upstream = connect(server.port, '127.0.0.1');
    sockets.push(...[socket, upstream].map((one) => one.on('error', () => undefined)));
    socket.pipe(upstream).pipe(socket);
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  servers = [`127.0.0.1:${proxy.address().port}`];
  const clock = { ...systemClock, monotonicMs: () => nowMs };
  client = connectPublicApi({ servers: () => servers, security: 'plain', clock });
});

afterEach(async () => {
  client.close();
  void dropConnections();
  proxy.close();
  await server.stop();
});

test.each([
  ['a key', () => kv().get('k')],
  ['a prepared query', () => catalog().executeQuery({ query: 'db' })],
])('the read of %s is retried when its connection breaks', async (_, read) => {
  handle.mockImplementationOnce(dropConnections);
  expect(await read()).toMatchObject({ revision: 7 });
});

test('a read completes when a new list of servers replaces its channel', async () => {
  const first = kv().get('k');
  servers = [`127.0.0.1:${server.port}`];
  expect(await Promise.all([first, kv().get('k')])).toMatchObject([{ revision: 7 }, { revision: 7 }]);
});

test('a read is not retried after its client was closed', async () => {
  handle.mockImplementationOnce(dropConnections);
  const read = kv().get('k');
  servers = [`127.0.0.1:${server.port}`];
  client.close();
  await expect(read).rejects.toMatchObject({ code: 'UNAVAILABLE' });
});

test('a write is not retried, because the server may have executed it', async () => {
  handle.mockImplementationOnce(dropConnections);
  await expect(catalog().deregister({ node: 'a' })).rejects.toMatchObject({ code: 'UNKNOWN' });
  expect(handle).toHaveBeenCalledTimes(1);
});

test.each([
  ['three attempts if every connection breaks', 3, dropConnections],
  ['one attempt if the connection breaks late', 1, () => ((nowMs += 1_001), dropConnections())],
  ['one attempt if the server refuses it', 1, () => Promise.reject(new ApiError({ code: 'UNAVAILABLE' }, 'no leader'))],
])('a read fails after %s', async (_, attempts, fault) => {
  handle.mockImplementation(fault);
  await expect(kv().get('k')).rejects.toMatchObject({ code: 'UNAVAILABLE' });
  expect(handle).toHaveBeenCalledTimes(attempts);
});
