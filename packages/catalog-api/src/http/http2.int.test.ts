import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:http2';
import { connect as connectTls } from 'node:tls';
import { TestAuthority } from '@tribune/formats/testing';
import { silentLogger, TransportSecurity } from '@tribune/platform';
import { endBody } from '@tribune/platform/http';
import { eventually } from '@tribune/testkit';
import { readBody } from './body';
import { ConnectionCap } from './connection-cap';
import { HttpServer } from './http-server';

let ca, settings, server, sessions;

beforeAll(async () => {
  ca = await TestAuthority.create();
  settings = await ca.settings('server.dc1.consul');
});
afterEach(async () => {
  for (const session of sessions) session.destroy();
  await server.stop();
});
afterAll(() => ca.remove());

async function serve(dispatch, connectionsMax = 10) {
  sessions = [];
  const listener = { address: { host: '127.0.0.1', port: 0 }, security: new TransportSecurity('https', settings) };
  const cap = new ConnectionCap(
    () => connectionsMax,
    () => undefined,
  );
  server = new HttpServer([listener], { dispatch, allowOf: () => undefined }, cap, silentLogger);
  await server.start();
  return open();
}

function open() {
  const socket = connectTls({
    host: '127.0.0.1',
    port: server.securePort,
    ca: readFileSync(ca.caFile),
    ALPNProtocols: ['h2'],
  });
  const session = connect('https://localhost', { createConnection: () => socket }).on('error', () => undefined);
  sessions.push(session);
  return Object.assign(session, { cut: () => socket.destroy() });
}

async function ask(session, headers, body) {
  const stream = session.request(headers, { endStream: body === undefined });
  if (body !== undefined) stream.end(body);
  const [[answered], parts] = await Promise.all([once(stream, 'response'), stream.toArray()]);
  return { status: answered[':status'], headers: answered, body: Buffer.concat(parts).toString() };
}

test('a handler sees that the request has come over TLS', async () => {
  const session = await serve((request, response) => response.end(String(request.socket.encrypted)));
  expect((await ask(session, { ':path': '/' })).body).toBe('true');
});

const echo = async (request, response) => {
  const body = await readBody(request, response, 1 << 24);
  response.writeHead(200, [
    'X-Seen',
    `${request.method} ${request.url} ${request.headers.host} ${request.socket.remoteAddress}`,
  ]);
  response.end(body);
};

test.each([{}, { 'content-length': 3_000_000 }, { expect: '100-continue' }])(
  'a body with %j goes there and back',
  async (headers) => {
    const body = '0\r\n\r\n'.repeat(600_000);
    const answer = await ask(await serve(echo), { ':method': 'PUT', ':path': '/a?b', ...headers }, body);
    expect(answer).toMatchObject({ status: 200, headers: { 'x-seen': 'PUT /a?b localhost:443 127.0.0.1' } });
    expect(answer.body === body).toBe(true);
  },
);

test('streams are bounded for each client, and free again when they end', async () => {
  const waiting = [];
  const session = await serve((_request, response) => waiting.push(response), 1);
  const answers = Array.from({ length: 25 }, () => ask(session, { ':path': '/' }));
  await eventually('all streams', async () => waiting.length === 25);
  expect(await ask(session, { ':path': '/' })).toMatchObject({
    status: 429,
    body: expect.stringContaining('too many'),
  });
  await new Promise((closed) => open().once('close', closed));
  for (const response of waiting.splice(0)) response.end('done');
  expect(new Set((await Promise.all(answers)).map(({ body }) => body))).toEqual(new Set(['done']));
  await eventually(
    'another stream',
    async () => (void ask(session, { ':path': '/' }).catch(() => undefined), waiting.length > 0),
  );
});

test.each([
  ['its stream', (_session, aborter) => aborter.abort()],
  ['its connection', (session) => session.cut()],
])('a part of a body is not taken for the whole when a client gives up %s', async (_name, giveUp) => {
  let read;
  const session = await serve(
    (request, response) => (read = readBody(request, response, 100).then(String, () => 'cut off')),
  );
  const aborter = new AbortController();
  session
    .request({ ':method': 'PUT', ':path': '/' }, { signal: aborter.signal })
    .on('error', () => undefined)
    .write('half');
  await eventually('the request', async () => read !== undefined);
  giveUp(session, aborter);
  expect(await read).toBe('cut off');
});

test('an answer that is cut off is an error for the client', async () => {
  const session = await serve((_request, response) => response.write('half', () => response.destroy()));
  await expect(ask(session, { ':path': '/' })).rejects.toThrow('NGHTTP2_INTERNAL_ERROR');
});

test('a client that stops reading loses that stream, and keeps the others', async () => {
  let closed;
  const session = await serve((request, response) => {
    if (request.url !== '/long') return response.end('short');
    closed = once(response, 'close');
    endBody(response, Buffer.alloc(8 << 20), 100);
  });
  session
    .request({ ':path': '/long' })
    .on('error', () => undefined)
    .pause();
  await eventually('the request', async () => closed !== undefined);
  await closed;
  expect(await ask(session, { ':path': '/' })).toMatchObject({ body: 'short' });
});

test('at the end of the server, waiting requests are answered', async () => {
  let waiting;
  const answer = ask(await serve((_request, response) => (waiting = response)), { ':path': '/' });
  await eventually('the request', async () => waiting !== undefined);
  const stopped = server.stop();
  waiting.end('last');
  await stopped;
  expect(await answer).toMatchObject({ status: 200, body: 'last' });
});
