import type { HealthCheck, LeaseKey, Node, ServiceInstance, Session, Unindexed } from '@tribune/model';
import type { MemoryAmount } from '@tribune/platform';
import type { StoredName } from '@tribune/tenancy';

/**
 * The commands in the log. A command contains everything that `apply` needs: there is no clock, randomness or
 * configuration. Identifiers (session ids) are created by the proposer. Expiry (TTL, lock delay, tombstones) is
 * proposed by the leader.
 */
export type Command = TableCommand | RestoreCommand | AuditCommand | ClusterLevelCommand;

/** Commands that write rows. */
export type TableCommand =
  | RegisterCommand
  | DeregisterCommand
  | LeaseEndCommand
  | OverrideCommand
  | KvCommand
  | TxnCommand
  | SessionCreateCommand
  | SessionDestroyCommand
  | LockDelayExpireCommand
  | TombstoneReapCommand
  | CoordinateUpdateCommand
  | SettingCommand
  | EntrySetCommand
  | EntryDeleteCommand
  | BatchCommand;

export type { Unindexed };

/** `PUT /v1/catalog/register`. A service or check is written together with its node, at one revision. */
export interface RegisterCommand {
  readonly type: 'register';
  readonly node: Unindexed<Node>;
  /** Does not change an existing node (Consul's SkipNodeUpdate). */
  readonly skipNodeUpdate: boolean;
  readonly service?: Omit<Unindexed<ServiceInstance>, 'node'>;
  /** Only if the instance has this lease, or is not there. Otherwise the outcome is `ok: false`. */
  readonly heldBy?: string;
  readonly checks: readonly Unindexed<HealthCheck>[];
}

/** Removes a check, a service with its checks, or the node with everything on it. Missing rows are not an error. */
export interface DeregisterCommand {
  readonly type: 'deregister';
  readonly node: StoredName;
  readonly serviceId?: StoredName;
  readonly checkId?: StoredName;
  /** The agent of the node does not register it again by itself, and what was set for it ends. */
  readonly lasts?: boolean;
  /** It lasts only until the instance recovers, and not at all for a live node. */
  readonly heals?: boolean;
}

/**
 * Removes instances whose leases have ended. Those that have another lease by now stay: a new process has taken them
 * over.
 */
export interface LeaseEndCommand {
  readonly type: 'lease-end';
  readonly leases: readonly LeaseKey[];
  /** They get no new requests at once, and are removed after this time. */
  readonly drainMs?: number;
  /** Nobody has ended them: they were not renewed. Where the service has a `ProtectionThreshold`, the instances stay for a while. */
  readonly isExpired?: boolean;
}

/**
 * Sets what holds for an instance, or for a node and everything on it, whatever its agent registers. Absent fields stay
 * as they are; null returns to what the agent says, also after a removal. `ok: false` if there is no such instance.
 */
export interface OverrideCommand {
  readonly type: 'override';
  readonly node: StoredName;
  readonly serviceId?: StoredName;
  readonly maintenance?: boolean | null;
  readonly drain?: boolean | null;
  readonly drainUntilMs?: number | null;
  readonly weight?: number | null;
  readonly reason?: string | null;
  /** Ends a removal: the agent registers it again. */
  readonly removed?: false;
  /** Only when the entry's modifyIndex is this. */
  readonly cas?: number;
}

/** Conditional KV operations return `ok: false` when the condition does not hold. */
export type KvOperation =
  | { readonly verb: 'set'; readonly key: StoredName; readonly value: Uint8Array; readonly flags: bigint }
  | {
      readonly verb: 'cas';
      readonly key: StoredName;
      readonly value: Uint8Array;
      readonly flags: bigint;
      readonly index: number;
      /** A copy from another datacenter keeps the time of the original change. */
      readonly changedMs?: number;
    }
  | {
      readonly verb: 'lock' | 'unlock';
      readonly key: StoredName;
      readonly value: Uint8Array;
      readonly flags: bigint;
      readonly session: string;
    }
  | { readonly verb: 'delete'; readonly key: StoredName }
  | { readonly verb: 'delete-cas'; readonly key: StoredName; readonly index: number; readonly changedMs?: number }
  | { readonly verb: 'delete-tree'; readonly key: StoredName };

export interface KvCommand {
  readonly type: 'kv';
  readonly operation: KvOperation;
}

/** All operations in order, or none. The results of reads are included. */
export interface TxnCommand {
  readonly type: 'txn';
  readonly operations: readonly TxnOperation[];
}

export type TxnOperation =
  | { readonly kind: 'kv'; readonly operation: KvOperation | KvTxnRead }
  | {
      readonly kind: 'node';
      readonly verb: CatalogVerb;
      readonly node: Unindexed<Node>;
      readonly index: number;
      /** Of a deletion, as in {@link DeregisterCommand}. */
      readonly lasts?: boolean;
      readonly heals?: boolean;
    }
  | {
      readonly kind: 'service';
      readonly verb: CatalogVerb;
      readonly node: StoredName;
      readonly service: Unindexed<ServiceInstance>;
      readonly index: number;
      /** Of a deletion, as in {@link DeregisterCommand}. */
      readonly lasts?: boolean;
      readonly heals?: boolean;
    }
  | {
      readonly kind: 'check';
      readonly verb: CatalogVerb;
      readonly check: Unindexed<HealthCheck>;
      readonly index: number;
    }
  | { readonly kind: 'session'; readonly verb: 'delete'; readonly id: string };

export type CatalogVerb = 'get' | 'set' | 'cas' | 'delete' | 'delete-cas';

