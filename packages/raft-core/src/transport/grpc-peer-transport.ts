import { Metadata, status, type Client, type ClientWritableStream, type requestCallback } from '@grpc/grpc-js';
import { messageOf, systemClock, unmappedAddress, type Clock, type Logger, type Security } from '@tribune/platform';
import {
  openClient,
  serveDirectly,
  unary,
  type Implementation,
  type RaftProto,
  type Received,
  type Sent,
} from '@tribune/protocol';
import type { Message, ServerId } from '../core/message';
import { CommitNotices } from './commit-notices';
import type { SenderFacts } from '../node/peer-gate';
import { KeyProof, type KeyPolicy, type Proof } from './key-proof';
import { factsFromWire, messageFromWire } from './message-wire';
import { Outage } from './outage';
import { PeerIdentity } from './peer-identity';
import { PACKED_METADATA, PeerLane, type Connection, type Lane } from './peer-lane';
import type { AddressBook, PeerReceiver, PeerTransport, SnapshotHeader, SnapshotProgress } from './peer-transport';
import { isReachableHost } from './reachable-host';
import { RejectionLog } from './rejection-log';
import {
  chunksFromWire,
  headerFromWire,
  headerToWire,
  partsToWire,
  progressFromWire,
  progressToWire,
} from './snapshot-wire';
import { invalid } from './wire-fields';

const SERVICE = 'tribune.raft.v1.RaftTransport';

export interface GrpcPeerTransportOptions {
  readonly id: ServerId;
  readonly security: Security;
  /** @default 4096 */
  readonly controlQueueMax?: number;
  /** @default 256 */
  readonly bulkQueueMax?: number;
  /** Delay before a stream is opened again. @default 50 */
  readonly retryMs?: number;
}

export interface GrpcPeerTransportCollaborators {
  readonly addressBook: AddressBook;
  /** Returns what messages and snapshots say about this server. @default nothing */
  readonly facts?: () => SenderFacts;
  /** @default no gossip key is proved or needed */
  readonly keyPolicy?: KeyPolicy | undefined;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Time limit of calls that need no disk access. */
const PROGRESS_TIMEOUT_MS = 2_000;
const NO_KEY = "the sender has proved none of this server's gossip keys";

type Service = Implementation<RaftProto['RaftTransport']>;
type Exchange = Parameters<Service['exchange']>[0];
type Upload = Parameters<Service['installSnapshot']>[0];
type SnapshotClient = Client & {
  snapshotProgress(
    header: Sent<RaftProto['SnapshotHeader']>,
    metadata: Metadata,
    options: { deadline: Date },
    callback: requestCallback<Received<RaftProto['SnapshotArrived']>>,
  ): void;
  installSnapshot(
    metadata: Metadata,
    callback: requestCallback<object>,
  ): ClientWritableStream<Sent<RaftProto['SnapshotPart']>>;
};
/** The server that a call names as its sender, and what is known about that claim. */
type Caller = { readonly from: ServerId; readonly isGenuine: boolean; readonly proof: Proof };
type Peer = Readonly<Record<Lane, PeerLane>> & { readonly commitNotices: CommitNotices; readonly outage: Outage };

/**
 * Sends messages over gRPC: two streams to each peer, on separate connections, so that a heartbeat never waits behind
 * an append. If one cannot be opened, the other carries both, so a server that can win an election can also commit. Each side sends on the streams that it opened. {@link implementation} is registered as
 * `tribune.raft.v1.RaftTransport`.
 */
export class GrpcPeerTransport implements PeerTransport {
  private receiver: PeerReceiver | undefined;
  private readonly peers = new Map<ServerId, Peer>();
  /** The newest stream of each peer and lane. */
  private readonly inbound = new Map<string, Exchange>();
  private readonly identity: PeerIdentity;
  private readonly keyProof: KeyProof;
  private readonly rejections: RejectionLog;
  private isRunning = false;

