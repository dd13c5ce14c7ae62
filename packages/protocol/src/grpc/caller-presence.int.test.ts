import { ServerInterceptingCall } from '@grpc/grpc-js';
import { silentLogger } from '@tribune/platform';
import { eventually, VanishingRelay } from '@tribune/testkit';
import { isAwaited } from './caller-presence';
import { callUnary, openClient } from './channel';
import { GrpcServer } from './server';

const SERVICE = 'tribune.session.v1.Sessions';

test.each([
  ['on the fast path', []],
  ['behind an interceptor, as with the audit log', [(_, call) => new ServerInterceptingCall(call)]],
])('a call %s is awaited only while its client answers', async (_, interceptors) => {
  const options = {
    address: '127.0.0.1:0',
    security: 'plain',
    connectionsPerClientMax: () => 0,
    interceptors,
  } as const;
  const calls: any[] = [];
  const server = new GrpcServer(options, silentLogger).add(SERVICE, { lock: (call) => calls.push(call) });
  await server.start();
  const relay = await VanishingRelay.to(`:${server.port}`);
  const client = openClient(SERVICE, { address: relay.address, security: 'plain' });
  const failed = callUnary(client, 'lock', {}, Infinity).catch(() => undefined);
  await eventually('the call', () => calls.length > 0);
  // Node allows only ten pings at a time.
  expect(new Set(await Promise.all(Array.from({ length: 50 }, () => isAwaited(calls[0]))))).toEqual(new Set([true]));
  relay.silenceConnections();
  const answer = isAwaited(calls[0]);
  relay.stop();
  expect(await answer).toBe(false);
  await failed;
  client.close();
  await server.stop();
});
