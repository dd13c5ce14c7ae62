import type { Duplex } from 'node:stream';
import { Metadata } from '@grpc/grpc-js';
import { messageOf, sleep, type Clock, type Logger, type Random, type Security } from '@tribune/platform';
import { CallConnection } from '../grpc/call-connection';
import { openClient, type ChannelSettings, type Keepalive } from '../grpc/channel';
import { callDirectly } from '../grpc/direct-stream';
import type { TunnelProto } from '../grpc/messages';
import { unavailable } from '../grpc/state-service';
import type { FeedServer } from '../client/feed-server';
import { ServerChoice, type ChosenServer } from '../client/server-choice';

type TunnelStub = InstanceType<TunnelProto['Tunnel']>;

export interface TunnelOptions {
  /** `host:port` of the servers, in the order in which they are to be used. */
  readonly servers: () => readonly string[];
  readonly security: Security;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** How long other servers are tried. Milliseconds. @default 7000 */
  readonly holdMs?: number;
  /** A server that does not accept a connection within this time is replaced by another. Milliseconds. @default 3000 */
  readonly acceptMs?: number;
  readonly keepalive?: Keepalive;
  /** The number of agents in the datacenter. @default 0 */
  readonly agentCount?: () => number;
  /** A server may take this much longer to respond to a ping. @default 0 */
  readonly pingSlackMs?: number;
  /** The tunnel uses this server while it works. @default the first one that works */
  readonly feedServer?: FeedServer;
  /** A server could not be used. */
  readonly refused?: (server: string, error: unknown) => void;
}

/** Connections to the HTTP API of servers, over their RPC port. */
export interface Tunnel {
  /** Connects to a server that works. Rejects with UNAVAILABLE when none is known or none accepts. */
  open(): Promise<Duplex>;
  /** Returns whether new connections go to another server than this one. @default never */
  isOutdated?(connection: Duplex): boolean;
  close(): void;
}

/** After every server has refused, the pause is twice as long. */
const RETRY_MS = { min: 50, max: 1_000 };
const ACCEPT_MS = 3_000;

/** Opens one connection over the channel of these settings, which stays open. */
export function openTunnel(
  settings: ChannelSettings & Required<Pick<ChannelSettings, 'channel'>>,
  clock: Clock,
): Promise<Duplex> {
  const stub = openClient<TunnelStub>('tribune.tunnel.v1.Tunnel', settings);
  return connect({ stub, metadata: new Metadata({ waitForReady: true }) }, clock, ACCEPT_MS);
}

export function connectTunnel(options: TunnelOptions): Tunnel {
  return new ServerTunnel(options);
}

/**
 * While no server is known to accept connections, one request looks for it and the others wait for the result: hundreds that try
 * each for itself would hold up this process until working servers seem to hang, too.
 */
class ServerTunnel implements Tunnel {
  private readonly choice: ServerChoice<TunnelStub>;
  /** The one that has accepted the newest connection. */
  private accepting: ChosenServer<TunnelStub> | undefined;
  private search: Promise<Duplex> | undefined;
  private readonly serverOf = new WeakMap<Duplex, ChosenServer<TunnelStub>>();

  constructor(private readonly options: TunnelOptions) {
    const { security, keepalive, agentCount, pingSlackMs, clock, feedServer } = options;
    const servers = (): readonly string[] => feedServer?.first(options.servers()) ?? options.servers();
    const service = 'tribune.tunnel.v1.Tunnel';
    this.choice = new ServerChoice<TunnelStub>(
      { servers, security, forwarded: false, service, keepalive, agentCount, pingSlackMs },
      clock,
    );
    feedServer?.follow((address) => this.choice.prefer(address));
  }

  async open(): Promise<Duplex> {
    for (;;) {
      if (this.search) await this.search;
      else if (!this.accepting || this.choice.get() !== this.accepting) return this.find();
      else {
        const connection = await this.attempt(this.accepting).catch(() => undefined);
        if (connection) return connection;
      }
    }
  }

  isOutdated(connection: Duplex): boolean {
    return this.serverOf.get(connection) !== this.choice.get();
  }

  close(): void {
    this.choice.close();
  }

  private find(): Promise<Duplex> {
    this.search = this.tryServers().finally(() => (this.search = undefined));
    return this.search;
  }

  private async tryServers(): Promise<Duplex> {
    const { servers, clock, random, logger, holdMs = 7_000 } = this.options;
    const beganMs = clock.monotonicMs();
    const tried = new Set<string>();
    // Twice as long if a server has not been tried yet.
    const isOver = (): boolean => {
      const elapsedMs = clock.monotonicMs() - beganMs;
      return elapsedMs >= holdMs && (elapsedMs >= 2 * holdMs || servers().every((address) => tried.has(address)));
    };
    for (let attempts = 0; ; attempts++) {
      const server = this.choice.get();
      if (!server) throw unavailable('no server is known');
      try {
        return await this.attempt(server);
      } catch (error) {
        tried.add(server.address);
        if (isOver()) throw unavailable(messageOf(error));
        logger.debug('a server does not accept requests, trying another', { reason: messageOf(error) });
      }
      const rounds = Math.floor(attempts / Math.max(1, servers().length));
      await sleep(clock, Math.min(RETRY_MS.min * 2 ** rounds, RETRY_MS.max) * (0.5 + random.next()));
    }
  }

  private async attempt(server: ChosenServer<TunnelStub>): Promise<Duplex> {
    const { clock, acceptMs = ACCEPT_MS, refused } = this.options;
    try {
      this.choice.hold(server);
      const connection = await connect(server, clock, acceptMs + server.patienceMs, () => this.choice.release(server));
      this.choice.succeeded(server);
      this.accepting = server;
      this.serverOf.set(connection, server);
      return connection;
    } catch (error) {
      this.choice.failed(server);
      refused?.(server.address, error);
      throw error;
    }
  }
}

function connect(
  server: Pick<ChosenServer<TunnelStub>, 'stub' | 'metadata'>,
  clock: Clock,
  acceptMs: number,
  closed?: () => void,
): Promise<Duplex> {
  return new Promise((resolve, reject) => {
    const call = server.stub.connect(server.metadata);
    callDirectly(call);
    const connection = new CallConnection(call, () => call.cancel(), false);
    // Comes before that of the connection, and tells why the server was not reached.
    call.once('error', reject);
    const expired = (): void => void connection.destroy(new Error('the server does not answer'));
    let late: NodeJS.Immediate | undefined;
    // If this process was held up, the answer may have arrived already.
    const timer = clock.setTimer(acceptMs, () => (late = setImmediate(expired)));
    call.once('metadata', () => {
      timer.cancel();
      clearImmediate(late);
      connection.off('error', reject);
      resolve(connection);
    });
    connection.once('error', reject);
    connection.once('close', () => {
      timer.cancel();
      closed?.();
      reject(new Error('the server closed the connection'));
    });
  });
}
