import type { LeaseKey, LeaseRegistration } from '@tribune/model';
import type { Local } from '@tribune/tenancy';

export interface LeasedInstance extends Local<LeaseKey> {
  readonly ttlMs: number;
  readonly address: string;
  /** Only a registration has one. */
  readonly revision?: number | undefined;
  /** A renewal has this while the instance is in maintenance. It can be empty. */
  readonly maintenanceReason?: string | undefined;
  /** A renewal has the revision of the instance's last change. */
  readonly modifyIndex?: number | undefined;
}

/**
 * `lease.v1`: registration without an agent. In-process object or {@link connectLeases}. `NOT_FOUND`: the lease has ended, register
 * again. `FAILED_PRECONDITION`: another process has taken the instance over, do not register again.
 */
export interface LeaseApi {
  register(registration: LeaseRegistration): Promise<LeasedInstance>;
  renew(lease: LeaseKey): Promise<LeasedInstance>;
  /** The instance is gone when this resolves; with `drainMs` it gets no new requests, and is removed after that time. */
  release(lease: LeaseKey, drainMs?: number): Promise<void>;
  /** With a reason, the instance is in maintenance. Without one, that ends. */
  suspend(lease: LeaseKey, reason?: string): Promise<void>;
}
