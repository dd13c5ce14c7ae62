import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { silentLogger, systemClock, systemRandom } from '@tribune/platform';
import { GrpcServer } from '../grpc/server';
import { tunnelService } from '../grpc/tunnel-service';
import { FeedServer } from '../client/feed-server';
import { encodeShortRequest } from './short-message';
import { TunnelAgent } from './tunnel-agent';
import { connectTunnel } from './tunnel-client';

const ports = { clock: systemClock, random: systemRandom, logger: silentLogger, security: 'plain' };
const cleanups = [];
afterEach(async () => {
  for (const clean of cleanups.splice(0).reverse()) await clean();
});

async function serve(handle) {
  const http = createServer(handle);
  const connections = [];
  const accept = (connection) => {
    connections.push(connection);
    http.emit('connection', connection);
  };
  const grpc = new GrpcServer({ security: 'plain', address: '127.0.0.1:0' }, silentLogger);
  await grpc.add('tribune.tunnel.v1.Tunnel', tunnelService(accept)).start();
  cleanups.push(() => grpc.stop());
  return { address: `127.0.0.1:${grpc.port}`, connections, http };
}

function clientOf(servers, { idleMs = 60_000, feedServer } = {}) {
  const tunnel = connectTunnel({ ...ports, feedServer, servers: () => servers.map(({ address }) => address) });
  const pool = new TunnelAgent(tunnel, idleMs);
  cleanups.push(() => (pool.destroy(), tunnel.close()));
  const start = (path) => {
    let cancel;
    const response = new Promise((resolve, reject) => {
      const failed = (error, wasSent) => reject(Object.assign(error, { wasSent }));
      const bytes = encodeShortRequest({ method: 'GET', path, headers: ['Host', 'agent'] });
      cancel = pool.send(bytes, { whole: resolve, streamed: resolve, failed });
    });
    return { response, cancel };
  };
  const get = async (path) => {
    const response = await start(path).response;
    const body = response.body?.toString() ?? (await text(response));
    await sleep(0);
    return body;
  };
  return { start, get };
}

const LONG = 'x'.repeat(1 << 20);
const FORMS = {
  '/short': ['short', (response) => response.end('short')],
  '/empty': ['', (response) => response.end()],
  '/no-content': ['', (response) => response.writeHead(204).end()],
  '/long': [LONG, (response) => response.end(LONG)],
  '/chunked': ['ab', (response) => response.write('a', () => response.end('b'))],
  '/interim': ['late', (response) => response.writeContinue(() => response.end('late'))],
};
const inForm = ({ url }, response) => FORMS[url][1](response);

test('responses of every form follow each other on one connection', async () => {
  const server = await serve(inForm);
  const { get } = clientOf([server]);
  for (const first of Object.keys(FORMS))
    for (const second of Object.keys(FORMS))
      expect([await get(first), await get(second)]).toEqual([FORMS[first][0], FORMS[second][0]]);
  expect(server.connections).toHaveLength(1);
});

test('each of many concurrent requests gets its own response while others are cancelled', async () => {
  const bodyOf = (url) => url.repeat(url.endsWith('0') ? 20_000 : 1);
  const { get, start } = clientOf([await serve(({ url }, response) => response.end(bodyOf(url)))]);
  const client = async (_, id) => {
    for (let i = 0; i < 30; i++) {
      if (i % 7 === 0) void nextTurn().then(start('/cancelled0').cancel);
      expect(await get(`/${id}/${i}`)).toBe(bodyOf(`/${id}/${i}`));
    }
  };
  await Promise.all(Array.from({ length: 16 }, client));
});

test('cancelling a completed request does not affect the next one on its connection', async () => {
  const { get, start } = clientOf([await serve(inForm)]);
  const first = start('/short');
  await first.response;
  const second = get('/short');
  first.cancel();
  expect(await second).toBe('short');
});

test('a connection that the server closes after its response is not used again', async () => {
  const server = await serve((_, response) => response.setHeader('Connection', 'close').end(LONG));
  const { get } = clientOf([server]);
  expect([await get('/'), await get('/')]).toEqual([LONG, LONG]);
  expect(server.connections).toHaveLength(2);
});

test.each(['', 'HTTP/1.1 200', 'HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nhalf', 'nonsense\r\n\r\n'])(
  'the response %j is an error',
  async (bytes) => {
    const { get } = clientOf([await serve(({ socket }) => socket.end(bytes))]);
    await expect(get('/')).rejects.toThrow(/hang up|aborted|Parse Error/);
  },
);

test('without a server, the request is known not to have been sent', async () => {
  await expect(clientOf([]).get('/')).rejects.toMatchObject({ message: 'no server is known', wasSent: false });
});

test('a server sends little more than is read, and stops when the request is cancelled', async () => {
  let sent = 0;
  const server = await serve((_, response) => {
    const write = (error) => error || response.write(LONG, (sent++, write));
    write();
  });
  const { response, cancel } = clientOf([server]).start('/');
  await response;
  await sleep(300);
  expect(sent).toBeLessThan(16);
  cancel();
  await once(server.connections[0], 'close');
});

test('an unused connection is closed, and one that waits for its response is not', async () => {
  const server = await serve(({ url }, response) => url === '/fast' && response.end());
  const { get } = clientOf([server], { idleMs: 20 });
  const slow = get('/slow');
  const [, waiting] = await once(server.http, 'request');
  await get('/fast');
  const [, unused] = server.connections;
  if (!unused.closed) await once(unused, 'close');
  waiting.end('slow');
  expect(await slow).toBe('slow');
});

test("requests follow the agent's feed to another server", async () => {
  const servers = await Promise.all(['a', 'b'].map((name) => serve((_, response) => response.end(name))));
  const feedServer = new FeedServer();
  const { get } = clientOf(servers, { feedServer });
  expect(await get('/')).toBe('a');
  feedServer.confirm(servers[1].address);
  expect(await get('/')).toBe('b');
});
