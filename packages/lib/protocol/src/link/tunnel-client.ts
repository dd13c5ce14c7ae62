import type { Duplex } from 'node:stream';
import { Metadata, type ClientDuplexStream } from '@grpc/grpc-js';
import { messageOf, type Clock, type Logger, type Random } from '@tribune/platform';
import { CallConnection } from '../grpc/call-connection';
import { openClient, type ChannelSettings } from '../grpc/channel';
import { callDirectly } from '../grpc/direct-stream';
import type { TunnelProto } from '../grpc/messages';
import { unavailable } from '../grpc/state-service';
import type { Connection } from './connection';
import { ExchangeClient, type ExchangeCall } from './exchange/exchange-client';
import { linkOf, type LinkSource, type ServerLink } from './server-link';

type TunnelStub = InstanceType<TunnelProto['Tunnel']>;

export interface TunnelOptions extends LinkSource {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** A server that does not accept a connection within this time is replaced by another. Milliseconds. @default 3000 */
  readonly acceptMs?: number;
  /** A server could not be used. */
  readonly refused?: (server: string, error: unknown) => void;
}

/** Leads to the HTTP API of servers, over their RPC port. The promises reject with UNAVAILABLE when no server accepts. */
export interface Tunnel {
  /** Opens a connection that carries HTTP. */
  open(): Promise<Duplex>;
  /** Returns the stream for short requests, or undefined if the servers are Consul's. @default there is none */
  exchange?(): ExchangeClient | undefined | Promise<ExchangeClient>;
  /** Returns whether new connections go to another server than this one. @default never */
  isOutdated?(connection: Duplex): boolean;
  readonly link?: ServerLink | undefined;
  close(): void;
}

const SERVICE = 'tribune.tunnel.v1.Tunnel';
const ACCEPT_MS = 3_000;

/** Opens one connection over the channel of these settings, which stays open. */
export function openTunnel(
  settings: ChannelSettings & Required<Pick<ChannelSettings, 'channel'>>,
  clock: Clock,
): Promise<Duplex> {
  const call = openClient<TunnelStub>(SERVICE, settings).connect(new Metadata({ waitForReady: true }));
  return whenAccepted(call, clock, ACCEPT_MS, () => new CallConnection(call, () => call.cancel(), false));
}

export function connectTunnel(options: TunnelOptions): Tunnel {
  return new ServerTunnel(options, ...linkOf(options));
}

class ServerTunnel implements Tunnel {
  private accepting: Connection | undefined;
  private search: Promise<Duplex> | undefined;
  private current: ExchangeClient | undefined;
  private opening: Promise<ExchangeClient> | undefined;
  private readonly exchanges = new Set<ExchangeClient>();
  private readonly connectionOf = new WeakMap<Duplex, Connection>();

  constructor(
    private readonly options: TunnelOptions,
    readonly link: ServerLink,
    private readonly closeLink: () => void,
  ) {}

  /** One request looks for a server for all: hundreds of attempts would hold up this process until working servers seem to hang. */
  async open(): Promise<Duplex> {
    if (this.search) await this.search;
    const opened = this.find((connection) => this.connect(connection));
    if (this.accepting === this.link.get('requests')) return opened;
    return (this.search = opened.finally(() => (this.search = undefined)));
  }

  exchange(): ExchangeClient | Promise<ExchangeClient> {
    const { current } = this;
    if (current?.takesRequests && this.link.isCurrent(current.connection)) return current;
    current?.retire();
    return (this.opening ??= this.find((connection) => this.openExchange(connection)).finally(
      () => (this.opening = undefined),
    ));
  }

  isOutdated(socket: Duplex): boolean {
    const connection = this.connectionOf.get(socket);
    return !connection || !this.link.isCurrent(connection);
  }

  close(): void {
    this.closeLink();
    for (const exchange of this.exchanges) exchange.close();
  }

  private find<Opened>(send: (connection: Connection) => Promise<Opened>): Promise<Opened> {
    const { logger, refused } = this.options;
    const failureOf = (error: unknown, { address }: Connection): 'unreached' => {
      logger.debug('a server does not accept requests, trying another', { reason: messageOf(error) });
      refused?.(address, error);
      return 'unreached';
    };
    return this.link
      .call({ lane: 'requests', send, failureOf })
      .catch((error: unknown) => Promise.reject(unavailable(messageOf(error))));
  }

  private connect(connection: Connection): Promise<Duplex> {
    const { link } = this;
    const call = connection.stubOf<TunnelStub>(SERVICE).connect(connection.metadata);
    return whenAccepted(call, link.clock, this.limitFor(connection), () => {
      const socket = new CallConnection(call, () => call.cancel(), false);
      link.hold((this.accepting = connection));
      this.connectionOf.set(socket, connection);
      return socket.once('close', () => link.release(connection));
    });
  }

  private openExchange(connection: Connection): Promise<ExchangeClient> {
    const call = connection.stubOf<TunnelStub>(SERVICE).exchange(connection.metadata) as ExchangeCall;
    return whenAccepted(call, this.link.clock, this.limitFor(connection), () => {
      const exchange = (this.current = new ExchangeClient(call, connection, this.link));
      this.exchanges.add(exchange);
      call.once('status', () => this.exchanges.delete(exchange));
      return exchange;
    });
  }

  private limitFor({ patienceMs }: Connection): number {
    return (this.options.acceptMs ?? ACCEPT_MS) + patienceMs;
  }
}

/** A server accepts a stream by sending its headers. Nothing is sent before, so a request is known not to have been executed. */
function whenAccepted<Request, Response, Opened>(
  call: ClientDuplexStream<Request, Response>,
  clock: Clock,
  limitMs: number,
  use: () => Opened,
): Promise<Opened> {
  callDirectly(call);
  return new Promise((resolve, reject) => {
    let late: NodeJS.Immediate | undefined;
    // If this process was held up, the headers may have arrived already.
    const timer = clock.setTimer(limitMs, () => (late = setImmediate(fail, new Error('the server does not answer'))));
    const accept = (): void => {
      timer.cancel();
      clearImmediate(late);
      call.off('status', ended);
      resolve(use());
    };
    const fail = (error: Error): void => {
      timer.cancel();
      reject(error);
      call.off('metadata', accept).cancel();
    };
    const ended = (): void => fail(new Error('the server closed the connection'));
    call.once('metadata', accept).once('status', ended).on('error', reject);
  });
}
