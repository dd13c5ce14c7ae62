import type { StoredName, Tenant } from '@tribune/tenancy';

export interface SessionServiceCheck {
  /** The stored id of the check, which includes its tenant. */
  readonly id: StoredName;
  readonly namespace: string;
}

export interface Session {
  /** UUID text. */
  readonly id: string;
  readonly name: string;
  readonly node: StoredName;
  readonly lockDelayNs: number;
  /** What happens to held keys when the session ends. */
  readonly behavior: 'release' | 'delete';
  /** Go duration text as given, '' for none. The leader ends the session between one and two TTLs after the last renewal. */
  readonly ttl: string;
  readonly nodeChecks: readonly StoredName[] | null;
  readonly serviceChecks: readonly SessionServiceCheck[] | null;
  /** Absent for the default tenant. */
  readonly tenant?: Tenant | undefined;
  readonly createIndex: number;
  readonly modifyIndex: number;
}