export type KvTxnRead =
  | { readonly verb: 'get' | 'get-or-empty' | 'get-tree' | 'check-not-exists'; readonly key: StoredName }
  | { readonly verb: 'check-index'; readonly key: StoredName; readonly index: number }
  | { readonly verb: 'check-session'; readonly key: StoredName; readonly session: string };

export interface SessionCreateCommand {
  readonly type: 'session-create';
  readonly session: Unindexed<Session>;
}

/** Invalidates a session: its keys are released or deleted, and their lock delay begins. */
export interface SessionDestroyCommand {
  readonly type: 'session-destroy';
  readonly id: string;
}

/**
 * The lock delays of these keys have passed on the leader's monotonic clock. Lock delays are rows, so they survive a
 * change of leader (the new one restarts them: longer, never shorter).
 */
export interface LockDelayExpireCommand {
  readonly type: 'lock-delay-expire';
  readonly keys: readonly { readonly key: StoredName; readonly createIndex: number }[];
}

/** Deletes KV tombstones up to and including this revision. */
export interface TombstoneReapCommand {
  readonly type: 'tombstone-reap';
  readonly throughIndex: number;
  /** From `ENFORCED_LEVEL` on, the index of a prefix does not fall below that of a reaped tombstone. */
  readonly keepsIndexes?: boolean;
}

export interface CoordinateUpdateCommand {
  readonly type: 'coordinate-update';
  readonly updates: readonly {
    readonly node: StoredName;
    readonly segment: string;
    readonly vec: readonly number[];
    readonly error: number;
    readonly adjustment: number;
    readonly height: number;
  }[];
}

/** Writes a cluster-wide setting by name (`autopilot`), with check-and-set. The value is JSON text. */
export interface SettingCommand {
  readonly type: 'setting';
  readonly name: string;
  readonly value: string;
  /** Only when the row's modifyIndex is this. */
  readonly cas?: number;
}

/** When an entry may be written. Otherwise the outcome is `ok: false`. */
export interface EntryCondition {
  readonly kind: string;
  readonly name: StoredName;
  /** Only when the row's modifyIndex is this; 0: only when there is none. */
  readonly cas?: number;
  /** Only when no entry of these kinds has changed since: for rules between entries, which the writer checks. */
  readonly unchanged?: { readonly kinds: readonly string[]; readonly since: number };
}

/** Writes an object of some kind under its name. Value is JSON text. */
export interface EntrySetCommand extends EntryCondition {
  readonly type: 'entry-set';
  readonly value: string;
  /** The entry is deleted when this session ends. */
  readonly session?: string;
}

export interface EntryDeleteCommand extends EntryCondition {
  readonly type: 'entry-delete';
}

export type EntryCommand = EntrySetCommand | EntryDeleteCommand;

/** Writes keys and entries at one revision. If any condition does not hold, it writes nothing, and the outcome is `ok: false`. */
export interface BatchCommand {
  readonly type: 'batch';
  readonly unchanged: NonNullable<EntryCondition['unchanged']>;
  readonly operations: readonly BatchOperation[];
  readonly entries: readonly EntryCommand[];
}

export interface BatchOperation {
  readonly kind: 'kv';
  readonly operation: Extract<KvOperation | KvTxnRead, { readonly verb: 'cas' | 'delete' | 'check-index' }>;
}

/**
 * Replaces the whole state in steps: begin, the rows in chunks (in the format of snapshots) with sequence numbers from
 * 0 (a chunk may be repeated), and a commit with the number of chunks. Nothing is visible before the commit. An invalid
 * step, or the begin of another restore, aborts it. The id is created by the client.
 */
export type RestoreCommand =
  | {
      readonly type: 'restore-begin';
      readonly id: string;
      /** The revision of the backup. From `ENFORCED_LEVEL` on, revisions continue above it, so that rows keep their indexes. */
      readonly index?: number;
      /** The least memory that the rows need beside the present ones. Only the leader's admission reads it. */
      readonly needs?: MemoryAmount;
    }
  | {
      readonly type: 'restore-chunk';
      readonly id: string;
      readonly sequence: number;
      readonly rows: Uint8Array;
      /** CRC-32 of the rows in the verified file, checked by the server that writes them to the log. */
      readonly checksum?: number;
    }
  | {
      readonly type: 'restore-commit';
      readonly id: string;
      readonly chunks: number;
      /** From `KEPT_ACCESS_LEVEL` on, the cluster's own backup replaces its ACL objects only with this. */
      readonly restoresAcls?: boolean;
    }
  | { readonly type: 'restore-abort'; readonly id: string };

/** Stores a cluster level from `ENFORCED_LEVEL` on. A server of a lower level stops at it. */
export interface ClusterLevelCommand {
  readonly type: 'cluster-level';
  readonly level: number;
}

/** Changes nothing. Requests that every server hashes its tables at this command's index and reports the result. */
export interface AuditCommand {
  readonly type: 'audit';
  /** In logs of earlier versions: the leader's result for an earlier index. */
  readonly previous?: StateHashes;
  /** Requests nothing: the result of one server for the index of an earlier audit. */
  readonly report?: StateReport;
}

export interface StateReport extends StateHashes {
  /** The id of the server with this result. */
  readonly server: string;
  /** Hashes of different formats cannot be compared: see `HASH_FORMAT`. */
  readonly format: number;
}

export interface StateHashes {
  readonly index: number;
  /** Table → hash. */
  readonly tables: Readonly<Record<string, string>>;
}
