import { isOverrideCheck, type HealthCheck, type ServiceInstance } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import { NO_NAME, type StoredName } from '@tribune/tenancy';

/** How bad the health of something is; the worst of its parts counts. `absent`: it is not registered. */
export const SEVERITIES = ['absent', 'passing', 'maintenance', 'warning', 'critical'] as const;
/** A position in {@link SEVERITIES}. */
export type Severity = number;

export const ABSENT = SEVERITIES.indexOf('absent');
const PASSING = SEVERITIES.indexOf('passing');
const MAINTENANCE = SEVERITIES.indexOf('maintenance');
const WARNING = SEVERITIES.indexOf('warning');
const CRITICAL = SEVERITIES.indexOf('critical');

/** Of all instances. Those in maintenance or drained are out of use on purpose, whatever their checks say. */
export const severityOfService = (tables: ReadTables, service: StoredName): Severity =>
  worst(tables.services.named(service), ({ node, id }) => severityOfInstance(tables, node, id));

/** Of the node itself and its instances. A node that has failed is down, also while it is out of service. */
export function severityOfNode(tables: ReadTables, node: StoredName): Severity {
  if (!tables.nodes.get(node)) return ABSENT;
  const checks = tables.checks.ofInstance(node, NO_NAME);
  const own = severityOf(checks);
  if (own === MAINTENANCE)
    return checks.some((check) => check.status === 'critical' && !isOverrideCheck(check)) ? CRITICAL : own;
  return Math.max(
    own,
    worst(tables.services.onNode(node), ({ id }) => severityOf(tables.checks.ofInstance(node, id))),
  );
}

/** A check of its node counts as one of its own. */
export function severityOfInstance({ checks }: ReadTables, node: StoredName, id: StoredName): Severity {
  const ofNode = severityOf(checks.ofInstance(node, NO_NAME));
  const own = severityOf(checks.ofInstance(node, id));
  return ofNode === MAINTENANCE || own === MAINTENANCE ? MAINTENANCE : Math.max(ofNode, own);
}

/** An instance is no healthier than its sidecar proxies. Their maintenance does not count. */
export function severityWithSidecars(
  tables: ReadTables,
  { node, id }: ServiceInstance,
  sidecars: readonly ServiceInstance[],
): Severity {
  const own = severityOfInstance(tables, node, id);
  const checks = sidecars.flatMap((proxy) => tables.checks.ofInstance(node, proxy.id));
  return own === MAINTENANCE ? own : Math.max(own, severityOf(checks.filter((check) => !isOverrideCheck(check))));
}

function severityOf(checks: readonly HealthCheck[]): Severity {
  return checks.some(isOverrideCheck)
    ? MAINTENANCE
    : Math.max(
        PASSING,
        worst(checks, ({ status }) => severityOfStatus(status)),
      );
}

const severityOfStatus = (status: string): Severity =>
  status === 'passing' ? PASSING : status === 'critical' ? CRITICAL : WARNING;

function worst<T>(parts: readonly T[], of: (part: T) => Severity): Severity {
  let found = ABSENT;
  for (const part of parts) {
    found = Math.max(found, of(part));
    if (found === CRITICAL) break;
  }
  return found;
}
