import type { Server } from '@grpc/grpc-js';
import type { Http2Server, ServerHttp2Session } from 'node:http2';
import { foregroundClock } from '@tribune/platform';

/** Shows each new connection of a server to `use`. grpc-js has no way to ask for them. */
export function followSessions(server: Server, use: (session: ServerHttp2Session) => void): void {
  const { http2Servers } = server as unknown as { readonly http2Servers: ReadonlyMap<Http2Server, unknown> };
  for (const one of http2Servers.keys()) one.on('session', use);
}

/** Closes connections whose client does not begin to speak HTTP/2: it sends its settings at once. */
export const limitHandshakes = (server: Server, timeoutMs: number): void =>
  followSessions(server, (session) => {
    const timer = foregroundClock.setTimer(timeoutMs, () => session.destroy());
    for (const event of ['remoteSettings', 'close']) session.once(event, () => timer.cancel());
  });

/**
 * Node closes a connection whose client cancels more than 1,000 streams at once, or 33 per second for long, which guards against
 * "rapid reset" attacks. This raises both limits. It must be called before the server listens, and needs Node 22.10.
 */
export function allowCancellations(server: Server, perSecond: number): void {
  const { commonServerOptions } = server as unknown as { readonly commonServerOptions: object };
  Object.assign(commonServerOptions, { streamResetBurst: 2 * perSecond, streamResetRate: perSecond });
}

/**
 * Lets clients send this many bytes on a stream, and on its connection, before they wait for the server to read them. With
 * HTTP/2's default of 64 KiB, a large message takes a round trip for each part. It must be called before the server listens.
 */
export function widenStreams(server: Server, windowBytes: number): void {
  const { commonServerOptions } = server as unknown as { readonly commonServerOptions: { settings?: object } };
  commonServerOptions.settings = { ...commonServerOptions.settings, initialWindowSize: windowBytes };
}

/** The second half of {@link widenStreams}. It must be called once the server listens. */
export const widenConnections = (server: Server, windowBytes: number): void =>
  followSessions(server, (session) => session.setLocalWindowSize(windowBytes));
