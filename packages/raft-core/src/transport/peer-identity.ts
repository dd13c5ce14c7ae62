import { randomUUID } from 'node:crypto';
import { Metadata, type Client } from '@grpc/grpc-js';
import { foregroundClock, type Timer } from '@tribune/platform';
import { callUnary, type Ask, type RaftProto } from '@tribune/protocol';
import type { ServerId } from '../core/message';

const FROM = 'raft-from';
const NONCE = 'raft-nonce';
/** A connection whose sender is not known after this time is closed. Milliseconds. */
const PATIENCE_MS = 2_000;
/** An answer that comes later still counts, for the next connection: many servers start at the same time, on slow machines. */
const TIMEOUT_MS = 10_000;
/** Concurrent checks; further connections are rejected. */
const CHECKS_MAX = 64;

/**
 * Verifies without certificates that a connection comes from the server that it names. Each server sends every peer a
 * separate nonce. The receiver calls the named server at the address from gossip or the configuration, and asks whether
 * the nonce is valid. Another process that can connect to the port cannot answer there.
 */
export class PeerIdentity {
  private readonly nonces = new Map<ServerId, string>();
  private readonly confirmed = new Map<ServerId, string>();
  private readonly checks = new Map<string, Promise<boolean>>();

  constructor(
    private readonly id: ServerId,
    /** A client of the server at its known address; undefined for unknown servers. */
    private readonly connect: (id: ServerId) => Client | undefined,
  ) {}

  /** The metadata with which this server connects to `peer`. */
  metadataFor(peer: ServerId): Metadata {
    const nonce = this.nonces.get(peer) ?? randomUUID();
    this.nonces.set(peer, nonce);
    const metadata = new Metadata();
    metadata.set(FROM, this.id);
    metadata.set(NONCE, nonce);
    return metadata;
  }

  /** Answers `ConfirmPeer`. */
  isOwn(peer: ServerId, nonce: string): boolean {
    return nonce !== '' && this.nonces.get(peer) === nonce;
  }

  /** The server that a call claims to come from. */
  claimed(metadata: Metadata): ServerId {
    return String(metadata.get(FROM)[0] ?? '');
  }

  /** Whether a call with this metadata comes from `server`. */
  async isFrom(server: ServerId, metadata: Metadata): Promise<boolean> {
    const nonce = String(metadata.get(NONCE)[0] ?? '');
    if (server === '') return false;
    if (nonce !== '' && this.confirmed.get(server) === nonce) return true;
    let timer: Timer | undefined;
    const late = new Promise<boolean>(
      (resolve) => (timer = foregroundClock.setTimer(PATIENCE_MS, () => resolve(false))),
    );
    return Promise.race([this.check(server, nonce), late]).finally(() => timer?.cancel());
  }

  private check(from: ServerId, nonce: string): Promise<boolean> {
    const key = `${from} ${nonce}`;
    const running = this.checks.get(key);
    if (running) return running;
    if (this.checks.size >= CHECKS_MAX) return Promise.resolve(false);
    const check = this.ask(from, nonce).finally(() => this.checks.delete(key));
    this.checks.set(key, check);
    return check;
  }

  private async ask(from: ServerId, nonce: string): Promise<boolean> {
    const client = this.connect(from);
    if (!client) return false;
    const ask: Ask<RaftProto['RaftTransport']> = (method, request) => callUnary(client, method, request, TIMEOUT_MS);
    try {
      const { confirmed } = await ask('confirmPeer', { from: this.id, nonce });
      if (confirmed) this.confirmed.set(from, nonce);
      return confirmed;
    } catch {
      return false;
    } finally {
      client.close();
    }
  }
}
