import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { silentLogger } from '@tribune/platform';
import { ConnectionCap } from './connection-cap';
import { HttpServer } from './http-server';

// Older parsers accept unescaped targets and some bare line feeds themselves, so nothing is read a second time.

let server, seen, closed;

beforeEach(async () => {
  [seen, closed] = [[], []];
  const dispatch = async (request, response) => {
    seen.push(`${request.method} ${request.url}`);
    closed.push(once(response, 'close'));
    const body = await request.toArray().catch(() => undefined);
    await delay(20);
    if (body && !request.url.includes('index=')) response.end(`[${request.socket.remoteAddress} ${body.join('')}]`);
  };
  const listener = { address: { host: '127.0.0.1', port: 0 }, security: 'plain' };
  server = new HttpServer(
    [listener],
    { dispatch, allowOf: () => undefined },
    new ConnectionCap(
      () => 1,
      () => undefined,
    ),
    silentLogger,
  );
  await server.start();
});
afterEach(() => server.stop());

/** Sends the pieces, closes its side, and returns all that the server sends. */
async function exchange(...pieces) {
  const socket = connect({ port: server.port, host: '127.0.0.1', noDelay: true, allowHalfOpen: true });
  let answer = '';
  socket.on('data', (bytes) => (answer += bytes)).on('error', () => undefined);
  const ended = new Promise((resolve) => socket.once('close', resolve));
  for (const piece of pieces) await delay(5).then(() => socket.write(piece));
  socket.end();
  await ended;
  return answer;
}

test.each([
  [['PUT /a HTTP/1.1\r\nHost: x\r\nContent-Length: 3\r\n\r\n1\n2']],
  [['PUT /a HTTP/1.1\nHost: x\nContent-Length: 3\n\n1\n2']],
  [['PUT /a HTTP/1.0\r\nContent-Length: 3\r\n\n1\n2']],
])('a client that sends %j and closes its side is answered', async (pieces) => {
  expect(await exchange(...pieces)).toMatch(/^HTTP\/1.1 200 [^]*\[127.0.0.1 1\n2\]$/);
  expect(seen).toEqual(['PUT /a']);
});

test('a request with bare line feeds may arrive in pieces', async () => {
  const response = await exchange('PUT /a HTTP/1.1\n', 'Host: x\nContent-Le', 'ngth: 3\n', '\n1\n', '2');
  expect(response).toMatch(/^HTTP\/1.1 200 [^]*\[127.0.0.1 1\n2\]$/);
  expect(seen).toEqual(['PUT /a']);
});

test.each([
  ['Content-Length: 3', 'abc'],
  ['Transfer-Encoding: chunked', '3\r\nabc\r\n0\r\n\r\n'],
])('a target with unescaped UTF-8 is accepted when the body follows later (%s)', async (header, body) => {
  expect(await exchange(`PUT /ü HTTP/1.1\r\nHost: x\r\n${header}\r\n\r\n`, body)).toMatch(/^HTTP\/1.1 200 [^]* abc\]$/);
  expect(seen).toEqual(['PUT /%C3%BC']);
});

test.each(['\r\n', '\n'])('a blocking query with %j ends when its client leaves', async (end) => {
  expect(await exchange(`GET /a?index=5 HTTP/1.1${end}Host: x${end}${end}`)).toBe('');
  expect(await Promise.all(closed)).toHaveLength(1);
});

const HIDDEN = 'GET /hidden HTTP/1.1\nHost: x\n\n';

test.each([
  [[`GET /a HTTP/1.1\nHost: x\nConnection: keep-alive\n\n${HIDDEN.replaceAll('\n', '\r\n')}`], ['GET /a']],
  [[`GET /a HTTP/1.0\nConnection: keep-alive\n\n${HIDDEN.replaceAll('\n', '\r\n')}`], ['GET /a']],
  [[`GET /a HTTP/1.1\r\nHost: x\r\n\r\n${HIDDEN}`], ['GET /a']],
  [['GET /a HTTP/1.1\r\nHost: x\r\n\r\n', HIDDEN], ['GET /a']],
  [['GET /a HTTP/1.1\r\nX-Note: ', HIDDEN], []],
  [[`PUT /a HTTP/1.1\nHost: x\nContent-Length: 4\nTransfer-Encoding: chunked\n\n0\r\n\r\n${HIDDEN}`], []],
  [[`PUT /a HTTP/1.1\nHost: x\nContent-Length: 0\nContent-Length: 30\n\n${HIDDEN}`], []],
  [[`PUT /a HTTP/1.1\nHost: x\nTransfer-Encoding: chunked\n\n0\n\n${HIDDEN}`], ['PUT /a']],
])('%j has no second request', async (pieces, requests) => {
  await exchange(...pieces);
  expect(seen).toEqual(requests);
});

test('a request with unescaped UTF-8 in pieces has no second request', async () => {
  await exchange('GET /ü HTTP/1.1\r\nHost: x\r\n', `\r\n${HIDDEN.replaceAll('\n', '\r\n')}`);
  expect(seen).toEqual(['GET /%C3%BC']);
});
