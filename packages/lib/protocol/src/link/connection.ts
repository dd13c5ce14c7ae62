import { connectivityState, Metadata, type ChannelOptions, type Client } from '@grpc/grpc-js';
import { systemClock, type Security, type Timer } from '@tribune/platform';
import { openClient, type ChannelSettings, type Keepalive } from '../grpc/channel';
import { DISCOVERY_SERVICE, type ServiceName } from '../grpc/load-service';
import type { StateProto } from '../grpc/messages';
import { FORWARDED_METADATA } from '../grpc/state-service';

type StateStub = InstanceType<StateProto['State']>;

/**
 * Each lane has its own connection to the server, so that a large response delays no fence.
 *
 * - `state`: the feed, writes, renewals, fences and certificates.
 * - `requests`: forwarded HTTP requests, and the journal.
 * - `calls`: forwarded gRPC calls and watches.
 * - `proxies`: the streams of Envoy proxies.
 */
export type Lane = 'state' | 'requests' | 'calls' | 'proxies';

export interface DialOptions {
  readonly security: Security;
  /** A server forwards to its leader, which then does not forward again. @default false */
  readonly forwarded?: boolean | undefined;
  /** @default `forwarded` */
  readonly isToLeader?: boolean | undefined;
  /** @default by `isToLeader` */
  readonly keepalive?: Keepalive | undefined;
  /** The number of agents in the datacenter. The more there are, the longer they stay with a slow server. @default 0 */
  readonly agentCount?: (() => number) | undefined;
  /** A server may take this much longer to respond to a ping. @default 0 */
  readonly pingSlackMs?: number | undefined;
}

/** A server that does not respond (paused, out of memory) is replaced after the sum of both at most. Servers use shorter times. */
export const CLIENT_KEEPALIVE: Keepalive = { timeMs: 3_000, timeoutMs: 3_000 };
const SERVER_KEEPALIVE: Keepalive = { timeMs: 1_000, timeoutMs: 2_000 };

/** The servers of a large datacenter pause for longer, and it takes them longer to accept all agents again. */
export const patienceAmong = (agents: number): number => Math.min(2 * agents, 10_000);

/** The longest election timeout grows by this much with its factor. A pause that causes no election should fail no write either. */
export const pingSlackFor = (electionFactor: number): number => 800 * (Math.min(electionFactor, 10) - 1);

/** A server that loses power closes no connection, so these options keep its dead connection from failing a later call. */
const PINGED: ChannelOptions = { 'grpc.keepalive_permit_without_calls': 1, 'grpc.client_idle_timeout_ms': 60_000 };

/** A proxy's stream changes nothing, so it is sent again if it fails before its first response. */
const PROXY_RETRY = {
  name: [{ service: DISCOVERY_SERVICE }],
  retryPolicy: {
    maxAttempts: 2,
    retryableStatusCodes: ['UNAVAILABLE'],
    initialBackoff: '0.05s',
    maxBackoff: '0.05s',
    backoffMultiplier: 1,
  },
};

const LANE_OPTIONS: Readonly<Record<Lane, ChannelOptions>> = {
  state: {},
  requests: {},
  calls: PINGED,
  proxies: { ...PINGED, 'grpc.service_config': JSON.stringify({ methodConfig: [PROXY_RETRY] }) },
};

export const isConnected = (client: Client): boolean =>
  client.getChannel().getConnectivityState(false) === connectivityState.READY;

/** A channel to one server, whose address can have a host name. */
export class Connection {
  readonly stub: StateStub;
  readonly metadata = new Metadata();
  /** Clients of other services share the channel through these. */
  readonly settings: ChannelSettings;
  /** The server may take this much longer to respond than one of a small datacenter. */
  readonly patienceMs: number;
  /** This many calls are in progress, and this many have begun. */
  holds = 0;
  uses = 0;
  private readonly stubs = new Map<ServiceName, Client>();

  constructor(
    readonly address: string,
    readonly lane: Lane,
    { security, forwarded = false, isToLeader = forwarded, keepalive, agentCount, pingSlackMs = 0 }: DialOptions,
  ) {
    if (forwarded) this.metadata.set(FORWARDED_METADATA, '1');
    this.patienceMs = patienceAmong(agentCount?.() ?? 0);
    const { timeMs, timeoutMs } = isToLeader ? SERVER_KEEPALIVE : CLIENT_KEEPALIVE;
    keepalive ??= {
      timeMs: timeMs + Math.round(this.patienceMs / 2),
      timeoutMs: timeoutMs + Math.max(this.patienceMs, pingSlackMs),
    };
    const options = LANE_OPTIONS[lane];
    this.stub = openClient('tribune.state.v1.State', {
      address,
      security,
      keepalive,
      options,
      isAmongServers: forwarded,
    });
    this.settings = { address, security, channel: this.stub.getChannel() };
  }

  get isReady(): boolean {
    return isConnected(this.stub);
  }

  stubOf<Stub extends Client>(service: ServiceName): Stub {
    if (!this.stubs.has(service)) this.stubs.set(service, openClient(service, this.settings));
    return this.stubs.get(service) as Stub;
  }

  /** Calls `expire` whenever the channel has tried to connect for this long, also after it has lost its connection. */
  limitConnecting(limitMs: number, expire: () => void, running?: Timer): void {
    const channel = this.stub.getChannel();
    const state = channel.getConnectivityState(false);
    const isTrying = state === connectivityState.CONNECTING || state === connectivityState.TRANSIENT_FAILURE;
    if (!isTrying) running?.cancel();
    const limit = isTrying ? (running ?? systemClock.setTimer(limitMs + this.patienceMs, expire)) : undefined;
    if (state !== connectivityState.SHUTDOWN)
      channel.watchConnectivityState(state, Infinity, () => this.limitConnecting(limitMs, expire, limit));
  }

  /** Resolves with false if the server refuses the connection, or has not accepted it in time. */
  async connect(limitMs: number): Promise<boolean> {
    const channel = this.stub.getChannel();
    const deadline = systemClock.wallMs() + limitMs + this.patienceMs;
    for (;;) {
      const state = channel.getConnectivityState(true);
      if (state !== connectivityState.IDLE && state !== connectivityState.CONNECTING) return this.isReady;
      if (await new Promise((resolve) => channel.watchConnectivityState(state, deadline, resolve))) return false;
    }
  }
}
