import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { silentLogger } from '@tribune/platform';
import { ConnectionCap } from './connection-cap';
import { EncodedAnswer } from './encoded-answer';
import { HttpServer } from './http-server';
import { HITS_MIN } from './repeated-requests';

const GET = 'GET /cached HTTP/1.1\r\nHost: a\r\n\r\n';
let server, socket, received, confirm, counted, told;

/** A response tells which way its request took. */
const cached = {
  encoded: new EncodedAnswer(200, ['Content-Length', '10'], '[repeated]'),
  confirm: () => confirm(),
  count: () => counted++,
};

async function dispatch(request, response, onHit) {
  if (request.url === '/cached') told = onHit?.(request, response);
  const body = await request.toArray().catch(() => []);
  if (request.url === '/slow') await delay(50);
  response.end(`[${[request.url, ...body].join(' ')}]`);
}

async function until(condition) {
  while (!condition()) await delay(1);
}

async function responses(count) {
  const all = () => received.match(/\[[^\]]*\]/g) ?? [];
  await until(() => all().length >= count);
  const found = all();
  received = '';
  return found;
}

/** Each piece reaches the server on its own. */
async function send(...pieces) {
  for (const piece of pieces) {
    socket.write(piece);
    await delay(10);
  }
}

async function ask(request) {
  socket.write(request);
  return (await responses(1))[0];
}

async function repeatOften(request = GET) {
  for (let i = 0; i < 3 * HITS_MIN; i++) await ask(request);
  return ask(request);
}

async function start(limits) {
  const listener = { address: { host: '127.0.0.1', port: 0 }, security: 'plain' };
  const cap = new ConnectionCap(
    () => 10,
    () => undefined,
  );
  server = new HttpServer([listener], { dispatch, cachedResponse: () => cached }, cap, silentLogger, limits);
  await server.start();
  [received, counted, confirm] = ['', 0, () => true];
  socket = connect({ port: server.port, host: '127.0.0.1', noDelay: true, allowHalfOpen: true });
  socket.setEncoding('latin1').on('data', (text) => (received += text));
}

/** Sends a request whose fence passes when the returned function is called. */
async function waitingRequest() {
  let pass;
  confirm = () => new Promise((resolve) => (pass = resolve));
  socket.write(GET);
  await until(() => pass);
  return pass;
}

afterEach(async () => {
  socket.destroy();
  await server.stop();
});

describe('on a connection that has repeated a request', () => {
  beforeEach(async () => {
    await start();
    expect(await repeatOften()).toBe('[repeated]');
  });

  test('each repetition is confirmed and counted, and is parsed if the response is outdated', async () => {
    counted = 0;
    for (const [verdict, expected] of [
      [() => false, '[/cached]'],
      [() => Promise.resolve(true), '[repeated]'],
      [() => Promise.resolve(false), '[/cached]'],
      [() => JSON.parse('{'), '[/cached]'],
      [() => true, '[repeated]'],
    ]) {
      confirm = verdict;
      expect(await ask(GET)).toBe(expected);
    }
    expect(counted).toBe(2);
  });

  test('the normal path is told of a failed fence, so that it does not wait for one twice', async () => {
    confirm = () => Promise.resolve(false);
    await ask(GET);
    expect(told).toBe('unconfirmed');
    await ask(GET.replace('Host: a', 'Host: b'));
    expect(told).toBeUndefined();
  });

  test('a body that looks like that request stays a body', async () => {
    await send(`PUT /key HTTP/1.1\r\nHost: a\r\nContent-Length: ${2 * GET.length}\r\n\r\n`, GET, GET);
    expect(await responses(1)).toEqual([`[/key ${GET} ${GET}]`]);
    expect(await repeatOften()).toBe('[repeated]');
  });

  test('the same bytes are no request while the head of another one is unfinished', async () => {
    await send(`${GET}GET /other HTTP/1.1\r\nX-Quoted: `, GET);
    expect(await responses(2)).toEqual(['[/cached]', '[/other]']);
  });

  test('pipelined responses keep their order', async () => {
    await send('GET /slow HTTP/1.1\r\nHost: a\r\n\r\n', GET, GET, GET + GET);
    expect(await responses(5)).toEqual(['[/slow]', ...Array(4).fill('[/cached]')]);
  });

  test('a request does not overtake one that waits for its fence, which gets one response', async () => {
    const pass = await waitingRequest();
    await send('GET /other HTTP/1.1\r\nHost: a\r\n\r\n');
    pass(true);
    await send('GET /last HTTP/1.1\r\nHost: a\r\n\r\n');
    expect(await responses(3)).toEqual(['[/cached]', '[/other]', '[/last]']);
  });

  test('a client that closes its side still gets the response', async () => {
    await waitingRequest();
    socket.end();
    expect(await responses(1)).toEqual(['[/cached]']);
  });

  test('a stopping server responds to a waiting request and closes the connection', async () => {
    await waitingRequest();
    await Promise.all([server.stop(), once(socket, 'end')]);
    expect(received).toMatch(/Connection: close[^]*\[\/cached\]/);
  });

  test('the request of a closed connection reaches no other one', async () => {
    const pass = await waitingRequest();
    socket.resetAndDestroy();
    await until(() => server.openConnections === 0);
    socket = connect(server.port, '127.0.0.1').on('data', (bytes) => (received += String(bytes)));
    await until(() => server.openConnections === 1);
    pass(false);
    expect(await ask('GET /own HTTP/1.1\r\nHost: a\r\n\r\n')).toBe('[/own]');
  });

  test('a request that closes the connection is always parsed', async () => {
    const ended = once(socket, 'end');
    expect(await ask(GET.replace('Host', 'Connection: close\r\nHost'))).toBe('[/cached]');
    await ended;
  });

  test('a request with unusual spacing is always parsed', async () => {
    expect(await repeatOften(GET.replace(': ', ':'))).toBe('[/cached]');
  });
});

test('with an idle timeout, all requests are parsed', async () => {
  await start({ idleMs: 60_000 });
  expect(await repeatOften()).toBe('[/cached]');
});
