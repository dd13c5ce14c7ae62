import type { Server } from '@grpc/grpc-js';
import type { Http2Server, Http2Session, ServerHttp2Session } from 'node:http2';
import { foregroundClock, reportMissingInternal } from '@tribune/platform';

/** Shows each new connection of a server to `use`. grpc-js has no way to ask for them. */
export function followSessions(server: Server, use: (session: ServerHttp2Session) => void): void {
  for (const one of http2ServersOf(server)) one.on('session', use);
}

export function http2ServersOf(server: Server): Iterable<Http2Server> {
  const { http2Servers } = server as unknown as { readonly http2Servers?: ReadonlyMap<Http2Server, unknown> };
  if (!http2Servers) reportMissingInternal("grpc-js's http2Servers", "gRPC connections keep that library's own limits");
  return http2Servers?.keys() ?? [];
}

const stopping = new WeakSet<object>();

export function noteStopping(server: Server): void {
  for (const one of http2ServersOf(server)) stopping.add(one);
}

/** Returns whether this process has asked the client of a connection to leave, because its server stops. */
export const isDismissed = (session: Http2Session): boolean => stopping.has((session as ServerHttp2Session).server);

/** The options with which grpc-js creates its HTTP/2 servers. If they are not found, changes of the result have no effect. */
function http2OptionsOf(server: Server): { settings?: object } {
  const { commonServerOptions } = server as unknown as { readonly commonServerOptions?: object };
  if (!commonServerOptions)
    reportMissingInternal("grpc-js's commonServerOptions", "gRPC streams keep HTTP/2's default limits");
  return commonServerOptions ?? {};
}

/** Closes connections whose client does not begin to speak HTTP/2: it sends its settings at once. */
export const limitHandshakes = (server: Server, timeoutMs: number): void =>
  followSessions(server, (session) => {
    const timer = foregroundClock.setTimer(timeoutMs, () => session.destroy());
    for (const event of ['remoteSettings', 'close']) session.once(event, () => timer.cancel());
  });

/** How many streams a client may cancel on one connection. A client that exceeds it loses the connection. */
export interface Cancellations {
  readonly burst: number;
  readonly perSecond: number;
}

/**
 * A client can cancel all the streams that it may have open, twice. The rate is well below what a process can handle, or a flood
 * would never exceed it.
 */
export const CANCELLATIONS_OF_CLIENTS: Cancellations = { burst: 20_000, perSecond: 2_000 };
/** An agent or a component passes on the cancellations of all its clients over one connection. */
export const CANCELLATIONS_OF_AGENTS: Cancellations = { ...CANCELLATIONS_OF_CLIENTS, perSecond: 10_000 };

/**
 * Node guards against "rapid reset" attacks with a burst of 1,000 cancellations and 33 per second, which ordinary clients exceed.
 * This replaces both limits. It must be called before the server listens.
 */
export function allowCancellations(server: Server, { burst, perSecond }: Cancellations): void {
  Object.assign(http2OptionsOf(server), { streamResetBurst: burst, streamResetRate: perSecond });
}

/**
 * Lets clients send this many bytes on a stream, and on its connection, before they wait for the server to read them. With
 * HTTP/2's default of 64 KiB, a large message takes a round trip for each part. It must be called before the server listens.
 */
export function widenStreams(server: Server, windowBytes: number): void {
  const options = http2OptionsOf(server);
  options.settings = { ...options.settings, initialWindowSize: windowBytes };
}

/** The second half of {@link widenStreams}. It must be called once the server listens. */
export const widenConnections = (server: Server, windowBytes: number): void =>
  followSessions(server, (session) => session.setLocalWindowSize(windowBytes));
