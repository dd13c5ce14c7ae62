/**
 * `state.v1`: the replicated state, served by raft-core. There are two implementations: raft-core's own object (same process) and
 * {@link connectState} (gRPC, port 8300).
 */

import type { LeaseKey, LeaseRenewal } from '@tribune/model';
import { declareSize } from '@tribune/platform';
import { type StoredName, type Tenant } from '@tribune/tenancy';
import type { Origin, Sender } from './origin';

/** This limits a command apart from the values of its keys, which need neither parsing nor room on the heap. */
export const COMMAND_BYTES_MAX = 1.5 * 1024 * 1024;
/** This limits a command with those values. The values of the largest transaction have 24 MiB. */
export const LARGE_COMMAND_BYTES_MAX = 26 << 20;
/** A gRPC message of this size has room for any command. */
export const COMMAND_MESSAGE_BYTES_MAX = LARGE_COMMAND_BYTES_MAX + (2 << 20);
/** The refusal of a command for its size begins with these words. Terraform splits its state when it reads "too large". */
export const COMMAND_TOO_LARGE = 'the write is too large';

/** Leases in one call of `renewLeases`. */
export const LEASES_PER_RENEWAL_MAX = declareSize({
  name: 'protocol.leasesPerRenewal',
  default: 4_096,
  min: 2,
  isShared: true,
});

/** Result of a proposed command. `unknown`: it may or may not be applied, so the transport never retries it. */
export type ProposeResult =
  | { readonly kind: 'applied'; readonly revision: number; readonly outcome: Uint8Array }
  | { readonly kind: 'noLeader' }
  /** Not applied: the queue is full, the disk is nearly full, or the command is too large for the log. */
  | {
      readonly kind: 'refused';
      readonly reason: string;
      readonly retryable: boolean;
      /** The token lacks a permission, or does not exist. */
      readonly denied?: true;
      /** A rule for keys forbids it. */
      readonly invalid?: true;
    }
  | { readonly kind: 'unknown'; readonly reason: string };

export interface ConfirmedFence {
  readonly kind: 'confirmed';
  /** Every write that was acknowledged before the call has this revision or a lower one. */
  readonly revision: number;
  /** The server has seen that tenancy is disabled at this revision or a later one. Without this member, it may be enabled. */
  readonly isWithoutTenants?: true | undefined;
}

export type FenceResult = ConfirmedFence | { readonly kind: 'noLeader' };

/** One message has at most this many reads of keys, or renewals of sessions. */
export const BATCH_ITEMS_MAX = declareSize({ name: 'protocol.batchItems', default: 256, min: 2, isShared: true });

/** A server without ACLs sends this in the place of its default policy, and of a token's terms. */
export const NO_ACLS = 'none';

export type Topic =
  | { readonly kind: 'all' }
  | { readonly kind: 'catalog' }
  | { readonly kind: 'node'; readonly node: StoredName }
  /** With its proxies, and the terminating gateways that may lead to it. */
  | { readonly kind: 'service'; readonly service: StoredName }
  | { readonly kind: 'kvPrefix'; readonly prefix: StoredName }
  | { readonly kind: 'sessions' }
  | { readonly kind: 'settings' }
  /** Entries of one kind. */
  | { readonly kind: 'entries'; readonly of: string };

/** Client → server on the Feed stream. Subscription ids are chosen by the client, unique on the stream. */
export type FeedRequest =
  /**
   * `fromRevision` is the last revision that the subscriber has, or 0. A subscription to `all` continues with the next deltas if the
   * server still has them. Others are resumed if they have not changed, or get a snapshot that is not older.
   */
  | {
      readonly kind: 'subscribe';
      readonly id: number;
      readonly topic: Topic;
      readonly fromRevision: number;
      /** The history of the rows that the subscriber has. Without it nothing is resumed. */
      readonly history?: string;
      /** The subscription is for this token, and is refused unless the token may read all rows of the topic. */
      readonly tokenId?: number;
      /** The rows are for a client agent's cache, which takes no large topic, and which obeys `countedIds`. */
      readonly forCache?: boolean;
    }
  /** Follows the token of a client. It may be sent only after a `defaultPolicy`. */
  | ({ readonly kind: 'token'; readonly id: number; readonly secret: string } & Sender)
  /** Asks for `refused` unless the token with this hash has the terms with that one. It has the same precondition as `token`. */
  | { readonly kind: 'review'; readonly id: number; readonly secretHash: string; readonly termsHash: string }
  /** Ends a subscription, or a token with its subscriptions. */
  | { readonly kind: 'unsubscribe'; readonly id: number }
  /**
   * Send `progress` as soon as `revision` is reached. A stream that subscribes to `all` gets progress with every batch;
   * others get it with their deltas, on request, and every few seconds.
   */
  | { readonly kind: 'await'; readonly revision: number }
  /** Asks for a read fence that a later `progress` reports. It may be sent only after a `fenceId`. */
  | { readonly kind: 'fence'; readonly id: number };

