import { createHmac, randomUUID } from 'node:crypto';
import type { Client, Metadata } from '@grpc/grpc-js';
import { BoundedMap, type Clock } from '@tribune/platform';
import { callUnary, type Ask, type RaftProto, type Received } from '@tribune/protocol';
import type { ServerId } from '../core/message';

const TICKET = 'raft-ticket';
const TIMEOUT_MS = 10_000;
/** A ticket that its receiver did not need must not stay valid for an eavesdropper. */
const TICKET_MS = 15_000;
/** A server issues about forty a second for each peer that is down, and a ticket is used within milliseconds. */
const TICKETS_MAX = 1024;
/** Further concurrent checks fail. */
const CHECKS_MAX = 64;
/** A rotation needs two keys, and the primary one is the first. */
const KEYS_MAX = 16;

/** What a server asks of the senders of Raft's messages, and what it can show them itself. */
export interface KeyPolicy {
  /** Returns this server's gossip keys, in base64. */
  keys(): Promise<readonly string[]>;
  /** Returns the addresses at which other servers call this one. */
  addresses(): readonly string[];
  /** Whether senders are asked for a proof. */
  asks(): boolean;
  /** Whether this sender is refused without one. */
  requires(sender: ServerId): boolean;
}

/** `keyless`: the sender has none of the keys, or is too old to prove one. `unconfirmed`: it has not confirmed that the call is its own. */
export type Proof = 'given' | 'unasked' | 'keyless' | 'unconfirmed';

interface Issued {
  readonly peer: ServerId;
  readonly address: string;
  readonly endsMs: number;
}

type ProofRequest = Received<RaftProto['ProveKeyRequest']>;

/**
 * Verifies without certificates that a call comes from a holder of a gossip key. Each call carries a new ticket. The receiver sends
 * it back to the sender's known address with a random challenge, and the sender signs both with each of its keys. Any common key
 * counts, so no step of a rotation separates two servers.
 *
 * The challenge makes a recorded proof useless. A recorded call is useless because each side accepts its ticket only once. A ticket
 * counts only for the address to which it was sent, so a machine at a server's former address cannot use it at the new one.
 */
export class KeyProof {
  private readonly issued = new BoundedMap<string, Issued>({ sizeMax: TICKETS_MAX });
  private readonly seen = new BoundedMap<string, true>({ sizeMax: TICKETS_MAX });
  private checks = 0;

  constructor(
    private readonly id: ServerId,
    private readonly policy: KeyPolicy | undefined,
    private readonly clock: Clock,
    /** Returns a client of the server at its known address, or undefined for an unknown server. */
    private readonly connect: (id: ServerId) => Client | undefined,
  ) {}

  /** Adds a ticket to the metadata of one call to `peer` at `address`. */
  withTicket(peer: ServerId, address: string, metadata: Metadata): Metadata {
    const ticket = randomUUID();
    this.issued.set(ticket, { peer, address, endsMs: this.clock.monotonicMs() + TICKET_MS });
    metadata.set(TICKET, ticket);
    return metadata;
  }

  /** Answers `ProveKey`. */
  async prove(request: ProofRequest): Promise<{ confirmed: boolean; proofs: string[] }> {
    const issued = this.issued.get(request.ticket);
    const isReceiver = issued?.peer === request.from && request.addresses.includes(issued.address);
    if (!isReceiver || issued.endsMs < this.clock.monotonicMs()) return { confirmed: false, proofs: [] };
    this.issued.delete(request.ticket);
    const keys = (await this.policy?.keys()) ?? [];
    return { confirmed: true, proofs: keys.slice(0, KEYS_MAX).map((key) => signature(key, this.id, request)) };
  }

  /** It also asks while no proof is required, so that the stream need not be replaced when the cluster's level rises. */
  async check(sender: ServerId, metadata: Metadata): Promise<Proof> {
    if (!this.policy?.asks()) return 'unasked';
    const ticket = metadata.get(TICKET)[0]?.toString();
    if (ticket === undefined) return 'keyless';
    if (this.seen.has(ticket) || this.checks >= CHECKS_MAX) return 'unconfirmed';
    this.seen.set(ticket, true);
    this.checks++;
    return this.challenge(sender, ticket, this.policy).finally(() => this.checks--);
  }

  /** Whether a call with this result may be read now. */
  admits(sender: ServerId, proof: Proof): boolean {
    return proof === 'given' || proof === 'unasked' || !this.policy!.requires(sender);
  }

  private async challenge(sender: ServerId, ticket: string, policy: KeyPolicy): Promise<Proof> {
    const client = this.connect(sender);
    if (!client) return 'unconfirmed';
    const ask: Ask<RaftProto['RaftTransport']> = (method, request) => callUnary(client, method, request, TIMEOUT_MS);
    const request = { from: this.id, ticket, challenge: randomUUID(), addresses: [...policy.addresses()] };
    try {
      const [{ confirmed, proofs }, keys] = await Promise.all([ask('proveKey', request), policy.keys()]);
      if (!confirmed) return 'unconfirmed';
      return keys.some((key) => proofs.includes(signature(key, sender, request))) ? 'given' : 'keyless';
    } catch {
      return 'unconfirmed';
    } finally {
      client.close();
    }
  }
}

/** It names both servers, so that nobody can pass on a challenge to another server and use its answer. */
const signature = (key: string, sender: ServerId, { from, ticket, challenge, addresses }: ProofRequest): string =>
  createHmac('sha256', Buffer.from(key, 'base64'))
    .update(JSON.stringify(['tribune.raft.v1.ProveKey', sender, from, ticket, challenge, addresses]))
    .digest('base64');