  constructor(
    private readonly options: GrpcPeerTransportOptions,
    private readonly collaborators: GrpcPeerTransportCollaborators,
  ) {
    const clientOf = (id: ServerId): Client | undefined => this.connect(id)?.client;
    this.identity = new PeerIdentity(options.id, clientOf);
    this.keyProof = new KeyProof(options.id, collaborators.keyPolicy, collaborators.clock, clientOf);
    this.rejections = new RejectionLog(collaborators.clock, collaborators.logger);
  }

  attach(receiver: PeerReceiver): void {
    this.receiver = receiver;
  }

  async start(): Promise<void> {
    this.isRunning = true;
    this.rejections.started();
  }

  async stop(): Promise<void> {
    this.isRunning = false;
    this.rejections.stopped();
    for (const stream of this.inbound.values()) stream.end();
    for (const id of [...this.peers.keys()]) this.disconnect(id);
  }

  send(message: Message): void {
    if (!this.isRunning) return;
    const peer = this.peers.get(message.to) ?? this.addPeer(message.to);
    peer.outage.sent();
    if (message.type === 'heartbeat') peer.commitNotices.told(message.commitIndex);
    if (message.type === 'append') peer.commitNotices.offer(message);
    else peer.control.send(message, peer.bulk);
  }

  reconnect(id: ServerId): void {
    this.peers.get(id)?.bulk.renew();
  }

  /** Peers that are not members lose their connections; new ones are connected when something is sent to them. */
  setPeers(ids: readonly ServerId[]): void {
    for (const id of [...this.peers.keys()]) if (!ids.includes(id)) this.disconnect(id);
  }

  /** Gossip or the configuration may have another address of this peer now. */
  addressChanged(id: ServerId): void {
    const peer = this.peers.get(id);
    const address = peer && this.collaborators.addressBook(id);
    if (address === undefined) return;
    for (const lane of [peer!.control, peer!.bulk]) lane.moveTo(address);
  }

  async sendSnapshot(given: SnapshotHeader, chunks: AsyncIterable<Uint8Array>, signal: AbortSignal): Promise<void> {
    const header = { ...given, ...this.collaborators.facts?.() };
    const connection = this.connect(header.to);
    if (!connection) throw new Error(`the address of ${header.to} is not known`);
    const client = connection.client as SnapshotClient;
    const metadata = (): Metadata => this.metadataFor(header.to, connection.address);
    try {
      const arrived = await progressOf(client, header, metadata());
      await upload(client, metadata(), partsToWire(header, chunks, arrived), signal);
    } finally {
      client.close();
    }
  }

  /** For the gRPC server that receives the messages. */
  implementation(): Service {
    return {
      exchange: (stream) => void this.accept(stream),
      confirmPeer: unary(({ from, nonce }) => ({
        confirmed: this.identity.isOwn(from, nonce),
      })),
      proveKey: unary((request) => this.keyProof.prove(request)),
      snapshotProgress: unary(async (request, call) => {
        const header = headerFromWire(request);
        this.assertSender(await this.callerOf(call.metadata), header);
        return progressToWire(this.receiver?.snapshotProgress?.(header));
      }),
      installSnapshot: (call, callback) => {
        this.receive(call).then(
          () => callback(null, {}),
          (error: unknown) => {
            this.collaborators.logger.warn('receiving a snapshot failed', { error });
            callback({ code: status.ABORTED, details: messageOf(error) });
          },
        );
      },
    };
  }

  /** Nothing is read from a stream before its sender is verified. */
  private async accept(stream: Exchange): Promise<void> {
    // A stream that fails in the meantime must not end the process.
    stream.on('error', () => undefined);
    const { from, isGenuine, proof } = await this.callerOf(stream.metadata);
    if (!isGenuine || !this.keyProof.admits(from, proof)) return this.reject(from, proof, stream);
    if (!this.isRunning || stream.cancelled) return void stream.end();
    // After an interruption of the network the former stream may end much later. It is not the connection any more.
    const lane = String(stream.metadata.get('raft-lane')[0]);
    const key = `${from} ${lane}`;
    this.inbound.get(key)?.end();
    this.inbound.set(key, stream);
    const metadata = new Metadata();
    metadata.set(PACKED_METADATA, '1');
    stream.sendMetadata(metadata);
    serveDirectly(stream);
    stream.on('data', (wire: Received<RaftProto['PeerMessage']>) => this.deliver(from, proof, wire, stream));
    const closed = (): void => {
      if (this.inbound.get(key) !== stream) return;
      this.inbound.delete(key);
      stream.end();
      // A leader that replaces the stream of its entries has not failed.
      if (this.isRunning && lane !== 'bulk') this.receiver?.peerClosed(from);
    };
    for (const event of ['end', 'error', 'cancelled', 'close']) stream.on(event, closed);
  }

