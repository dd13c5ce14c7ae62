import { once } from 'node:events';
import { createServer } from 'node:http';
import { Writable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { silentLogger, systemClock, systemRandom } from '@tribune/platform';
import { GrpcServer } from '../grpc/server';
import { tunnelService } from '../grpc/tunnel-service';
import { TunnelAgent } from './tunnel-agent';
import { connectTunnel } from './tunnel-client';

const ports = { clock: systemClock, random: systemRandom, logger: silentLogger, security: 'plain' };
const cleanups = [];
afterEach(async () => {
  for (const clean of cleanups.splice(0).reverse()) await clean();
});

/** Without `hasExchange`, short requests use tunnels like long ones. */
async function serve(handle, hasExchange = false) {
  const http = createServer(handle);
  const [connections, exchanges] = [[], []];
  const accept = (connection) => {
    connections.push(connection);
    http.emit('connection', connection);
  };
  const take = (exchange) => {
    exchanges.push(exchange);
    exchange.serve((...both) => http.emit('request', ...both), 4_096);
  };
  const grpc = new GrpcServer({ security: 'plain', address: '127.0.0.1:0' }, silentLogger);
  await grpc.add('tribune.tunnel.v1.Tunnel', tunnelService(accept, hasExchange ? take : undefined)).start();
  cleanups.push(() => grpc.stop());
  return { address: `127.0.0.1:${grpc.port}`, connections, exchanges, http, hasExchange };
}

function clientOf(servers, { idleMs = 60_000 } = {}) {
  const tunnel = connectTunnel({ ...ports, acceptMs: 60_000, servers: () => servers.map(({ address }) => address) });
  if (!servers[0]?.hasExchange) tunnel.exchange = undefined;
  const pool = new TunnelAgent(tunnel, idleMs);
  cleanups.push(() => (pool.destroy(), tunnel.close()));
  const start = (path, body) => {
    let cancel;
    const response = new Promise((resolve, reject) => {
      const failed = (error, wasSent) => reject(Object.assign(error, { wasSent }));
      const request = { method: body ? 'PUT' : 'GET', path, headers: ['Host', 'agent'], body };
      cancel = pool.send(request, { repeats: !body, whole: resolve, streamed: resolve, failed });
    });
    return { response, cancel };
  };
  const get = async (path, sent) => {
    const response = await start(path, sent).response;
    const body = response.body?.toString() ?? (await text(response));
    await sleep(0);
    return body;
  };
  return { start, get, link: tunnel.link };
}

const LONG = 'x'.repeat(1 << 20);
const FORMS = {
  '/short': ['short', (response) => response.end('short')],
  '/empty': ['', (response) => response.end()],
  '/no-content': ['', (response) => response.writeHead(204).end()],
  '/long': [LONG, (response) => response.end(LONG)],
  '/chunked': ['ab', (response) => (response.write('a'), setImmediate(() => response.end('b')))],
};
const inForm = ({ url }, response) => FORMS[url][1](response);

const pipedTo = (write) => async (response, take) =>
  once(response.pipe(new Writable({ write: (chunk, _, done) => (take(chunk), write(done)) })), 'finish');
const READERS = {
  'a listener': (response, take) => once(response.on('data', take), 'end'),
  'a fast pipe': pipedTo((done) => done()),
  'a slow pipe': pipedTo(setImmediate),
  'a late iterator': async (response, take) => {
    await sleep(100);
    for await (const chunk of response) take(chunk);
  },
};

describe.each([
  ['as messages', true],
  ['through tunnels', false],
])('requests %s', (_, hasExchange) => {
  test('responses of every form follow each other on one connection', async () => {
    const server = await serve(inForm, hasExchange);
    const { get } = clientOf([server]);
    for (const first of Object.keys(FORMS))
      for (const second of Object.keys(FORMS))
        expect([await get(first), await get(second)]).toEqual([FORMS[first][0], FORMS[second][0]]);
    expect([server.connections.length, server.exchanges.length]).toEqual(hasExchange ? [0, 1] : [1, 0]);
  });

  describe.each([1_000, 65_536, 3 << 20])('a response of 3 MiB in writes of %d bytes', (size) => {
    test.each(Object.keys(READERS))('reaches %s', async (reader) => {
      const body = Buffer.alloc(3 << 20, 'a text of 23 characters');
      const server = await serve(async (_, response) => {
        for (let at = 0; at < body.length; at += size)
          await (response.write(body.subarray(at, at + size)) ? nextTurn() : once(response, 'drain'));
        response.end();
      }, hasExchange);
      const chunks = [];
      await READERS[reader](await clientOf([server]).start('/').response, (chunk) => chunks.push(chunk));
      expect(Buffer.concat(chunks).equals(body)).toBe(true);
    });
  });

  test('each of many concurrent requests gets its own response while others are cancelled', async () => {
    const bodyOf = (url) => url.repeat(url.endsWith('0') ? 20_000 : 1);
    const { get, start } = clientOf([await serve(({ url }, response) => response.end(bodyOf(url)), hasExchange)]);
    const client = async (_, id) => {
      for (let i = 0; i < 30; i++) {
        if (i % 7 === 0) void nextTurn().then(start('/cancelled0').cancel);
        expect(await get(`/${id}/${i}`)).toBe(bodyOf(`/${id}/${i}`));
      }
    };
    await Promise.all(Array.from({ length: 16 }, client));
  });

  test('cancelling a completed request does not affect the next one on its connection', async () => {
    const { get, start } = clientOf([await serve(inForm, hasExchange)]);
    const first = start('/short');
    await first.response;
    const second = get('/short');
    first.cancel();
    expect(await second).toBe('short');
  });

  test.each([10, 65_536, 65_537, 1 << 20])('a body of %d bytes arrives whole', async (size) => {
    const { get } = clientOf([await serve((request, response) => request.pipe(response), hasExchange)]);
    expect(await get('/', Buffer.alloc(size, 'x'))).toBe(LONG.slice(0, size));
  });

  test.each(['before', 'after'])('a response that is aborted %s its head is an error', async (when) => {
    const abort = (_, response) => (when === 'after' && response.write('half'), setImmediate(() => response.destroy()));
    await expect(clientOf([await serve(abort, hasExchange)]).get('/')).rejects.toThrow(/hang up|aborted/);
  });

  test('an unread response holds up only itself, and ends on the server when it is cancelled', async () => {
    let sent = 0;
    let closed: Promise<unknown> | undefined;
    const server = await serve(({ url }, response) => {
      if (url === '/short') return response.end('short');
      closed = once(response, 'close');
      return response.on('drain', () => response.write((sent++, LONG))).write(LONG);
    }, hasExchange);
    const { start, get } = clientOf([server]);
    const { response, cancel } = start('/');
    (await response).on('error', () => undefined);
    await sleep(300);
    expect(await get('/short')).toBe('short');
    expect(sent).toBeLessThan(16);
    cancel();
    await closed;
  });

  test('a waiting read leaves an abandoned server, and a write stays', async () => {
    const [first, second] = await Promise.all([
      serve(() => undefined, hasExchange),
      serve((_, response) => response.end('second'), hasExchange),
    ]);
    const { get, link } = clientOf([first, second]);
    const write = get('/', Buffer.from('a'));
    const [, waiting] = await once(first.http, 'request');
    const read = get('/');
    await once(first.http, 'request');
    link.abandon(first.address);
    await expect(read).rejects.toMatchObject({ wasSent: true });
    expect(await get('/')).toBe('second');
    waiting.end('first');
    expect(await write).toBe('first');
  });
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

test('a write that a stopping server has declined goes to the next one, and an open one completes', async () => {
  const [first, second] = await Promise.all([
    serve(() => undefined, true),
    serve((_, response) => response.end('second'), true),
  ]);
  const { get } = clientOf([first, second]);
  const open = get('/', Buffer.from('a'));
  const [, waiting] = await once(first.http, 'request');
  first.exchanges[0].retire();
  expect(await get('/', Buffer.from('b'))).toBe('second');
  waiting.end('first');
  expect(await open).toBe('first');
});
