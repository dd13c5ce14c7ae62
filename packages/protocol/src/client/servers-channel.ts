import { isIP } from 'node:net';
import { connectivityState, type ChannelOptions, type Client } from '@grpc/grpc-js';
import { splitHostPort, systemClock, type Clock, type Security, type Timer } from '@tribune/platform';
import { ApiError } from '../api/api-error';
import { isInterruptedRead } from '../grpc/api-status';
import { openClient } from '../grpc/channel';
import { DISCOVERY_SERVICE } from '../grpc/load-service';
import type { FeedServer } from './feed-server';
import { leaderlessPeer } from './leader-probe';
import { CLIENT_KEEPALIVE, patienceAmong, patientKeepalive } from './server-choice';

export interface ServersChannelOptions {
  /** `host:port` of the servers, in the order in which they are to be used. */
  readonly servers: () => readonly string[];
  readonly security: Security;
  /** New connections try this server first, and the open one is closed when the feed has left a server without a leader. */
  readonly feedServer?: FeedServer;
  /** The number of agents in the datacenter. @default 0 */
  readonly agentCount?: (() => number) | undefined;
  /** A server may take this much longer to respond to a ping. @default 0 */
  readonly pingSlackMs?: number | undefined;
  /** @default the system's */
  readonly clock?: Clock;
}

/** While calls are made, the connection's server is asked this often whether it has a leader. */
const PROBE_MS = 5_000;
/**
 * Linux repeats a connection request after 1, 3 and 7 s, and its later pauses outlast the end of a partition by up to a minute. The
 * call that began the attempt has failed by this time, with an error that says more.
 */
const CONNECT_MS = 11_000;
/** One failover can interrupt a read twice: the connection breaks, and then a new list of servers replaces the channel. */
const READ_RETRIES_MAX = 2;
/** An older read is not retried, because each attempt has a full timeout and its caller may have a stored answer. */
const RETRY_WINDOW_MS = 1_000;

/** A server that loses power closes no connection, so these options keep its dead connection from failing a later call. */
const CHANNEL_OPTIONS: ChannelOptions = {
  'grpc.keepalive_permit_without_calls': 1,
  'grpc.client_idle_timeout_ms': 60_000,
  // A proxy's stream changes nothing, so it is sent again if it fails before its first response.
  'grpc.service_config': JSON.stringify({
    methodConfig: [
      {
        name: [{ service: DISCOVERY_SERVICE }],
        retryPolicy: {
          ...{ maxAttempts: 2, retryableStatusCodes: ['UNAVAILABLE'] },
          ...{ initialBackoff: '0.05s', maxBackoff: '0.05s', backoffMultiplier: 1 },
        },
      },
    ],
  }),
};

/** One connection for all calls. When its server goes away, gRPC connects to the next one. */
export class ServersChannel {
  private current: { readonly target: string; readonly client: Client } | undefined;
  private probedMs: number | undefined;
  private isClosed = false;

  constructor(private readonly options: ServersChannelOptions) {
    options.feedServer?.follow((_, wasLeaderless) => wasLeaderless && this.reconnect());
  }

  /** The addresses of the servers in gRPC's syntax. Throws UNAVAILABLE when none is known. */
  get target(): string {
    const { servers, feedServer } = this.options;
    return targetOf(feedServer?.first(servers()) ?? servers());
  }

  /** For the next call; it can call every service. */
  client(): Client {
    const { target, current } = this;
    // An open connection is kept, also when the list changes: closing it would break its streams.
    if (current && (current.target === target || isConnected(current.client))) {
      if (this.isProbeDue()) void this.leaveIfLeaderless(current.client);
      return current.client;
    }
    current?.client.close();
    const { security, pingSlackMs } = this.options;
    const keepalive = patientKeepalive(CLIENT_KEEPALIVE, 0, pingSlackMs);
    const settings = { address: target, security, keepalive, options: CHANNEL_OPTIONS };
    const client = openClient('tribune.catalog.v1.Catalog', settings);
    this.current = { target, client };
    this.limitConnecting(client);
    return client;
  }

  /** Makes a call, and retries it if it is a unary read that has lost its connection. `call` must ask for the client each time. */
  withRetries(call: () => unknown): unknown {
    const { clock = systemClock } = this.options;
    const endMs = clock.monotonicMs() + RETRY_WINDOW_MS;
    const attempt = (retries: number): unknown => {
      const result = call();
      if (retries === 0 || !(result instanceof Promise)) return result;
      return result.catch((thrown: unknown) => {
        if (this.isClosed || !isInterruptedRead(thrown) || clock.monotonicMs() > endMs) throw thrown;
        return attempt(retries - 1);
      });
    };
    return attempt(READ_RETRIES_MAX);
  }

  /** The next call gets a new connection. Streams on the old one end within its keepalive time. */
  reconnect(): void {
    this.current?.client.close();
    this.current = undefined;
  }

  close(): void {
    this.isClosed = true;
    this.current?.client.close();
  }

  /** Closes the client whenever it has tried to connect for too long. That fails its waiting calls, and the next call begins anew. */
  private limitConnecting(client: Client, running?: Timer): void {
    const { agentCount, clock = systemClock } = this.options;
    const channel = client.getChannel();
    const state = channel.getConnectivityState(false);
    let limit: Timer | undefined;
    if (state === connectivityState.CONNECTING || state === connectivityState.TRANSIENT_FAILURE)
      limit = running ?? clock.setTimer(CONNECT_MS + patienceAmong(agentCount?.() ?? 0), () => this.reconnect());
    else running?.cancel();
    if (state !== connectivityState.SHUTDOWN)
      channel.watchConnectivityState(state, Infinity, () => this.limitConnecting(client, limit));
  }

  private isProbeDue(): boolean {
    const { feedServer, clock = systemClock } = this.options;
    const nowMs = clock.monotonicMs();
    if (!feedServer || nowMs - (this.probedMs ??= nowMs) < PROBE_MS) return false;
    this.probedMs = nowMs;
    return true;
  }

  /** The connection may lead to another server than the feed does, and the feed notices only the state of its own. */
  private async leaveIfLeaderless(client: Client): Promise<void> {
    const peer = await leaderlessPeer(client).catch(() => undefined);
    if (peer !== undefined && client === this.current?.client && this.options.feedServer?.isBetterThan(peer))
      this.reconnect();
  }
}

const isConnected = (client: Client): boolean =>
  client.getChannel().getConnectivityState(false) === connectivityState.READY;

/** Several addresses in gRPC's syntax. It allows only those of one family, or a single host name. */
function targetOf(servers: readonly string[]): string {
  const [first] = servers;
  if (first === undefined) throw new ApiError({ code: 'UNAVAILABLE' }, 'no server is known');
  const familyOf = (address: string): number => isIP(splitHostPort(address)?.host ?? '');
  if (familyOf(first) === 0) return first;
  return `ipv${familyOf(first)}:${servers.filter((address) => familyOf(address) === familyOf(first)).join(',')}`;
}
