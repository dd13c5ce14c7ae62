import type { Entry } from '../kv/entry';
import type { DeleteOptions, SetOptions } from '../kv/key-values';
import type { Operation, Outcome } from '../kv/transaction';
import type { ServiceDefinition } from '../services/definition';
import type { Instance } from '../services/instance';
import type { Registrar } from '../services/registrar';
import type { InstanceQuery } from '../services/services';

/**
 * How the client reaches the agents, over HTTP or gRPC. Each call makes one attempt at one address, within a time limit, and rejects
 * with a `TribuneError`. After a failure of that address, the next call goes to another one. Retries, renewals and the resumption of
 * watches are the same for all transports, and are not their business.
 */
export interface Transport {
  readonly settings: TransportSettings;
  readonly kv: KeyCalls;
  readonly catalog: CatalogCalls;
  readonly sessions: SessionCalls;
  readonly leases: LeaseCalls;
  /** Returns what keeps an instance at the agent itself, instead of under a lease. */
  atAgent(id: string, ttlMs: number): Registrar;
}

export interface TransportSettings {
  readonly addresses: readonly string[];
  readonly timeoutMs: number;
  readonly onWarning: (error: Error) => void;
}

/** Opens a watch, which yields the whole state at once and after changes, until it ends or fails. It can be opened again. */
export type OpenWatch<T> = () => AsyncIterable<T>;

/** The rows of a list that the token may read. */
export interface Listing<Row> {
  readonly rows: Row[];
  /** ACLs have removed rows. Anonymous calls and gRPC's watches are not told. */
  readonly isFiltered?: boolean;
  /** The token lacks this for some possible rows, or with `; all` for all. Consul does not name it. */
  readonly missingPermission?: string | undefined;
}

/** One of the requests of a renewal. */
export interface RenewalCopy {
  /** The first has the number 0. Each further one goes to the next address, because the earlier ones have no response yet. */
  readonly number: number;
  readonly signal: AbortSignal;
}

export interface KeyCalls {
  get(key: string, signal?: AbortSignal): Promise<Entry | undefined>;
  list(prefix: string, signal?: AbortSignal): Promise<Listing<Entry>>;
  keys(prefix: string, signal?: AbortSignal): Promise<string[]>;
  set(key: string, value: Uint8Array, options: SetOptions): Promise<boolean>;
  delete(key: string, options: DeleteOptions): Promise<boolean>;
  transact(operations: readonly Operation[], signal?: AbortSignal): Promise<Outcome>;
  watch(prefix: string, signal?: AbortSignal): OpenWatch<Listing<Entry>>;
}

export interface CatalogCalls {
  instances(name: string, query: InstanceQuery): Promise<Listing<Instance>>;
  watch(name: string, query: InstanceQuery): OpenWatch<Listing<Instance>>;
}

export interface NewSession {
  readonly name: string;
  /** What happens to the keys that it has locked when it ends. */
  readonly behavior: 'release' | 'delete';
  readonly ttlMs: number;
}

export interface SessionCalls {
  /** Resolves with the ID of a session that depends on its TTL alone. */
  create(session: NewSession, signal?: AbortSignal): Promise<string>;
  /** Rejects with `NOT_FOUND` if the session has ended. */
  renew(id: string, copy: RenewalCopy): Promise<unknown>;
  destroy(id: string): Promise<unknown>;
}

export interface LeaseKey {
  /** The ID of the instance. */
  readonly id: string;
  readonly lease: string;
}

export interface LeasedInstance extends LeaseKey {
  readonly address: string;
  /** A renewal has this while the instance is in maintenance. */
  readonly maintenanceReason?: string | undefined;
  /** A renewal has the revision of the instance's last change. */
  readonly modifyIndex?: number | undefined;
}

export interface LeaseRegistration extends ServiceDefinition {
  readonly ttlMs: number;
  /** Without a lease, the registration takes the instance over. */
  readonly lease: string | undefined;
}

/** These reject with `NOT_FOUND` if the lease has ended, and with `CONFLICT` if the instance has another one. */
export interface LeaseCalls {
  /** Rejects with `UNSUPPORTED` at Consul. */
  register(registration: LeaseRegistration, signal?: AbortSignal): Promise<LeasedInstance>;
  renew(key: LeaseKey, copy: RenewalCopy): Promise<LeasedInstance>;
  suspend(key: LeaseKey, reason: string | undefined): Promise<unknown>;
  release(key: LeaseKey, drainMs: number, signal?: AbortSignal): Promise<unknown>;
}
