import { Metadata, status, type Client, type ClientDuplexStream, type ServiceError } from '@grpc/grpc-js';
import type { Clock } from '@tribune/platform';
import { callDirectly, type RaftProto, type Received, type Sent } from '@tribune/protocol';
import type { Message } from '../core/message';
import type { SenderFacts } from '../node/peer-gate';
import { messageToWire } from './message-wire';

export type Lane = 'control' | 'bulk';

/** Initial metadata of the receiver: the highest version of `Append.packed` that it can read. */
export const PACKED_METADATA = 'raft-packed';

/** A stream gets this long to come up before its messages take the other one, where a large append would hold up the heartbeats. */
const OPENING_MS = 300;

export interface LaneSettings {
  /** Returns the metadata of a new stream to this address. */
  readonly metadata: (address: string) => Metadata;
  /** Is called when the peer has refused a stream for lack of its gossip key. */
  readonly onRefused: () => void;
  /** Messages that were written and not yet sent; above it new ones are dropped. */
  readonly queueMax: number;
  readonly retryMs: number;
  /** Returns what each message says about this server. */
  readonly facts: () => SenderFacts;
}

type Exchange = ClientDuplexStream<Sent<RaftProto['PeerMessage']>, Received<RaftProto['PeerMessage']>>;
type ExchangeClient = Client & { exchange(metadata: Metadata): Exchange };

/** A client, and the address that it calls. */
export interface Connection {
  readonly client: Client;
  readonly address: string;
}

/**
 * One outgoing stream. It opens when there is something to send, and after a failure not before `retryMs`. A message
 * without a stream is dropped: consensus sends it again.
 */
export class PeerLane {
  private stream: Exchange | undefined;
  private connection: Connection | undefined;
  private isUp = false;
  private takesPacked = false;
  private queued = 0;
  private retryAtMs = 0;
  private detourFromMs = Infinity;

  constructor(
    private readonly settings: LaneSettings,
    private readonly clock: Clock,
    private readonly connect: () => Connection | undefined,
    /** A stream that was up has ended. */
    private readonly onClosed: () => void,
  ) {}

  /** False when the message was dropped. While this stream does not come up, the message takes `detour` if that one is up. */
  send(message: Message, detour?: PeerLane): boolean {
    const stream = this.stream ?? this.open();
    if (!this.isUp && detour?.isUp && this.clock.monotonicMs() >= this.detourFromMs) return detour.send(message);
    if (!stream || this.queued >= this.settings.queueMax) return false;
    this.queued++;
    stream.write(messageToWire(message, this.takesPacked ? 'packed' : 'messages', this.settings.facts()), () => {
      if (stream === this.stream) this.queued--;
    });
    return true;
  }

  /** The peer is at `address` now. A connection to a machine that is gone would stay open until its keepalive fails. */
  moveTo(address: string): void {
    const { connection } = this;
    if (connection && connection.address !== address) this.renew();
  }

  /** The next message opens a new connection, at once. */
  renew(): void {
    this.close();
    this.retryAtMs = 0;
  }

  close(): void {
    const { stream, connection } = this;
    this.stream = undefined;
    this.connection = undefined;
    this.isUp = false;
    this.takesPacked = false;
    stream?.cancel();
    connection?.client.close();
  }

  private open(): Exchange | undefined {
    if (this.clock.monotonicMs() < this.retryAtMs) return undefined;
    this.detourFromMs = Math.min(this.detourFromMs, this.clock.monotonicMs() + OPENING_MS);
    const connection = this.connect();
    if (!connection) return undefined;
    const stream = (connection.client as ExchangeClient).exchange(this.settings.metadata(connection.address));
    callDirectly(stream);
    this.connection = connection;
    this.stream = stream;
    this.queued = 0;
    stream.on('metadata', (metadata) => {
      if (stream !== this.stream) return;
      this.isUp = true;
      this.detourFromMs = Infinity;
      this.takesPacked = metadata.get(PACKED_METADATA)[0] === '1';
    });
    stream.on('data', () => undefined);
    stream.on('end', () => this.ended(stream));
    stream.on('error', ({ code }: ServiceError) => {
      if (code === status.UNAUTHENTICATED) this.settings.onRefused();
      this.ended(stream);
    });
    return stream;
  }

  private ended(stream: Exchange): void {
    if (stream !== this.stream) return;
    const wasUp = this.isUp;
    this.close();
    this.retryAtMs = this.clock.monotonicMs() + this.settings.retryMs;
    if (wasUp) this.onClosed();
    else this.detourFromMs = 0;
  }
}