  private reject(from: ServerId, proof: Proof, stream: Exchange): void {
    const remote = unmappedAddress(stream.getPeer());
    if (proof === 'keyless') {
      this.rejections.keyless(from, remote);
      stream.emit('error', { code: status.UNAUTHENTICATED, details: NO_KEY });
    } else {
      this.rejections.unconfirmed(from, remote);
      stream.end();
    }
  }

  /** What the receiver throws is no fault of the message, and is not caught here. */
  private deliver(from: ServerId, proof: Proof, wire: Received<RaftProto['PeerMessage']>, stream: Exchange): void {
    if (!this.isRunning || stream.writableEnded) return;
    // The stream can be older than the cluster's level.
    if (!this.keyProof.admits(from, proof)) return this.reject(from, proof, stream);
    const message = this.decode(from, wire, stream);
    if (!message) return;
    this.peers.get(from)?.outage.heard();
    this.receiver?.message(message, factsFromWire(wire));
  }

  /** An invalid message ends the call with a status, so that the sender opens a new one. */
  private decode(from: ServerId, wire: Received<RaftProto['PeerMessage']>, stream: Exchange): Message | undefined {
    try {
      const message = messageFromWire(wire);
      if (message.from !== from) throw invalid('from', `is ${message.from}, but the stream belongs to ${from}`);
      return message;
    } catch (error) {
      this.collaborators.logger.warn('closing a connection after an invalid message', { peer: from, error });
      stream.emit('error', { code: status.INVALID_ARGUMENT, details: messageOf(error) });
      return undefined;
    }
  }

  private async receive(call: Upload): Promise<void> {
    const parts = call[Symbol.asyncIterator]() as AsyncIterator<Received<RaftProto['SnapshotPart']>>;
    // The sender of an interrupted snapshot reads much of it before the first part, and its ticket would expire meanwhile.
    const [caller, first] = await Promise.all([this.callerOf(call.metadata), parts.next()]);
    if (first.done || !this.receiver) throw new Error('the snapshot stream is empty');
    const header = headerFromWire(first.value.header);
    this.assertSender(caller, header);
    const skipped = this.skippedOf(header, first.value.header?.skipped ?? 0);
    await this.receiver.snapshot({ ...header, skipped }, chunksFromWire(parts, skipped));
  }

  private async callerOf(metadata: Metadata): Promise<Caller> {
    const from = this.identity.claimed(metadata);
    const isGenuine = await this.identity.isFrom(from, metadata);
    return { from, isGenuine, proof: isGenuine ? await this.keyProof.check(from, metadata) : 'unconfirmed' };
  }

  private assertSender({ from: caller, isGenuine, proof }: Caller, { from }: SnapshotHeader): void {
    if (caller === from && isGenuine && this.keyProof.admits(from, proof)) return;
    throw proof === 'keyless' ? new Error(NO_KEY) : invalid('header.from', `${from} did not send this snapshot`);
  }

  /** Returns the metadata of one call. */
  private metadataFor(peer: ServerId, address: string): Metadata {
    return this.keyProof.withTicket(peer, address, this.identity.metadataFor(peer));
  }

  /** The sender skips chunks that were received before. This may have changed meanwhile. */
  private skippedOf(header: SnapshotHeader, chunks: number): SnapshotHeader['skipped'] {
    if (chunks === 0) return undefined;
    const progress = this.receiver?.snapshotProgress?.(header);
    if (progress?.chunks !== chunks) throw new Error('the first part of this snapshot is no longer available');
    return progress;
  }

