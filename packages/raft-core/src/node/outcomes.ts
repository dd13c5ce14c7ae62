import type { LogIndex, ServerId, Term } from '../core/message';
import type { Role } from '../core/role';

/** The result of a proposed command. */
export type ProposeOutcome =
  /** Durable on a majority and applied here; `result` is what `StateMachine.apply` returned. */
  | { readonly kind: 'applied'; readonly index: LogIndex; readonly result: unknown }
  /** Not in the log, and never will be: safe to send to the leader. */
  | { readonly kind: 'notLeader'; readonly leaderId?: ServerId }
  /** Not in the log, for a reason on this server: full queue, full disk, command too large. */
  | { readonly kind: 'refused'; readonly reason: string; readonly retryable: boolean }
  /** It was in the log when leadership or the disk was lost: it may or may not be applied later (S8). */
  | { readonly kind: 'unknown'; readonly reason: string };

/** `confirmed`: every write acknowledged anywhere before the call has an index at or below this one. */
export type ReadIndexOutcome =
  | { readonly kind: 'confirmed'; readonly index: LogIndex }
  | { readonly kind: 'notLeader'; readonly leaderId?: ServerId };

export type MembershipOutcome =
  /** The new configuration is committed, joint phase included. */
  | { readonly kind: 'changed'; readonly index: LogIndex }
  | { readonly kind: 'notLeader'; readonly leaderId?: ServerId }
  | { readonly kind: 'refused'; readonly reason: string; readonly retryable: boolean }
  | { readonly kind: 'unknown'; readonly reason: string };

export type TransferOutcome =
  | { readonly kind: 'transferred'; readonly leaderId: ServerId }
  | { readonly kind: 'notLeader'; readonly leaderId?: ServerId }
  | { readonly kind: 'refused'; readonly reason: string };

export interface PeerStatus {
  readonly id: ServerId;
  readonly address: string;
  readonly suffrage: 'voter' | 'learner';
  /**
   * Only on the leader: what the peer has on disk, and milliseconds since its last answer (0 for the leader itself).
   */
  readonly matchIndex?: LogIndex;
  readonly lastContactMs?: number;
  /** Only on the leader: the peer has acknowledged none of the waiting entries for too long, or the leader has committed none. */
  readonly isStuck?: boolean;
}

/** Of the disk with the log. Bytes. */
export interface DiskSpace {
  /** Infinity if it is not known. */
  readonly freeBytes: number;
  /** With less free space, writes are refused. */
  readonly requiredBytes: number;
}

/** How long writes take: seconds that 99 of 100 did not exceed in the last minute, undefined without any. */
export interface WriteLatency {
  /** From the proposal to the result. Only the leader knows it. */
  readonly commitSeconds: number | undefined;
  /** Until a batch of entries is on disk. */
  readonly persistSeconds: number | undefined;
}

export interface NodeStatus {
  readonly id: ServerId;
  readonly role: Role;
  readonly term: Term;
  readonly leaderId?: ServerId;
  readonly leaderAddress?: string;
  readonly commitIndex: LogIndex;
  readonly appliedIndex: LogIndex;
  readonly firstIndex: LogIndex;
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  readonly snapshotIndex: LogIndex;
  readonly snapshotTerm: Term;
  /** False until `bootstrap` or a leader's first configuration: such a server never starts an election. */
  readonly hasConfiguration: boolean;
  /** The index of the latest configuration, and whether it is committed. */
  readonly configurationIndex: LogIndex;
  readonly configurationCommitted: boolean;
  readonly peers: readonly PeerStatus[];
  /** Milliseconds since the last message of the leader; 0 on the leader; Infinity if there was none. */
  readonly lastContactMs: number;
  /** How long this follower has known of a committed entry that it has not applied. */
  readonly lagMs: number;
  /** How long this server has known no leader that commits. It counts a stalled leader from that leader's last commit. */
  readonly stalledMs: number;
  /** The log has to be restored by a leader before this server votes. */
  readonly recovering: boolean;
  readonly disk: DiskSpace;
  /** The fatal error that stopped this node. Its process should exit. */
  readonly failure?: Error;
}

/** Events, in order. */
export type NodeEvent =
  | { readonly kind: 'roleChanged'; readonly role: Role; readonly term: Term }
  /** `isTransfer`: the leader before has asked for this one. */
  | {
      readonly kind: 'leaderChanged';
      readonly leaderId?: ServerId;
      readonly term: Term;
      readonly isTransfer: boolean;
    }
  /** This server leads, its no-op is committed and applied: leader duties may begin. */
  | { readonly kind: 'leadershipEstablished'; readonly term: Term }
  | { readonly kind: 'leadershipLost'; readonly term: Term; readonly reason: string }
  | { readonly kind: 'configurationChanged'; readonly index: LogIndex }
  | { readonly kind: 'snapshotTaken' | 'snapshotInstalled'; readonly index: LogIndex }
  /** A fatal error. The process must exit; everything acknowledged is durable. */
  | { readonly kind: 'failed'; readonly error: Error };
