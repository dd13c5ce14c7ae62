import type { Member } from '@tribune/model';

/** With network segments, `lan` stands for all their pools: one for each, where the servers are in all. */
export type Pool = 'lan' | 'wan';

export interface UserEvent {
  /** UUID, created by the agent that sent the event. */
  readonly id: string;
  readonly name: string;
  readonly payload: Uint8Array;
  readonly nodeFilter: string;
  readonly serviceFilter: string;
  readonly tagFilter: string;
  readonly version: number;
  /** Lamport time; 0 in the reply to `fire`. */
  readonly ltime: number;
}

export type MembershipEvent =
  | { readonly kind: 'snapshot'; readonly pool: Pool; readonly members: readonly Member[] }
  | { readonly kind: 'join' | 'leave' | 'failed' | 'update' | 'reap'; readonly pool: Pool; readonly member: Member }
  | { readonly kind: 'userEvent'; readonly event: UserEvent };

/**
 * `probeFailed`: no answer, directly or through others. `confirmed`: another member suspects it, too. `refuted`: the suspected member
 * has answered.
 */
export const DETECTIONS = ['probeFailed', 'suspected', 'confirmed', 'refuted', 'failed', 'joined', 'left'] as const;
export type DetectionKind = (typeof DETECTIONS)[number];

/** What an agent has noticed or heard about a member. */
export interface Detection {
  readonly pool: Pool;
  readonly kind: DetectionKind;
  readonly node: string;
  /** The member that suspected `node`, or that confirmed it. */
  readonly by?: string;
  /** Milliseconds since the Unix epoch. */
  readonly timeMs: number;
}

export interface Coordinate {
  readonly vec: readonly number[];
  readonly error: number;
  readonly adjustment: number;
  readonly height: number;
}

export interface MemberQuery {
  /** The prefix `_serf_` is reserved. */
  readonly name: string;
  readonly payload: Uint8Array;
  /** Only these members receive the query; empty: all. */
  readonly nodes: readonly string[];
  /** Only members with matching tags receive the query: tag name → regular expression. */
  readonly tags: Readonly<Record<string, string>>;
  /** Number of members that also relay each answer, 0 to 5. */
  readonly relayFactor: number;
  /** ms; 0: in proportion to the size of the pool. */
  readonly timeoutMs: number;
  /** The network segment of a LAN pool. @default this agent's own */
  readonly segment?: string;
}

export type MemberQueryOutcome =
  | { readonly ok: true; readonly acks: readonly string[]; readonly responses: ReadonlyMap<string, Uint8Array> }
  | { readonly ok: false; readonly reason: string };

/** A query that this member has received, from another one or from its own agent. */
export interface ReceivedQuery {
  /** For `answerQuery`. */
  readonly id: string;
  readonly pool: Pool;
  readonly name: string;
  readonly payload: Uint8Array;
  /** The member that sent it. */
  readonly from: string;
  /** Lamport time. */
  readonly ltime: number;
  /** Time left for an answer. ms. */
  readonly timeoutMs: number;
}

/** `listening` comes first: all later queries are received. */
export type QueryEvent = { readonly kind: 'listening' } | { readonly kind: 'query'; readonly query: ReceivedQuery };

export type AnswerOutcome = { readonly ok: true } | { readonly ok: false; readonly reason: string };

export interface KeyringResponse {
  readonly pool: Pool;
  /** The network segment of a LAN pool. @default the default one */
  readonly segment?: string;
  readonly messages: Readonly<Record<string, string>>;
  /** base64 key → number of nodes that have it. */
  readonly keys: Readonly<Record<string, number>>;
  readonly primaryKeys: Readonly<Record<string, number>>;
  readonly numNodes: number;
  /** Consul's error text if the operation did not succeed on all members. */
  readonly error?: string;
}

/** `membership.v1`: the gossip service. In-process object or {@link connectMembership}. */
export interface MembershipApi {
  /** With a `segment`, only of its pool; otherwise each member once. None when this agent is not in the pool. */
  members(pool: Pool, segment?: string): Promise<readonly Member[]>;
  localMember(): Promise<Member>;
  /** A snapshot per pool first, then changes, in order. Ends when `signal` aborts; throws when the service goes away. */
  watch(signal: AbortSignal): AsyncIterable<MembershipEvent>;
  /**
   * Joins `host:port` (port optional) addresses; `lan` is this agent's own segment, the default one of a server. Resolves with the number that answered and the errors of the others.
   */
  join(
    pool: Pool,
    addresses: readonly string[],
  ): Promise<{ readonly joined: number; readonly errors: readonly string[] }>;
  /** Leaves all pools gracefully: broadcasts the intent and waits until it has spread. */
  leave(): Promise<void>;
  /**
   * On a server: joins the pools of these admin partitions, and stops those of others. Their members have the tag `ap`. With
   * `isTenancyOff`, agents that ask for a partition are told to join `default`.
   */
  servePartitions(partitions: readonly string[], isTenancyOff?: boolean): Promise<void>;
  /** Moves a failed member, given by the stored name of its node, to `left` (`prune`: erases it). `unknown` when no such member exists. */
  forceLeave(pool: Pool, name: string, prune: boolean): Promise<'done' | 'unknown'>;
  /** With an `id`, on behalf of another agent, which has given it to the event. */
  fireEvent(
    event: Omit<UserEvent, 'id' | 'ltime' | 'version'> & { readonly id?: string },
  ): Promise<{ readonly ok: true; readonly event: UserEvent } | { readonly ok: false; readonly reason: string }>;
  /** Tells the agents of Consul in the LAN pool who leads the servers: they synchronize at once. */
  announceLeader(node: string): Promise<void>;
  /** The up to 256 newest user events this agent knows, oldest first. */
  events(): Promise<readonly UserEvent[]>;
  /** The up to 1,000 newest steps of failure detection that this agent knows since its start, oldest first. */
  detections(): Promise<readonly Detection[]>;
  setTags(tags: Readonly<Record<string, string>>): Promise<void>;
  /** Coordinates of different network segments cannot be compared. @default the first segment that has one */
  coordinate(pool: Pool, node: string, segment?: string): Promise<Coordinate | undefined>;
  /**
   * Sends a query to the members of a pool (a serf query), of `lan` only to those in one segment. Resolves when all that are
   * asked have answered, or after the timeout.
   */
  query(pool: Pool, query: MemberQuery): Promise<MemberQueryOutcome>;
  /**
   * Queries with these names (none given: all) that this member receives. They are acknowledged automatically; answers are optional.
   * Ends when `signal` aborts; throws if the connection is lost.
   */
  queries(names: readonly string[], signal: AbortSignal): AsyncIterable<QueryEvent>;
  /** Answers a received query. Fails if it has expired or was answered before, or if the answer is too long. */
  answerQuery(id: string, payload: Uint8Array): Promise<AnswerOutcome>;
  /** `relayFactor` (0 to 5, default 0): so many members also relay each answer, against packet loss. */
  keyring(
    operation: 'list' | 'install' | 'use' | 'remove',
    key: string,
    relayFactor?: number,
  ): Promise<readonly KeyringResponse[]>;
  /** Returns the keys of this agent's LAN pools in base64, the primary one first, without asking any member. */
  ownKeys(): Promise<readonly string[]>;
  stats(): Promise<Readonly<Record<string, Readonly<Record<string, string>>>>>;
}