  private addPeer(id: ServerId): Peer {
    const [control, bulk] = [this.newLane(id, 'control'), this.newLane(id, 'bulk')];
    const commitNotices = new CommitNotices(this.collaborators.clock, (message) => {
      // Writers wait for their results and nobody for a notice, so the results are sent first.
      if (message.isNotice) setImmediate(() => this.peers.get(id)?.bulk.send(message, control));
      else bulk.send(message, control);
    });
    const outage = new Outage({
      clock: this.collaborators.clock,
      isReachable: async (timeoutMs) => {
        const address = this.collaborators.addressBook(id);
        return address !== undefined && isReachableHost(address, timeoutMs);
      },
      onEnd: () => {
        this.collaborators.logger.info('the network to a server is back', { server: id });
        for (const lane of [control, bulk]) lane.renew();
      },
    });
    const peer = { control, bulk, commitNotices, outage };
    this.peers.set(id, peer);
    return peer;
  }

  private newLane(id: ServerId, lane: Lane): PeerLane {
    const { controlQueueMax = 4096, bulkQueueMax = 256, retryMs = 50 } = this.options;
    const metadata = (address: string): Metadata => {
      const ofStream = this.metadataFor(id, address);
      ofStream.set('raft-lane', lane);
      return ofStream;
    };
    const onRefused = (): void => this.rejections.refusedBy(id);
    const { facts = () => ({}) } = this.collaborators;
    const settings = {
      metadata,
      onRefused,
      queueMax: lane === 'control' ? controlQueueMax : bulkQueueMax,
      retryMs,
      facts,
    };
    return new PeerLane(
      settings,
      this.collaborators.clock,
      () => this.connect(id),
      () => this.receiver?.peerClosed(id),
    );
  }

  private connect(id: ServerId): Connection | undefined {
    const address = this.collaborators.addressBook(id);
    if (address === undefined) return undefined;
    return { address, client: openClient(SERVICE, { address, security: this.options.security, isAmongServers: true }) };
  }

  private disconnect(id: ServerId): void {
    const peer = this.peers.get(id);
    this.peers.delete(id);
    peer?.control.close();
    peer?.bulk.close();
    peer?.commitNotices.close();
    peer?.outage.close();
  }
}

/** A server that does not answer gets the whole snapshot. */
function progressOf(
  client: SnapshotClient,
  header: SnapshotHeader,
  metadata: Metadata,
): Promise<SnapshotProgress | undefined> {
  return new Promise((resolve) => {
    const options = { deadline: new Date(systemClock.wallMs() + PROGRESS_TIMEOUT_MS) };
    client.snapshotProgress(headerToWire(header), metadata, options, (_error, arrived) =>
      resolve(arrived && progressFromWire(arrived)),
    );
  });
}

/** Writes at the pace of the receiver. */
function upload(
  client: SnapshotClient,
  metadata: Metadata,
  parts: AsyncIterable<Sent<RaftProto['SnapshotPart']>>,
  signal: AbortSignal,
): Promise<void> {
  return new Promise<void>((resolve, reject) => {
    let isOver = false;
    let written: (() => void) | undefined;
    const call = client.installSnapshot(metadata, (error) => {
      // A call that has ended confirms no write, and the loop below would keep its file open.
      isOver = true;
      written?.();
      // Node keeps a combined signal for as long as it has a listener.
      signal.removeEventListener('abort', abort);
      if (error) reject(error);
      else resolve();
    });
    const abort = (): void => call.cancel();
    signal.addEventListener('abort', abort, { once: true });
    const write = async (): Promise<void> => {
      for await (const part of parts) {
        if (signal.aborted || isOver) return abort();
        await new Promise<void>((next) => {
          written = next;
          call.write(part, () => next());
        });
      }
      call.end();
    };
    write().catch((error: unknown) => {
      call.cancel();
      reject(error as Error);
    });
  });
}
