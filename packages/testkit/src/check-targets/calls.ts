/** How a call of gRPC's health service can go wrong. */
import { constants } from 'node:http2';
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
  ['sends no message', FAILS, (stream) => respond(stream, Buffer.alloc(0))],
  ['refuses the call', FAILS, (stream) => stream.close(constants.NGHTTP2_REFUSED_STREAM)],
  ['redirects', FAILS, (stream) => stream.respond({ ':status': 302, location: '/' }, { endStream: true })],
  ['responds with a page', FAILS, (stream) => (stream.respond({ 'content-type': 'text/html' }), stream.end('<html>'))],
  ['floods one message', FAILS, after(Buffer.of(0, 127, 255, 255, 255), (stream) => flood(stream, 'x'))],
  ['floods messages', LATE, after(healthMessage(1), (stream) => flood(stream, healthMessage(1)))],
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
