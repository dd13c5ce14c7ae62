import { once } from 'node:events';
import { connect, constants } from 'node:http2';
import { silentLogger } from '@tribune/platform';
import { GrpcServer, type GrpcServerOptions } from './server';

async function survives(cancellations: number, options: Partial<GrpcServerOptions>): Promise<boolean> {
  const grpc = new GrpcServer({ security: 'plain', address: '127.0.0.1:0', ...options }, silentLogger);
  await grpc.start();
  const session = connect(`http://127.0.0.1:${grpc.port}`).on('error', () => undefined);
  const lost = once(session, 'goaway').then(
    () => false,
    () => false,
  );
  const ping = () => new Promise<boolean>((resolve) => session.ping((error) => resolve(!error)));
  await once(session, 'remoteSettings');
  const headers = { ':method': 'POST', ':path': '/grpc.health.v1.Health/Watch', 'content-type': 'application/grpc' };
  const streams = Array.from({ length: cancellations }, () => session.request(headers).on('error', () => undefined));
  await ping();
  for (const stream of streams) stream.close(constants.NGHTTP2_CANCEL);
  await Promise.all(streams.map((stream) => new Promise((resolve) => stream.once('close', resolve))));
  const isOpen = await Promise.race([
    lost,
    session.destroyed || session.closed ? false : ping().then(() => !session.closed),
  ]);
  session.destroy();
  await grpc.stop();
  return isOpen;
}

test.each([
  ['that of grpc-js', {}],
  ['our own, as on public ports', { acceptsEmptyAuthority: true }],
])(
  'a connection outlasts 2,000 cancellations at once, but not more than its limit, if the listener is %s',
  async (_, options) => {
    expect(await survives(2_000, options)).toBe(true);
    expect(await survives(500, { ...options, cancellations: { burst: 10, perSecond: 1 } })).toBe(false);
  },
);