/**
 * Server → client. All subscriptions of a stream see one order of revisions. `rows` is a list of deltas in
 * state-store's encoding (`encodeDeltas`), first byte the version.
 */
export type FeedEvent =
  /** Discard the rows of this subscription: a snapshot follows, in one or more chunks, the last with `last: true`. */
  | {
      readonly kind: 'snapshot';
      readonly id: number;
      readonly revision: number;
      readonly rows: Uint8Array;
      readonly first: boolean;
      readonly last: boolean;
    }
  | {
      readonly kind: 'deltas';
      readonly id: number;
      readonly revision: number;
      readonly rows: Uint8Array;
      /** A subscription to `all` learns which revision has made each change. */
      readonly steps?: readonly DeltaStep[] | undefined;
    }
  /** The subscriber's rows of this subscription are still current. */
  | { readonly kind: 'resumed'; readonly id: number }
  /** The token exists. `terms` are its permissions, which never change: the server refuses the token instead. */
  | { readonly kind: 'granted'; readonly id: number; readonly terms: string }
  /** The subscription has ended, or the token with its subscriptions. It arrives before the progress of the revision that caused it. */
  | { readonly kind: 'refused'; readonly id: number }
  /** Everything up to `revision` has been sent, on every subscription of the stream whose snapshot is complete. */
  | {
      readonly kind: 'progress';
      readonly revision: number;
      /** The server's {@link LeaderStatus.lastContactMs}. */
      readonly lastContactMs?: number;
      /** Identifies the cluster, its last restore and the permissions of the stream. It is sent when it changes. */
      readonly history?: string;
      /** Is in the first progress of a server that follows the tokens of clients. */
      readonly defaultPolicy?: string;
      /** It is in the first progress, unless the server has no service mesh. */
      readonly intentionPolicy?: IntentionPolicy;
      /** `revision` includes everything that was committed before this `fence` request arrived. The first progress has 0. */
      readonly fenceId?: number;
      /** The indexes of whole tables at `revision`, so that a partial view reports the server's. */
      readonly sharedIndexes?: readonly number[];
      /** The server's `kv_max_value_size`, if that is below the default. */
      readonly valueBytesMax?: number;
      /** From now on, the reads of these subscriptions count for a rate limit. */
      readonly countedIds?: readonly number[];
      /** The reads of these subscriptions no longer count. */
      readonly uncountedIds?: readonly number[];
      /** The server has restarted, and has not caught up with a leader yet. */
      readonly isOutdated?: true;
      /** Its rows can also be older than those with which it stopped. */
      readonly isIncomplete?: true;
    };

/** A revision, and the number of consecutive deltas that belong to it. */
export interface DeltaStep {
  readonly revision: number;
  readonly count: number;
}

export interface FeedStream extends AsyncIterable<FeedEvent> {
  send(request: FeedRequest): void;
  close(): void;
}

export interface LeaderStatus {
  /** `address:port` of the leader's server RPC, '' when unknown. */
  readonly leaderAddress: string;
  /** The same of a server of Consul, while this one waits to continue its state. Known to the server itself only. */
  readonly awaitedAddress?: string | undefined;
  readonly leaderId: string;
  readonly isLeader: boolean;
  readonly term: number;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  /**
   * Milliseconds since the last contact with the leader; 0 on the leader; Infinity if there was none. Contact does not count while an
   * entry that was committed before it is missing.
   */
  readonly lastContactMs: number;
  /** The server has known no leader that commits for five seconds, or its leader has committed nothing for that long. */
  readonly isStalled?: boolean | undefined;
  /** `address:port` of the voters. */
  readonly peers: readonly string[];
}

export interface RaftServerInfo {
  readonly id: string;
  readonly node: string;
  readonly address: string;
  readonly leader: boolean;
  readonly voter: boolean;
  readonly protocolVersion: string;
  /** Reported by the leader; undefined if no leader answered. */
  readonly health?: RaftServerHealth;
}

export interface RaftServerHealth {
  readonly healthy: boolean;
  /** Milliseconds since it last answered the leader. */
  readonly lastContactMs: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** Time at which it last became healthy or unhealthy. Milliseconds since the Unix epoch. */
  readonly stableSinceMs: number;
}

export interface RaftConfigurationInfo {
  readonly servers: readonly RaftServerInfo[];
  readonly index: number;
  /** The ID of the cluster, if the server knows it. */
  readonly cluster?: string | undefined;
  /** @default none */
  readonly foreignServers?: readonly ForeignServerInfo[];
  /** The ID of the server that has answered. */
  readonly serverId?: string | undefined;
}

/** A live server in the gossip pool that has the log of another cluster. */
export interface ForeignServerInfo {
  readonly id: string;
  readonly node: string;
  readonly address: string;
  /** Its cluster ID, or '' if it names none. */
  readonly cluster: string;
  readonly reason: string;
  readonly remedy: string;
}

