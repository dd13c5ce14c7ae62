/** How an HTTP response can go wrong. */
import { gzipSync } from 'node:zlib';
import { listenFor, pages, type Kind, type Page } from './kinds';
import { flood, type Serve, type TargetCase, type Verdict } from './target';

const ignoresBody = (status: 'passing' | 'warning' = 'passing'): Verdict['consul'] => ({
  status,
  reason: 'Consul judges the status alone, and only logs that the body has failed',
});

const PASSES = { status: 'passing' } as const;
const ORDERLY = { status: 'passing', isOrderly: true } as const;
const FAILS = { status: 'critical' } as const;
const BROKEN = { ...FAILS, output: '(the body broke off)', consul: ignoresBody() };
const LATE = { ...FAILS, output: '(the body did not end within the timeout)', waits: true, consul: ignoresBody() };

const FULL = 'x'.repeat(5_000);
const GZIP = { 'content-encoding': 'gzip' };
const withStatus =
  (status: number): Page =>
  (_, response) =>
    response.writeHead(status).end();
/** The pause lets the head and the text arrive before the end of the connection. */
const breaksAfter =
  (text: string, status = 200, headers = {}): Page =>
  (_, response, cut) =>
    response.writeHead(status, headers).write(text, () => setTimeout(cut, 20));

const PAGES: readonly (readonly [string, Verdict, Page])[] = [
  ['responds with 204', { ...ORDERLY, output: ': 204 No Content Output: ' }, withStatus(204)],
  ['responds with 299', PASSES, withStatus(299)],
  ['responds with 304', FAILS, withStatus(304)],
  ['responds with 429', { status: 'warning' }, withStatus(429)],
  ['responds with 503', { ...FAILS, output: ': 503 Service Unavailable Output: ' }, withStatus(503)],
  [
    'sends early hints',
    PASSES,
    (_, response) => (response.writeEarlyHints({ link: '</a>; rel=preload' }), response.end()),
  ],
  ['hangs before the head', { ...FAILS, waits: true, output: 'context deadline exceeded' }, () => undefined],
  ['breaks off before the head', FAILS, (_, __, cut) => cut()],
  ['aborts the request', FAILS, (_, response) => response.destroy(new Error('aborted'))],
  ['hangs in the body', LATE, (_, response) => response.write('<html>')],
  ['breaks off in the body', BROKEN, breaksAfter('<html>')],
  ['breaks off in a body with a length', BROKEN, breaksAfter('<html>', 200, { 'content-length': 100 })],
  ['breaks off in the body of a 429', { ...BROKEN, consul: ignoresBody('warning') }, breaksAfter('wait', 429)],
  [
    'aborts the body',
    BROKEN,
    (_, response) => response.write('<html>', () => setTimeout(() => response.destroy(new Error('aborted')), 20)),
  ],
  ['fills the output and hangs', { ...PASSES, waits: true }, (_, response) => response.write(FULL)],
  ['fills the output and breaks off', PASSES, breaksAfter(FULL)],
  [
    'sends a long page',
    { ...ORDERLY, output: 'xthe end' },
    (_, response) => response.end(`${FULL.repeat(100)}the end`),
  ],
  ['floods the body', PASSES, (_, response) => flood(response, 'x')],
  ['floods the body of a 503', FAILS, (_, response) => flood(response.writeHead(503), 'x')],
  [
    'compresses the body',
    { ...ORDERLY, output: 'Output: unpacked' },
    (_, response) => response.writeHead(200, GZIP).end(gzipSync('unpacked')),
  ],
  ['compresses an empty body', PASSES, (_, response) => response.writeHead(200, GZIP).end()],
  [
    'damages a compressed body',
    { ...FAILS, output: '(the body is not valid gzip)', consul: ignoresBody() },
    (_, response) => response.writeHead(200, GZIP).end(gzipSync('unpacked').subarray(0, -6)),
  ],
  [
    'floods a compressed body',
    { ...PASSES, output: 'xxxx' },
    (_, response) => flood(response.writeHead(200, GZIP), gzipSync(FULL.repeat(100))),
  ],
  [
    'floods a compressed body that has no content',
    { ...FAILS, output: '(the body ', consul: ignoresBody() },
    (_, response) => flood(response.writeHead(200, GZIP), gzipSync('')),
  ],
];

const OK = 'HTTP/1.1 200 OK\r\n';
const CHUNKED = `${OK}Transfer-Encoding: chunked\r\n\r\n`;
const UPGRADE = 'HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n\r\n';
const SWITCHED = { ...FAILS, output: '101 Switching Protocols' };

/** These write HTTP/1 themselves, once the request has arrived. */
const BYTES: readonly (readonly [string, Verdict, Serve])[] = [
  ['hangs in the head', { ...FAILS, waits: true }, (socket) => socket.write(OK)],
  ['breaks off in the head', FAILS, (socket) => socket.end(OK)],
  ['floods the head', FAILS, (socket) => (socket.write(OK), flood(socket, 'X-A: b\r\n'))],
  ['floods informational responses', FAILS, (socket) => flood(socket, 'HTTP/1.1 100 Continue\r\n\r\n')],
  ['floods tiny chunks', PASSES, (socket) => (socket.write(CHUNKED), flood(socket, '1\r\nx\r\n'))],
  ['sends an invalid chunk', BROKEN, (socket) => socket.end(`${CHUNKED}2\r\nok\r\nnonsense\r\n`)],
  ['upgrades and closes', SWITCHED, (socket) => socket.end(UPGRADE)],
  [
    'upgrades and stays',
    { ...SWITCHED, consul: { status: 'none', reason: 'Consul reads the upgraded connection without a timeout' } },
    (socket) => socket.write(UPGRADE),
  ],
  ['ends the body by closing', { ...PASSES, output: 'fine' }, (socket) => socket.end('HTTP/1.0 200 OK\n\nfine')],
  // So does a script behind inetd that has not read the request.
  [
    'ends the body by a reset',
    { ...PASSES, output: 'fine' },
    (socket, reset) => socket.write(`${OK}\r\nfine`, () => setTimeout(reset, 20)),
  ],
  ['never ends a body without a length', LATE, (socket) => socket.write(`${OK}\r\nfine`)],
  ['sends more than its length', PASSES, (socket) => socket.end(`${OK}Content-Length: 4\r\n\r\nfine\r\nmore`)],
  ['keeps the connection after the body', PASSES, (socket) => socket.write(`${OK}Content-Length: 4\r\n\r\nfine`)],
];

export function* responseCases(kind: Kind): Generator<TargetCase> {
  const row = (name: string, verdict: Verdict, serve: Serve): TargetCase => ({
    ...verdict,
    kind: kind.name,
    name,
    open: async (target) => kind.fields(await listenFor(kind, target, serve)),
  });
  for (const [name, verdict, page] of PAGES) yield row(name, verdict, pages(kind, page));
  for (const [name, verdict, serve] of kind.speaks === 'http1' ? BYTES : [])
    yield row(name, verdict, (socket, reset) => socket.once('data', () => serve(socket, reset)));
}
