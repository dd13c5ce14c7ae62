import type { RowOf } from '../api/request';

/** A row of the topic `services`. */
export type ServiceRow = RowOf<'GET /v1/internal/ui/services'>;
/** What the worst check says; absent when all are passing. */
export type Reason = NonNullable<ServiceRow['Reason']>;

/** A row of the topic `nodes`. */
export interface NodeRow {
  readonly ID: string;
  readonly Node: string;
  readonly Address: string;
  readonly TaggedAddresses: Readonly<Record<string, string>> | null;
  readonly Meta: Readonly<Record<string, string>> | null;
  readonly Locality?: { readonly Region?: string; readonly Zone?: string };
  readonly InstanceCount: number;
  readonly ServiceCount: number;
  /** The first sixteen. */
  readonly Services: readonly string[];
  readonly ChecksPassing: number;
  readonly ChecksWarning: number;
  readonly ChecksCritical: number;
  /** By its own checks, without those of its services. */
  readonly Health: 'passing' | 'maintenance' | 'warning' | 'critical';
  readonly Reason?: Reason;
  /** It is drained or in maintenance. If it has also failed, its health is `critical`. */
  readonly IsOutOfService?: true;
  /** Those of `ChecksCritical` that are maintenance or a drain, and no failure. */
  readonly ChecksOfOverrides?: number;
}