/** A term of Raft with a leader. */
export interface TermInfo {
  readonly term: number;
  readonly leaderId: string;
  /** Its node; '' if gossip does not know it any more. */
  readonly leader: string;
  /** `found`: it led when the server that tells it started. */
  readonly cause: 'elected' | 'transferred' | 'found';
  /** Milliseconds since the Unix epoch. */
  readonly sinceMs: number;
  /** Milliseconds without a leader before; absent if that is not known. */
  readonly leaderlessMs?: number;
}

export interface SessionRenewal {
  readonly outcome: 'renewed' | 'unknown' | 'noLeader';
  /** This holds the renewed session (`encodeDeltas`). If it is absent, the caller reads the session in another way. */
  readonly rows?: Uint8Array;
}

export interface RenewalRequest {
  readonly id: string;
  readonly token: string;
  readonly tenant: Tenant | undefined;
}

/** A server's part of a quorum that an agent collects. `state.proto` describes the fields. */
export interface TermConfirmation {
  readonly term: string;
  readonly serverId: string;
  readonly voters: readonly string[];
  readonly revision: number;
  /** A refused renewal is undefined. */
  readonly renewals: readonly (SessionRenewal | undefined)[];
}

/** Renews a session at any implementation, and reads it if that can. */
export const renewAndRead = (api: StateApi, id: string, token?: string, tenant?: Tenant): Promise<SessionRenewal> =>
  api.renewAndRead?.(id, token, tenant) ?? api.renewSession(id, token).then((outcome) => ({ outcome }));

/** Names a server by its id, or else by its address. */
export interface PeerRemoval {
  readonly id?: string;
  readonly address?: string;
  /** Removes it even if the other voters then have no quorum. */
  readonly force?: boolean;
}

/** Outcome of an operator's request; `reason` is the error message. */
export type OperatorResult =
  | { readonly ok: true }
  | {
      readonly ok: false;
      readonly reason: string;
      readonly notFound?: boolean;
      /** Too few of the other voters work. */
      readonly endsQuorum?: true;
      /** The token lacks a permission, or does not exist. */
      readonly denied?: true;
    };

/**
 * `token` is the secret of the request's access token. Absent or '' is the anonymous token. The server that carries out the
 * request checks it; it is never logged. `feed` and `renewSession` throw `permissionDenied`.
 */
export interface StateApi {
  /** Appends an encoded command (`encodeCommand`) to the log, on the leader, which adds who wants it, when and why. */
  propose(command: Uint8Array, token: string, origin: Origin): Promise<ProposeResult>;
  /** A linearizable read index (R7). Synchronous where no message is needed (a single server that leads). */
  readFence(): FenceResult | Promise<FenceResult>;
  /**
   * Opens the feed. It ends (iterator returns) when `signal` aborts and throws when the server goes away. It has only the rows that
   * the token may read; a snapshot follows when that changes. A server counts its cost for the subscriber's `address`.
   */
  feed(signal: AbortSignal, token?: string, address?: string): FeedStream;
  status(): LeaderStatus | Promise<LeaderStatus>;
  /** Reports `leaderAddress` now and after each change, until the returned function is called. Only servers have it. */
  followLeader?(changed: (address: string) => void): () => void;
  /** Only servers have it. A leader also makes these renewals. */
  confirmTerm?(renewals: readonly RenewalRequest[]): Promise<TermConfirmation | undefined>;
  raftConfiguration(): Promise<RaftConfigurationInfo>;
  /** The up to 100 newest terms that this server or the leader has seen since its start, oldest first. */
  terms(): Promise<readonly TermInfo[]>;
  removePeer(peer: PeerRemoval, token?: string): Promise<OperatorResult>;
  transferLeadership(id?: string, token?: string): Promise<OperatorResult>;
  /** A session's owner is alive: the leader restarts its TTL. Not replicated. */
  renewSession(id: string, token?: string): Promise<'renewed' | 'unknown' | 'noLeader'>;
  /** Also returns the session, so that the caller needs neither a fence nor all sessions. One outside `tenant` is unknown. */
  renewAndRead?(id: string, token?: string, tenant?: Tenant): Promise<SessionRenewal>;
  /** The holders of these leases are alive: the leader restarts their time. Not replicated. The answers are in the same order. */
  renewLeases(leases: readonly LeaseKey[], token?: string): Promise<readonly LeaseRenewal[] | 'noLeader'>;
  /** Key/value pairs for `/v1/agent/self` Stats and `tribune info`, in groups (`raft`, `consul`). */
  stats(): Promise<Readonly<Record<string, Readonly<Record<string, string>>>>>;
}

export const INTENTION_POLICIES = ['allow', 'deny', 'acl'] as const;
/** This decides a connection that no intention matches. With `acl`, the default policy of the ACLs applies. */
export type IntentionPolicy = (typeof INTENTION_POLICIES)[number];
