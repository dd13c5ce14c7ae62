import { once } from 'node:events';
import { createServer } from 'node:http2';
import { setTimeout as pause } from 'node:timers/promises';
import { Client, compressionAlgorithms, credentials, Metadata, ServerInterceptingCall, status } from '@grpc/grpc-js';
import { silentLogger } from '@tribune/platform';
import { callDirectly, serveDirectly } from './direct-stream';
import { GrpcServer, type GrpcServerOptions } from './server';

const ends: (() => unknown)[] = [];
afterEach(() => Promise.all(ends.splice(0).map((end) => end())));

const asIs = (bytes: Buffer): Buffer => bytes;
const numbered = (count: number, bytes: number) => Array.from({ length: count }, (_, i) => Buffer.alloc(bytes, i));

/** Both ends of one call. */
async function open({
  server = {} as Partial<GrpcServerOptions>,
  channel = {},
  first = [] as Buffer[],
  direct = {},
} = {}) {
  const grpc = new GrpcServer({ security: 'plain', address: '127.0.0.1:0', ...server }, silentLogger);
  let served: any;
  const propose = (call: any): void => {
    serveDirectly((served = call), direct);
    call.sendMetadata(new Metadata());
  };
  await grpc.add('tribune.state.v1.State', { propose }, { isRaw: true }).start();
  const client = new Client(`127.0.0.1:${grpc.port}`, credentials.createInsecure(), channel);
  const call: any = client.makeBidiStreamRequest('/tribune.state.v1.State/Propose', asIs, asIs);
  ends.push(
    () => call.cancel(),
    () => client.close(),
    () => grpc.stop(),
  );
  callDirectly(call, direct);
  call.on('error', () => undefined);
  for (const message of first) call.write(message);
  await once(call, 'metadata');
  return { call, served };
}

async function echoed({ call, served }: Awaited<ReturnType<typeof open>>, messages: Buffer[]): Promise<Buffer[]> {
  served.on('data', (message: Buffer) => served.write(message)).on('end', () => served.end());
  for (const message of messages) call.write(message);
  call.end();
  return call.toArray();
}

it('finds the private fields in this version of grpc-js', async () => {
  const ends = await open();
  const passed = [
    jest.spyOn(ends.call.call, 'sendMessageWithContext'),
    jest.spyOn(ends.call.call.call.child.listener, 'onReceiveMessage'),
    jest.spyOn(ends.served.call, 'sendMessage'),
    jest.spyOn(ends.served.call, 'handleDataFrame'),
  ];
  expect(await echoed(ends, numbered(3, 10))).toEqual(numbered(3, 10));
  for (const spy of passed) expect(spy).not.toHaveBeenCalled();
});

it('gathers the messages that follow one another without a turn of the event loop', async () => {
  const { call, served } = await open({ direct: { gathers: true } });
  const chunks: number[] = [];
  served.call.stream.on('data', ({ length }: Buffer) => chunks.push(length));
  for (const message of numbered(5, 10)) await call.write(message);
  expect(await echoed({ call, served }, [])).toEqual(numbered(5, 10));
  expect(chunks).toEqual([5 * 15]);
});

it.each([{}, { gathers: true }])(
  'keeps the order of messages of any size, also of those from before the answer: %j',
  async (direct) => {
    const [first, later] = [
      numbered(20, 70_000),
      [...numbered(200, 0), ...numbered(200, 999), ...numbered(3, 1 << 20)],
    ];
    const all = await echoed(await open({ first, direct }), later);
    expect(all.map((one) => [one.length, one[0]])).toEqual([...first, ...later].map((one) => [one.length, one[0]]));
  },
);

it('tears no message whose first part arrives with the headers', async () => {
  const message = Buffer.alloc(100, 7);
  const framed = Buffer.concat([Buffer.from([0, 0, 0, 0, message.length]), message]);
  const server = createServer().on('stream', (stream) => {
    stream.on('error', () => undefined).respond({ 'content-type': 'application/grpc' });
    stream.write(framed.subarray(0, 50));
    stream.once('data', () => stream.write(framed.subarray(50)));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const client = new Client(`127.0.0.1:${server.address().port}`, credentials.createInsecure());
  const call: any = client.makeBidiStreamRequest('/tribune.state.v1.State/Propose', asIs, asIs);
  ends.push(
    () => call.cancel(),
    () => client.close(),
    () => server.close(),
  );
  // The headers are reported late, so that grpc-js reads the first part.
  const emit = call.emit.bind(call);
  call.emit = (name, ...rest) =>
    name === 'metadata' ? pause(50).then(() => emit(name, ...rest)) : emit(name, ...rest);
  callDirectly(call.on('error', () => undefined));
  call.once('metadata', () => call.write(message));
  expect(await once(call, 'data')).toEqual([message]);
});

it.each([
  ['call', 'served'],
  ['served', 'call'],
] as const)('makes %s wait while %s does not read', async (writer, reader) => {
  const ends = await open();
  let written = 0;
  for (const message of numbered(200, 50_000)) ends[writer].write(message, () => written++);
  ends[reader].read(0);
  await pause(100);
  expect(written).toBeLessThan(50);
  let read = 0;
  await new Promise((resolve) => ends[reader].on('data', () => ++read === 200 && resolve(undefined)));
  expect(read).toBe(200);
});

it.each([
  ['server', { server: { messageBytesMax: 100 } }],
  ['client', { channel: { 'grpc.max_receive_message_length': 100 } }],
])('keeps the limit of the %s for one message', async (_, given) => {
  await expect(echoed(await open(given), numbered(1, 101))).rejects.toMatchObject({ code: status.RESOURCE_EXHAUSTED });
});

it('tells the server when the call is cancelled, and drops what it writes then', async () => {
  const { call, served } = await open();
  served.write(Buffer.from('x'));
  call.cancel();
  await once(served, 'cancelled');
  expect(served.write(Buffer.from('y'))).toBe(false);
});

it('releases the stream of a call that is cancelled with unread messages, after the server has ended it', async () => {
  const { call, served } = await open();
  const stream = call.call.call.child.underlyingCalls.at(-1).call.child.http2Stream;
  call.end();
  served.write(Buffer.alloc(20_000));
  await once(stream, 'pause');
  for (const message of numbered(4, 5_000)) served.write(message);
  served.end();
  while (!stream.closed) await pause(5);
  call.cancel();
  await once(stream, 'close');
  expect(stream.destroyed).toBe(true);
});

it.each<[string, Parameters<typeof open>[0]]>([
  ['a client that compresses', { channel: { 'grpc.default_compression_algorithm': compressionAlgorithms.gzip } }],
  ['an interceptor', { server: { interceptors: [(_, call) => new ServerInterceptingCall(call)] } }],
])('works with %s', async (_, given) => {
  const first = numbered(2, 500);
  expect(await echoed(await open({ ...given, first }), numbered(3, 500))).toEqual([...first, ...numbered(3, 500)]);
});
