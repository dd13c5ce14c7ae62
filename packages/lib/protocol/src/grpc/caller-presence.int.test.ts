import { once } from 'node:events';
import { PassThrough } from 'node:stream';
import { Metadata, ServerInterceptingCall, status } from '@grpc/grpc-js';
import { silentLogger, systemClock } from '@tribune/platform';
import { isAwaited } from './caller-presence';
import { openClient } from './channel';
import { leaseService } from './lease-service';
import { GrpcServer } from './server';
import { sessionService } from './session-service';

const SERVICE = 'tribune.session.v1.Sessions';
const LEASES = 'tribune.lease.v1.Leases';

test.each([
  ['on the fast path', []],
  ['behind an interceptor, as with the audit log', [(_, call) => new ServerInterceptingCall(call)]],
])('a call %s is not awaited once its client has cancelled it', async (_, interceptors) => {
  const options = {
    address: '127.0.0.1:0',
    security: 'plain',
    connectionsPerClientMax: () => 0,
    interceptors,
  } as const;
  let lock;
  const arrived = new Promise<any>((resolve) => (lock = resolve));
  const server = new GrpcServer(options, silentLogger).add(SERVICE, { lock });
  await server.start();
  const client: any = openClient(SERVICE, { address: `127.0.0.1:${server.port}`, security: 'plain' });
  const sent = client.lock({}, new Metadata(), () => undefined);
  const call = await arrived;
  // Node allows only ten pings at a time.
  expect(new Set(await Promise.all(Array.from({ length: 50 }, () => isAwaited(call))))).toEqual(new Set([true]));
  sent.cancel();
  expect([call.cancelled, await isAwaited(call)]).toEqual([false, false]);
  client.close();
  await server.stop();
});

test.each([
  [[10], true],
  [[20_000, 10], true],
  [[20_000], false],
  [[3_000, 3_000, 3_000], true],
])('answers that take %j ms before the client leaves make its presence %s', async (delaysMs, isPresent) => {
  let nowMs = 0;
  const clock = jest.spyOn(systemClock, 'monotonicMs').mockImplementation(() => nowMs);
  const left = [...delaysMs];
  const session = {
    destroyed: false,
    ping(done) {
      session.destroyed = left.length === 0;
      nowMs += left.shift() ?? 0;
      done(session.destroyed ? new Error('closed') : null);
    },
  };
  expect([await isAwaited({ cancelled: false, stream: { session } } as any), left]).toEqual([isPresent, []]);
  clock.mockRestore();
});

test.each([
  ['the end of its stream', 'runs', {}, 1],
  ['the end of its stream', 'stops', {}, 0],
  ['a release', 'stops', { release: true }, 1],
])('a Hold with %s, at an agent that %s: %j removes %d instances', async (_, state, last, count) => {
  const instance = { instance: 'web', lease: 'l', address: '', ttlMs: 30_000 };
  const api = { register: async () => instance, renew: async () => instance, release: jest.fn() };
  const server = new GrpcServer({ address: '127.0.0.1:0', security: 'plain' }, silentLogger);
  await server
    .add(
      LEASES,
      leaseService(() => api as any),
    )
    .start();
  const client: any = openClient(LEASES, { address: `127.0.0.1:${server.port}`, security: 'plain' });
  const call = client.hold().on('error', () => undefined);
  call.write({ registration: { service: 'web' } });
  await once(call, 'data');
  const stopped = state === 'stops' ? server.stop() : undefined;
  await new Promise((resolve) => call.on('status', resolve).end(last));
  expect(api.release).toHaveBeenCalledTimes(count);
  client.close();
  await (stopped ?? server.stop());
});

test('an Unlock without a token names the acquisition of its connection, which needs no ping', async () => {
  const stream = { session: {} };
  const callOf = (key: string): any =>
    Object.assign(new PassThrough(), {
      request: { key, session: 's' },
      stream,
      cancelled: false,
      metadata: new Metadata(),
      getPeer: () => '127.0.0.1:1',
    });
  const api = { lock: async ({ key }) => Number(key), unlock: jest.fn(async () => true) };
  const sessions = sessionService(() => api as any);
  for (const key of ['1', '2']) await new Promise((resolve) => sessions.lock(callOf(key), resolve));
  await new Promise((resolve) => sessions.unlock(callOf('1'), resolve));
  expect(api.unlock.mock.calls).toEqual([[{ key: '1', session: 's', fencingToken: 1 }]]);
});

test('without the stream of a call, the calls that need the fence fail before they are executed', async () => {
  const warning = jest.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
  const api = { lock: jest.fn(), unlock: jest.fn(), register: jest.fn() };
  const callOf = (request: object): any =>
    Object.assign(new PassThrough({ objectMode: true }), {
      ...{ request, cancelled: false, metadata: new Metadata(), getPeer: () => '127.0.0.1:1' },
    });
  const sessions = sessionService(() => api as any);
  const held = callOf({});
  const failures = await Promise.all([
    new Promise((resolve) => sessions.lock(callOf({ key: 'a', session: 's' }), resolve)),
    new Promise((resolve) => sessions.unlock(callOf({ key: 'a', session: 's' }), resolve)),
    new Promise((resolve) => leaseService(() => api as any).hold(held.on('error', resolve).end({ registration: {} }))),
  ]);
  held.destroy();
  warning.mockRestore();
  for (const failure of failures)
    expect(failure).toMatchObject({ code: status.UNAVAILABLE, details: expect.stringContaining('grpc-js') });
  expect(Object.values(api).flatMap(({ mock }) => mock.calls)).toEqual([]);
  expect(await isAwaited(callOf({}))).toBe(false);
});
