import { once } from 'node:events';
import { connect, constants } from 'node:http2';
import { gzipSync } from 'node:zlib';
import { ServerInterceptingCall, status } from '@grpc/grpc-js';
import { Metrics, silentLogger } from '@tribune/platform';
import { eventually } from '../../../../dev/testkit/src/eventually';
import { invalidArgument } from '../api/api-error';
import { apiUnary } from './api-unary';
import { CallMetrics } from './call-metrics';
import { framed } from './message-frames';
import { GrpcServer } from './server';

const keyed = (key: string): Buffer => Buffer.from([0x0a, key.length, ...Buffer.from(key)]);
const compressed = framed(gzipSync(keyed('a'))).fill(1, 0, 1);

const get = apiUnary(async ({ key }: { key: string }, token, { address, call }) => {
  if (key === '') throw invalidArgument('key', 'is empty');
  if (key === 'wait') await new Promise<void>((resolve) => call!.once('cancelled', resolve));
  return { entry: { key: `${key} ${token} ${address}` } };
});

describe.each([
  ['the fast path', []],
  ['grpc-js', [(_, call) => new ServerInterceptingCall(call)]],
])('%s', (_name, interceptors) => {
  const metrics = new Metrics();
  const options = {
    calls: new CallMetrics(metrics),
    interceptors,
    messageBytesMax: 64,
    connectionsPerClientMax: () => 0,
  };
  const server = new GrpcServer({ ...options, address: '127.0.0.1:0', security: 'plain' }, silentLogger);
  beforeAll(() => server.add('tribune.kv.v1.KV', { get }).start());
  afterAll(() => server.stop());

  async function count(method: string, code: status): Promise<number> {
    const { values } = (await metrics.readOne('tribune_catalog_api_grpc_calls_total'))!;
    return values.find(({ labels }) => labels.method === method && labels.status === status[code])?.value ?? 0;
  }

  test.each([
    ['a request', framed(keyed('a')), {}, status.OK],
    ['a compressed request', compressed, { 'grpc-encoding': 'gzip' }, status.OK],
    ['a refusal', framed(keyed('')), {}, status.INVALID_ARGUMENT],
    ['a deadline', framed(keyed('wait')), { 'grpc-timeout': '5m' }, status.DEADLINE_EXCEEDED],
    ['a large request', framed(keyed('a'.repeat(100))), {}, status.RESOURCE_EXHAUSTED],
    ['a malformed request', framed(Buffer.of(0xff)), {}, status.INTERNAL],
    ['half a request', Buffer.of(0, 0), {}, status.UNIMPLEMENTED],
    ['two requests', Buffer.concat([framed(keyed('a')), framed(keyed('b'))]), {}, status.UNIMPLEMENTED],
    ['an unknown method', framed(keyed('a')), { ':path': '/a/b' }, status.UNIMPLEMENTED],
  ])('%s', async (_what, body, own, code) => {
    const method = own[':path'] ? 'unknown' : 'Get';
    const before = await count(method, code);
    const session = connect(`http://127.0.0.1:${server.port}`);
    const usual = { ':method': 'POST', ':path': '/tribune.kv.v1.KV/Get', 'content-type': 'application/grpc' };
    const stream = session.request({ ...usual, ...own, 'x-consul-token': 'secret' }).end(body);
    const seen = { text: '' };
    for (const event of ['response', 'trailers']) stream.on(event, (headers) => Object.assign(seen, headers));
    await once(
      stream.on('data', (chunk) => (seen.text += chunk)),
      'close',
    );
    session.close();
    expect(seen['grpc-status']).toBe(String(code));
    expect(seen['tribune-field']).toBe(code === status.INVALID_ARGUMENT ? 'key' : undefined);
    expect(seen.text.includes('a secret 127.0.0.1')).toBe(code === status.OK);
    await eventually('the call is counted', async () => (await count(method, code)) === before + 1);
  });

  test('a call that its client gives up is counted and timed', async () => {
    const session = connect(`http://127.0.0.1:${server.port}`);
    const stream = session.request({
      ':method': 'POST',
      ':path': '/tribune.kv.v1.KV/Get',
      'content-type': 'application/grpc',
    });
    stream.on('error', () => undefined).end(framed(keyed('wait')), () => stream.close(constants.NGHTTP2_CANCEL));
    await eventually('the call is counted', async () => (await count('Get', status.CANCELLED)) === 1);
    session.close();
    expect(await metrics.expose()).toMatch(
      /^tribune_catalog_api_grpc_call_seconds_count\{service="tribune.kv.v1.KV",method="Get"\} [1-9]/m,
    );
  });
});
