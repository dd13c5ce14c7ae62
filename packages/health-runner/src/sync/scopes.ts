import { declareSize } from '@tribune/platform';
import type { ReadTables } from '@tribune/state-store';
import { NO_NAME, type StoredName } from '@tribune/tenancy';
import type { LocalState } from '../local/local-state';

/**
 * Ids of rows that are compared together. A service and its checks stay together, so that one command is enough for
 * them.
 */
export interface Scope {
  readonly services: ReadonlySet<StoredName>;
  readonly checks: ReadonlySet<StoredName>;
}

interface Group {
  readonly serviceId: StoredName;
  readonly hasService: boolean;
  readonly checkIds: Iterable<StoredName>;
}

/** Rows compared at once: a few milliseconds on the event loop, which also sends heartbeats. */
const ROWS_AT_ONCE = declareSize({ name: 'health-runner.comparedRows', default: 256, min: 2 });

/** All rows of this node in the agent or the catalog. */
export function fullScopes(local: LocalState, tables: ReadTables, node: StoredName): Scope[] {
  const services = new Set(local.services().map(({ id }) => id));
  for (const { id } of tables.services.onNode(node)) services.add(id);
  const checksOf = (serviceId: StoredName): Set<StoredName> => {
    const ids = new Set(local.checksOf(serviceId).map(({ id }) => id));
    for (const { checkId } of tables.checks.ofInstance(node, serviceId)) ids.add(checkId);
    return ids;
  };
  const groups: Group[] = [{ serviceId: NO_NAME, hasService: false, checkIds: checksOf(NO_NAME) }];
  for (const serviceId of services) groups.push({ serviceId, hasService: true, checkIds: checksOf(serviceId) });
  return packed(groups);
}

/** Only the changed rows. */
export function changedScopes(local: LocalState, changed: Scope): Scope[] {
  const checks = new Map<StoredName, StoredName[]>();
  for (const id of changed.checks) {
    const serviceId = local.check(id)?.serviceId ?? NO_NAME;
    const group = checks.get(serviceId);
    if (group) group.push(id);
    else checks.set(serviceId, [id]);
  }
  const groups: Group[] = [];
  for (const serviceId of new Set([...changed.services, ...checks.keys()])) {
    groups.push({ serviceId, hasService: changed.services.has(serviceId), checkIds: checks.get(serviceId) ?? [] });
  }
  return packed(groups);
}

function packed(groups: readonly Group[]): Scope[] {
  const scopes: Scope[] = [];
  let services = new Set<StoredName>();
  let checks = new Set<StoredName>();
  for (const { serviceId, hasService, checkIds } of groups) {
    if (hasService) services.add(serviceId);
    for (const id of checkIds) checks.add(id);
    if (!ROWS_AT_ONCE.isReachedBy(services.size + checks.size)) continue;
    scopes.push({ services, checks });
    services = new Set();
    checks = new Set();
  }
  return services.size + checks.size > 0 ? [...scopes, { services, checks }] : scopes;
}
