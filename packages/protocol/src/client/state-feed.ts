import { status, type ServiceError } from '@grpc/grpc-js';
import type { Clock, Timer } from '@tribune/platform';
import type { FeedEvent, FeedRequest, FeedStream } from '../api/state';
import { callDirectly } from '../grpc/direct-stream';
import type { Received, StateProto } from '../grpc/messages';
import { permissionDeniedReason, withToken } from '../grpc/permission';
import { RpcError } from '../grpc/server';
import { feedEventFromWire, feedRequestToWire } from '../grpc/state-wire';
import type { FeedServer } from './feed-server';
import type { ChosenServer, ServerChoice } from './server-choice';

/** Servers send at least every 5 s on a feed; after three missed messages the connection is considered dead. */
const SILENCE_MS = 15_000;
/** A server that has had no leader for this long, while this feed was open, may be in a minority: another server is tried. */
const LEADERLESS_MS = 3_000;

/** The feed of one server over gRPC. HTTP/2 flow control limits a server that sends faster than events are read. */
export class GrpcFeedStream implements FeedStream {
  private readonly call: ReturnType<ChosenServer['stub']['feed']>;
  private watchdog: Timer | undefined;
  private lastMessageMs: number;
  private closed = false;

  constructor(
    private readonly server: ChosenServer,
    private readonly ports: {
      readonly choice: ServerChoice;
      readonly clock: Clock;
      readonly signal: AbortSignal;
      readonly token?: string;
      /** The feed stays with a server that is silent or has no leader for this much longer. */
      readonly patienceMs: number;
      readonly feedServer?: FeedServer | undefined;
    },
  ) {
    const { clock, signal, token } = ports;
    this.call = server.stub.feed(withToken(server.metadata, token));
    // A slow response to another call must not end a feed that works.
    ports.choice.hold(server);
    this.call.once('status', () => ports.choice.release(server));
    callDirectly(this.call);
    this.call.on('error', () => undefined); // The iterator throws it; without a listener it would end the process.
    this.lastMessageMs = clock.monotonicMs();
    this.watch();
    if (signal.aborted) this.close();
    signal.addEventListener('abort', this.close);
  }

  send(request: FeedRequest): void {
    if (!this.closed) this.call.write(feedRequestToWire(request));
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
        this.lastMessageMs = this.ports.clock.monotonicMs();
        const event = feedEventFromWire(message as Received<StateProto['FeedEvent']>);
        yield event;
        if (event.kind !== 'progress') continue;
        const { lastContactMs = 0 } = event;
        if (lastContactMs < LEADERLESS_MS) this.ports.feedServer?.confirm(this.server.address);
        const leaderlessMs = Math.min(lastContactMs, this.lastMessageMs - openedMs);
        if (leaderlessMs < LEADERLESS_MS + this.ports.patienceMs || !this.ports.choice.hasAlternative) continue;
        this.ports.feedServer?.abandon();
        this.call.cancel();
        throw new RpcError(status.UNAVAILABLE, 'the server has no leader');
      }
    } catch (error) {
      if (this.closed) return;
      if (permissionDeniedReason(error) === undefined) this.ports.choice.failed(this.server);
      throw error;
    } finally {
      this.release();
    }
    if (this.closed) return;
    this.ports.choice.failed(this.server);
    throw new RpcError(status.UNAVAILABLE, 'the server ended the feed');
  }

  private release(): void {
    this.watchdog?.cancel();
    this.ports.signal.removeEventListener('abort', this.close);
  }

  private watch(): void {
    const limitMs = SILENCE_MS + this.ports.patienceMs;
    this.watchdog = this.ports.clock.setTimer(limitMs, () => {
      const silentMs = this.ports.clock.monotonicMs() - this.lastMessageMs;
      if (silentMs < limitMs || this.call.readableLength > 0) return this.watch();
      this.call.cancel();
      this.call.destroy(
        Object.assign(new Error('the server sent nothing in time'), { code: status.UNAVAILABLE }) as ServiceError,
      );
    });
  }
}
