import { withoutCredentials, type HealthCheck } from '@tribune/model';
import { BoundedMap } from '@tribune/platform';
import { topicInstances, topicSnapshot, type Delta, type View } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';

type Source = Pick<View, 'tables' | 'follow'>;

const SERVICES_MAX = 4_096;
const ofViews = new WeakMap<Source, CredentialChecks>();

/** Returns the checks in the topic of a service that only their writers may read whole. */
export function checksWithCredentials(view: Source, service: StoredName): readonly Delta[] {
  if (!ofViews.has(view)) ofViews.set(view, new CredentialChecks(view));
  return ofViews.get(view)!.inTopicOf(service);
}

/**
 * When a server is lost, thousands of agents ask another one for their services. Few checks have credentials, so this knows their
 * nodes, and lists the rows of a service only if it can have such a check.
 */
class CredentialChecks {
  /** The IDs of these checks for each node, both in lower case. */
  private readonly byNode = new Map<string, Set<string>>();
  /** The results since the last change. */
  private readonly byService = new BoundedMap<string, readonly Delta[]>({ sizeMax: SERVICES_MAX });

  constructor(private readonly view: Source) {
    for (const check of view.tables.checks.rows()) if (hasCredentials(check)) this.add(check);
    view.follow((_revision, deltas) => this.apply(deltas), ['checks']);
  }

  inTopicOf(service: StoredName): readonly Delta[] {
    if (this.byNode.size === 0) return [];
    const checks = this.byService.use(service) ?? this.find(service);
    this.byService.set(service, checks);
    return checks;
  }

  private find(service: StoredName): readonly Delta[] {
    const { tables } = this.view;
    const rows = [...topicInstances(tables, service), ...tables.checks.ofService(service)];
    if (!rows.some(({ node }) => this.byNode.has(node.toLowerCase()))) return [];
    return [...topicSnapshot(tables, { kind: 'service', service })].filter(
      (delta) => delta.table === 'checks' && hasCredentials(delta.row),
    );
  }

  private apply(deltas: readonly Delta[]): void {
    if (this.byService.size > 0) this.byService.clear();
    for (const { table, op, row } of deltas) {
      if (table !== 'checks') continue;
      if (op === 'put' && hasCredentials(row)) this.add(row);
      else if (this.byNode.size > 0) this.remove(row);
    }
  }

  private add({ node, checkId }: HealthCheck): void {
    const name = node.toLowerCase();
    this.byNode.set(name, (this.byNode.get(name) ?? new Set<string>()).add(checkId.toLowerCase()));
  }

  private remove({ node, checkId }: HealthCheck): void {
    const ids = this.byNode.get(node.toLowerCase());
    if (ids?.delete(checkId.toLowerCase()) && ids.size === 0) this.byNode.delete(node.toLowerCase());
  }
}

const hasCredentials = (check: HealthCheck): boolean => withoutCredentials(check) !== check;
