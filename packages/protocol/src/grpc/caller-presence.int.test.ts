import { Metadata, ServerInterceptingCall } from '@grpc/grpc-js';
import { silentLogger, systemClock } from '@tribune/platform';
import { isAwaited } from './caller-presence';
import { openClient } from './channel';
import { GrpcServer } from './server';

const SERVICE = 'tribune.session.v1.Sessions';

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
