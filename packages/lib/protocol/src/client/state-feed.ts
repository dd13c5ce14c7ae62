import { status, type ServiceError } from '@grpc/grpc-js';
import type { Timer } from '@tribune/platform';
import type { FeedEvent, FeedRequest, FeedStream } from '../api/state';
import { callDirectly } from '../grpc/direct-stream';
import type { Received, StateProto } from '../grpc/messages';
import { permissionDeniedReason, withToken } from '../grpc/permission';
import { RpcError } from '../grpc/server';
import { feedEventFromWire, feedRequestToWire } from '../grpc/state-wire';
import { LEADERLESS_MS } from '../link/link-state';
import type { Connection } from '../link/connection';
import type { ServerLink } from '../link/server-link';

/** Servers send at least every 5 s on a feed; after three missed messages the connection is considered dead. */
const SILENCE_MS = 15_000;
/** A server gets this long to accept the connection, if there is another one. A machine without power does not refuse it. */
const CONNECT_MS = 3_000;

/** The feed of one server over gRPC. HTTP/2 flow control limits a server that sends faster than events are read. */
export class GrpcFeedStream implements FeedStream {
  private readonly call: ReturnType<Connection['stub']['feed']>;
  private watchdog: Timer | undefined;
  private lastMessageMs: number;
  private hasMessage = false;
  private closed = false;
  private hasHeaders = false;

  constructor(
    private readonly server: Connection,
    private readonly ports: {
      readonly link: ServerLink;
      readonly signal: AbortSignal;
      readonly token?: string;
      /** The feed stays with a server that is silent or has no leader for this much longer. */
      readonly patienceMs: number;
    },
  ) {
    const { link, signal, token } = ports;
    this.call = server.stub.feed(withToken(server.metadata, token));
    // A slow response to another call must not end a feed that works.
    link.hold(server);
    const unfollow = link.onAbandon((address) => address === server.address && this.close());
    this.call.once('status', () => {
      unfollow();
      link.release(server);
    });
    callDirectly(this.call, { gathers: true });
    this.call.once('metadata', () => {
      this.hasHeaders = true;
      this.call.uncork();
    });
    this.call.on('error', () => undefined); // The iterator throws it; without a listener it would end the process.
    this.lastMessageMs = link.clock.monotonicMs();
    this.watch(server.isReady || !link.hasAlternative ? SILENCE_MS + ports.patienceMs : CONNECT_MS + ports.patienceMs);
    if (signal.aborted) this.close();
    signal.addEventListener('abort', this.close);
  }

  /**
   * Until the server's headers arrive, grpc-js sends each request in a packet of its own, and the server responds to each with a
   * progress event. So only the first one is sent before them, without which a server of 0.6.0 sends none.
   */
  send(request: FeedRequest): void {
    if (this.closed) return;
    this.call.write(feedRequestToWire(request));
    if (!this.hasHeaders && this.call.writableCorked === 0) this.call.cork();
  }

  // An arrow, since it is a listener too; the signal may outlive many streams.
  readonly close = (): void => {
    this.closed = true;
    this.release();
    this.call.cancel();
  };

  async *[Symbol.asyncIterator](): AsyncIterator<FeedEvent> {
    const openedMs = this.lastMessageMs;
    try {
      for await (const message of this.call) {
        this.lastMessageMs = this.ports.link.clock.monotonicMs();
        this.hasMessage = true;
        const event = feedEventFromWire(message as Received<StateProto['FeedEvent']>);
        yield event;
        if (event.kind === 'progress' && !this.closed)
          this.judge(event.lastContactMs ?? 0, this.lastMessageMs - openedMs);
      }
    } catch (error) {
      if (this.closed) return;
      if (permissionDeniedReason(error) === undefined) this.ports.link.failed(this.server);
      throw error;
    } finally {
      this.release();
      // A reader that has left the loop can no longer end the call by its signal.
      this.call.cancel();
    }
    if (this.closed) return;
    this.ports.link.failed(this.server);
    throw new RpcError(status.UNAVAILABLE, 'the server ended the feed');
  }

  /** A server that has had no leader for a while, with this feed open, may be in a minority, so another one is tried. */
  private judge(lastContactMs: number, openMs: number): void {
    const { link, patienceMs } = this.ports;
    const { address } = this.server;
    if (lastContactMs < LEADERLESS_MS) for (const other of link.state.hasLeader(address)) link.abandon(other);
    if (link.state.hasMovedFrom(address, this.lastMessageMs)) return this.close();
    if (Math.min(lastContactMs, openMs) < LEADERLESS_MS + patienceMs || !link.hasAlternative) return;
    link.state.lacksLeader(address);
    this.call.cancel();
    throw new RpcError(status.UNAVAILABLE, 'the server has no leader');
  }

  private release(): void {
    this.watchdog?.cancel();
    this.ports.signal.removeEventListener('abort', this.close);
  }

  private watch(delayMs: number): void {
    const { link, patienceMs } = this.ports;
    this.watchdog = link.clock.setTimer(delayMs, () => {
      const leftMs = this.lastMessageMs + SILENCE_MS + patienceMs - link.clock.monotonicMs();
      if (this.call.readableLength > 0) return this.watch(SILENCE_MS);
      if (leftMs > 0 && (this.server.isReady || this.hasMessage)) return this.watch(leftMs);
      this.call.cancel();
      this.call.destroy(
        Object.assign(new Error('the server sent nothing in time'), { code: status.UNAVAILABLE }) as ServiceError,
      );
    });
  }
}
