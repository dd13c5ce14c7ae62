import type { Startable } from '@tribune/platform';
import type { Message, ServerId, SnapshotMeta, Term } from '../core/message';
import type { SenderFacts } from '../node/peer-gate';

/** Announces a snapshot; the chunks follow. */
/** The transport adds the facts about the sender. */
export interface SnapshotHeader extends SenderFacts {
  readonly from: ServerId;
  readonly to: ServerId;
  readonly term: Term;
  readonly meta: SnapshotMeta;
  readonly bytes: number;
  /**
   * The part that the receiver already has ({@link PeerReceiver.snapshotProgress}) and does not get again. @default
   * nothing
   */
  readonly skipped?: Pick<SnapshotProgress, 'chunks' | 'bytes'>;
}

/** The part of a snapshot that arrived before its stream was interrupted. */
export interface SnapshotProgress {
  readonly chunks: number;
  readonly bytes: number;
  /** Hash of these bytes, with which the sender verifies that it continues the same snapshot. */
  readonly sha256: Uint8Array;
}

/** Receives the messages of peers. */
export interface PeerReceiver {
  message(message: Message, sender?: SenderFacts): void;
  /** The connection with a peer closed: detects a killed process long before any timeout (R24). */
  peerClosed(id: ServerId): void;
  /** The received part of this snapshot; undefined when there is none. */
  snapshotProgress?(header: SnapshotHeader): SnapshotProgress | undefined;
  /** Resolves when the snapshot is verified and durable; the sender may then stop. */
  snapshot(header: SnapshotHeader, chunks: AsyncIterable<Uint8Array>): Promise<void>;
}

/**
 * Sends messages between servers. Messages may be lost, duplicated or reordered: consensus tolerates it. Sending never
 * waits and never throws; messages above the limit of the queue are dropped.
 */
export interface PeerTransport extends Startable {
  attach(receiver: PeerReceiver): void;
  send(message: Message): void;
  /**
   * Resolves when the receiver has made the snapshot durable; rejects otherwise. Chunks that the receiver already has
   * are compared and not sent again, so `chunks` must support several iterations.
   */
  sendSnapshot(header: SnapshotHeader, chunks: AsyncIterable<Uint8Array>, signal: AbortSignal): Promise<void>;
  /** The entries for this peer have not arrived, so later ones get a new connection. A transport without connections lacks it. */
  reconnect?(id: ServerId): void;
  /** The members of the newest configuration: connections to others may be closed. */
  setPeers(ids: readonly ServerId[]): void;
}

/**
 * The address of a peer, `host:port`; undefined when it is not known. The address may change; the id is the identity.
 */
export type AddressBook = (id: ServerId) => string | undefined;
