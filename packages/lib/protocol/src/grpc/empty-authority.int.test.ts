import { ServerInterceptingCall, type Client, type ServerInterceptor } from '@grpc/grpc-js';
import { once } from 'node:events';
import { connect } from 'node:net';
import { silentLogger } from '@tribune/platform';
import { callUnary, GrpcServer, openClient } from '../index';
import { mayLackAuthority, RequestFrames } from './empty-authority';

const PREFACE = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
const [DATA, HEADERS, SETTINGS] = [0, 1, 4];
const [END_STREAM, END_HEADERS, PADDED] = [1, 4, 8];

function frame(type: number, flags: number, stream: number, ...parts: readonly Uint8Array[]): Buffer {
  const payload = Buffer.concat(parts);
  const head = Buffer.alloc(9);
  head.writeUIntBE(payload.length, 0, 3);
  head.set([type, flags], 3);
  head.writeUInt32BE(stream, 5);
  return Buffer.concat([head, payload]);
}

const text = (value: string): Buffer => Buffer.concat([Buffer.from([value.length]), Buffer.from(value)]);

/** As Go's gRPC encodes them: POST, http, a path that is added to the table, the authority, the type of the content. */
const fields = (authority: Uint8Array): Buffer =>
  Buffer.concat([
    ...[Buffer.from([0x83, 0x86, 0x44]), text('/grpc.health.v1.Health/Check'), authority],
    ...[Buffer.from([0x5f]), text('application/grpc'), Buffer.from([0x40]), text('te'), text('trailers')],
  ]);

const EMPTY = Uint8Array.of(0x81);
const NAMED = Buffer.concat([Buffer.from([0x01]), text('localhost')]);
/** A health request without the name of a service. */
const message = (stream: number): Buffer => frame(DATA, END_STREAM, stream, Buffer.alloc(5));

const calls = (authority: Uint8Array): Buffer =>
  Buffer.concat([
    ...[PREFACE, frame(SETTINGS, 0, 0), frame(HEADERS, END_HEADERS, 1, fields(authority)), message(1)],
    ...[frame(HEADERS, END_HEADERS | PADDED, 3, Buffer.from([2]), fields(authority), Buffer.alloc(2)), message(3)],
  ]);

test.each([1, 7, 10_000])('every request gets an authority, and all else stays, in pieces of %d bytes', (bytes) => {
  const frames = new RequestFrames();
  const sent = calls(EMPTY);
  const passed: Buffer[] = [];
  for (let at = 0; at < sent.length; at += bytes) passed.push(...frames.next(sent.subarray(at, at + bytes)));
  expect(Buffer.concat(passed)).toEqual(calls(NAMED));
});

test('a request that has an authority is not changed', () => {
  expect(Buffer.concat(new RequestFrames().next(calls(NAMED)))).toEqual(calls(NAMED));
});

test('only a client whose first request has arrived with an authority is known to send one', () => {
  const beginnings = [calls(NAMED), calls(EMPTY), calls(NAMED).subarray(0, 50), PREFACE];
  expect(beginnings.map(mayLackAuthority)).toEqual([false, true, true, true]);
});

test('a header block that makes no sense passes as it is', () => {
  const sent = Buffer.concat([PREFACE, frame(HEADERS, 0xff, 1, Buffer.alloc(40, 0x7f)), frame(HEADERS, PADDED, 3)]);
  expect(Buffer.concat(new RequestFrames().next(sent))).toEqual(sent);
});

describe('a server that accepts requests without an authority', () => {
  const peers: string[] = [];
  const recorder: ServerInterceptor = (_, call) => {
    peers.push(call.getPeer());
    return new ServerInterceptingCall(call);
  };
  const options = { address: '127.0.0.1:0', security: 'plain', acceptsEmptyAuthority: true } as const;
  let server: GrpcServer;
  beforeEach(() => (server = new GrpcServer({ ...options, interceptors: [recorder] }, silentLogger)).start());
  afterEach(() => server.stop());

  it.each([
    ['together with the preface', 0],
    ['after the preface', PREFACE.length],
  ])('answers them when the rest arrives %s, and knows the client', async (_, begin) => {
    const socket = connect(server.port, '127.0.0.1');
    await once(socket, 'connect');
    peers.length = 0;
    const own = `127.0.0.1:${socket.localPort}`;
    socket.write(calls(EMPTY).subarray(0, begin));
    if (begin > 0) await once(socket, 'data');
    socket.write(calls(EMPTY).subarray(begin));
    let received = Buffer.alloc(0);
    // The message with the status SERVING.
    const answer = Buffer.from([0, 0, 0, 0, 2, 8, 1]);
    while (!received.includes(answer)) {
      const [bytes] = (await once(socket, 'data')) as [Buffer];
      received = Buffer.concat([received, bytes]);
    }
    expect(peers).toEqual([own, own]);
    socket.destroy();
  });

  it('goes on when such clients reset their connections', async () => {
    for (let count = 0; count < 20; count++) {
      const socket = connect(server.port, '127.0.0.1');
      socket.write(calls(EMPTY));
      if (count % 2 === 0) await once(socket, 'data');
      else await once(socket, 'connect');
      socket.resetAndDestroy();
    }
    const address = `127.0.0.1:${server.port}`;
    const client = openClient<Client>('grpc.health.v1.Health', { security: 'plain', address });
    await expect(callUnary(client, 'check', { service: '' })).resolves.toEqual({ status: 'SERVING' });
    client.close();
  });

  it('closes connections on which nothing has arrived when it stops', async () => {
    const silent = connect(server.port, '127.0.0.1');
    await once(silent, 'connect');
    const closed = once(silent.resume(), 'close');
    await server.stop();
    await closed;
  });
});
