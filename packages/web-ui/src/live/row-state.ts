import type { HealthState } from '../parts/health';
import { failureText, reasonText, type FailureText } from './failure-text';
import type { NodeRow, Reason, ServiceRow } from './rows';

export const WORST_FIRST: readonly HealthState[] = ['critical', 'warning', 'maintenance', 'passing'];

/** As the last hour has it: one critical instance makes the service critical; maintenance counts if nothing is worse. */
export function serviceState({ Instances, ChecksCritical, ChecksWarning }: ServiceRow): HealthState {
  const critical = Instances ? Instances.Critical : ChecksCritical;
  const warning = Instances ? Instances.Warning : ChecksWarning;
  if (critical > 0) return 'critical';
  if (warning > 0) return 'warning';
  return Instances && Instances.Maintenance > 0 ? 'maintenance' : 'passing';
}

/** By its own checks: services on it have their own state. */
export const nodeState = ({ Health }: NodeRow): HealthState => Health;

/** How many are in each state. */
export function stateCounts<Row>(
  rows: readonly Row[],
  stateOf: (row: Row) => HealthState,
): Readonly<Record<HealthState, number>> {
  const counts = { critical: 0, warning: 0, maintenance: 0, passing: 0 };
  for (const row of rows) counts[stateOf(row)]++;
  return counts;
}

/** What the worst check says, or its name. */
export const reasonOf = ({ Reason }: { readonly Reason?: Reason }): string =>
  (Reason && reasonText(Reason.Output)) || Reason?.Name || '';

/** What kind of failure it is: equal ones have the same `kind`, which is '' if nothing has failed. */
export const failureOf = ({ Reason }: { readonly Reason?: Reason }): FailureText =>
  failureText(Reason?.Output || (Reason?.Name ?? ''), [Reason?.Address ?? '', Reason?.Node ?? '']);

/** Nothing of a critical service is in use: it is down, not only degraded. */
export const isOut = ({ Instances, Protected }: ServiceRow): boolean =>
  Instances !== undefined && Instances.Critical > 0 && Instances.Passing + Instances.Warning === 0 && !Protected;

/** Nothing is registered besides the servers, which register themselves. */
export const isFirstRun = (services: readonly ServiceRow[]): boolean => services.every(({ Name }) => Name === 'consul');

/** A proxy is part of its service, as in Consul's UI. Every list and count of services leaves it out. */
export const isListed = ({ Kind }: ServiceRow): boolean => Kind !== 'connect-proxy';

/** An agent names a sidecar proxy after its service, with this ending. */
export const SIDECAR_SUFFIX = '-sidecar-proxy';

/** The server says only that a sidecar fails. If the token may read the proxy, the row of that has the reason. */
export function withSidecarReasons(rows: readonly ServiceRow[]): readonly ServiceRow[] {
  const proxies = new Map(rows.filter((row) => !isListed(row)).map((row) => [row.Name, row]));
  return rows.map((row) => {
    const reason = row.Reason?.IsSidecar && reasonOf(proxies.get(row.Name + SIDECAR_SUFFIX) ?? {});
    return reason ? { ...row, Reason: { ...row.Reason!, Output: `Sidecar proxy: ${reason}` } } : row;
  });
}
