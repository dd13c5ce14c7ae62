import type { ServiceInstance } from '@tribune/model';
import type { Change, Tables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { QueryRun } from '../../../../core/queries/query-run';
import { SEVERITIES, severityWithSidecars, type Severity } from '../severity';
import { isProxy, isSidecarOf, sidecarsOf } from '../sidecars';
import { undo } from '../undo';
import type { Bar } from './bars';

const WARNING = SEVERITIES.indexOf('warning');
const CRITICAL = SEVERITIES.indexOf('critical');
const OTHERS = SEVERITIES.indexOf('passing');

/**
 * How many instances are not passing, while changes are undone from the newest to the oldest. A sidecar proxy counts as a part of
 * its instance, as it does in the list of services.
 */
export class Counter {
  private readonly found = new Map<string, Severity>();
  private readonly counts = new Map<Severity, number>();
  /** Their severity can be another one since it was looked at. */
  private readonly touched = new Map<string, readonly [node: StoredName, id: StoredName]>();

  /** @param tables a copy for this counter */
  constructor(
    private readonly tables: Tables,
    private readonly isVisible: (instance: ServiceInstance) => boolean,
  ) {}

  /** Looks at the present state. */
  async begin(run: QueryRun): Promise<void> {
    const { checks } = this.tables;
    await run.each([...checks.withStatus('critical'), ...checks.withStatus('warning')], ({ node, serviceId }) =>
      this.touch(node, serviceId),
    );
    await run.each([...this.touched.values()], ([node, id]) => this.look(node, id));
    this.touched.clear();
  }

  undo(change: Change): void {
    if (change.table !== 'services' && change.table !== 'checks') return undo(this.tables, change);
    const idOf = (row: typeof change.row): StoredName => ('checkId' in row ? row.serviceId : row.id);
    const { node } = change.row;
    // Before, as all that is on the node may be gone with the change.
    this.touch(node, idOf(change.row));
    undo(this.tables, change);
    const before = change.op === 'delete' ? change.row : change.before;
    if (before) this.touch(node, idOf(before));
  }

  /** As many as there are after the changes that were undone until now. */
  count(): Bar {
    for (const [node, id] of this.touched.values()) this.look(node, id);
    this.touched.clear();
    return { critical: this.counts.get(CRITICAL) ?? 0, warning: this.counts.get(WARNING) ?? 0 };
  }

  /** `id` is '' for a check of the node, which counts for all that is on it. */
  private touch(node: StoredName, id: StoredName): void {
    const { services } = this.tables;
    const row = services.get(node, id);
    const behind = row && isProxy(row) ? services.onNode(node).filter((one) => isSidecarOf(row, one)) : [];
    const others = id === '' ? services.onNode(node) : behind;
    for (const one of [id, ...others.map((other) => other.id)])
      this.touched.set(`${node}\n${one}`.toLowerCase(), [node, one]);
  }

  private look(node: StoredName, id: StoredName): void {
    const key = `${node}\n${id}`.toLowerCase();
    const row = this.tables.services.get(node, id);
    const severity = row && !isProxy(row) && this.isVisible(row) ? this.severityOf(row) : OTHERS;
    const before = this.found.get(key) ?? OTHERS;
    if (severity === before) return;
    this.counts.set(before, (this.counts.get(before) ?? 0) - 1);
    this.counts.set(severity, (this.counts.get(severity) ?? 0) + 1);
    if (severity < WARNING) this.found.delete(key);
    else this.found.set(key, severity);
  }

  private severityOf(row: ServiceInstance): Severity {
    return severityWithSidecars(this.tables, row, sidecarsOf(this.tables, row).filter(this.isVisible));
  }
}
