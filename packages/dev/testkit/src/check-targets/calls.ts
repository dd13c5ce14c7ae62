/** How a call of gRPC's health service can go wrong. */
import { constants } from 'node:http2';
import { gzipSync } from 'node:zlib';
import { calls, GRPC_HEAD, healthMessage, listenFor, respond, type Call, type Kind } from './kinds';
import { flood, type TargetCase, type Verdict } from './target';

const FAILS = { status: 'critical' } as const;
const LATE = { ...FAILS, waits: true };

/** Sends the head and these bytes, and then does the next thing. */
const after =
  (bytes: Buffer, next: Call = () => undefined): Call =>
  (stream, ...rest) => {
    stream.respond(GRPC_HEAD, { waitForTrailers: true });
    stream.write(bytes, () => next(stream, ...rest));
  };
const breaks: Call = (_, __, cut) => cut();
const failsWith =
  (message: string): Call =>
  (stream) =>
    stream.respond({ ...GRPC_HEAD, 'grpc-status': 14, 'grpc-message': message }, { endStream: true });
const compresses: Call = (stream) => {
  const packed = gzipSync(healthMessage(1).subarray(5));
  respond(stream, Buffer.concat([Buffer.of(1, 0, 0, 0, packed.length), packed]), 0, { 'grpc-encoding': 'gzip' });
};

const STAGES: Readonly<Record<string, (next?: Call) => Call>> = {
  'before the head': (next = () => undefined) => next,
  'in the message': (next) => after(healthMessage(1).subarray(0, 3), next),
  'before the trailers': (next) => after(healthMessage(1), next),
};

const CALLS: readonly (readonly [string, Verdict, Call])[] = [
  ...Object.entries(STAGES).flatMap(([stage, at]): [string, Verdict, Call][] => [
    [`hangs ${stage}`, LATE, at()],
    [`breaks off ${stage}`, FAILS, at(breaks)],
    [`aborts the call ${stage}`, FAILS, at((stream) => stream.destroy(new Error('aborted')))],
  ]),
  [
    'is not serving',
    { ...FAILS, output: 'serving status: NOT_SERVING' },
    (stream) => respond(stream, healthMessage(2)),
  ],
  ['names no status', { ...FAILS, output: 'serving status: UNKNOWN' }, (stream) => respond(stream, Buffer.alloc(5))],
  [
    'fails after its message',
    { ...FAILS, output: 'code = Internal' },
    (stream) => respond(stream, healthMessage(1), 13),
  ],
  [
    'fails with a text',
    { ...FAILS, output: 'code = Unavailable desc = 100% voll: ü' },
    failsWith('100%25 voll: %C3%BC'),
  ],
  ['fails with a long text', { ...FAILS, output: 'desc = xxx' }, failsWith('x'.repeat(8_000))],
  [
    'is behind a proxy without a backend',
    { ...FAILS, output: 'code = Unavailable desc = unexpected HTTP status code received from server: 503' },
    (stream) => (stream.respond({ ':status': 503 }), stream.end('<html>')),
  ],
  ['ends without a status', FAILS, (stream) => (stream.respond(GRPC_HEAD), stream.end(healthMessage(1)))],
  ['sends an invalid message', FAILS, (stream) => respond(stream, Buffer.of(0, 0, 0, 0, 2, 8, 255))],
  ['sends two messages', FAILS, (stream) => respond(stream, Buffer.concat([healthMessage(1), healthMessage(1)]))],
  [
    'compresses its message',
    { status: 'passing', consul: { ...FAILS, reason: 'Consul has no decompressor' } },
    compresses,
  ],
  ['sends no message', FAILS, (stream) => respond(stream, Buffer.alloc(0))],
  ['refuses the call', FAILS, (stream) => stream.close(constants.NGHTTP2_REFUSED_STREAM)],
  ['redirects', FAILS, (stream) => stream.respond({ ':status': 302, location: '/' }, { endStream: true })],
  ['responds with a page', FAILS, (stream) => (stream.respond({ 'content-type': 'text/html' }), stream.end('<html>'))],
  ['floods one message', FAILS, after(Buffer.of(0, 127, 255, 255, 255), (stream) => flood(stream, 'x'))],
  ['floods messages', FAILS, after(healthMessage(1), (stream) => flood(stream, healthMessage(1)))],
];

export function* callCases(kind: Kind): Generator<TargetCase> {
  const row = (name: string, verdict: Verdict, call: Call, more = {}): TargetCase => ({
    ...verdict,
    kind: kind.name,
    name,
    open: async (target) => ({ ...kind.fields(await listenFor(kind, target, calls(call))), ...more }),
  });
  for (const [name, verdict, call] of CALLS) yield row(name, verdict, call);
  const routes =
    (authority: RegExp): Call =>
    (stream, headers) =>
      respond(stream, healthMessage(authority.test(headers[':authority']!) ? 1 : 2));
  const address = /^127\.0\.0\.1:\d+$/;
  yield row('routes by its address', { status: 'passing' }, routes(address));
  // Without TLS, the name means nothing.
  const named = routes(kind.hasTls ? /^shop\.test$/ : address);
  yield row('routes by the name in the check', { status: 'passing' }, named, { TLSServerName: 'shop.test' });
}
