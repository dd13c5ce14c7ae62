import type { CheckServiceNode, HealthCheck, Node, ServiceInstance } from '@tribune/model';
import { rowAfter, rowBefore, type Delta, type ReadTables } from '@tribune/state-store';
import { NO_NAME, type StoredName } from '@tribune/tenancy';
import type { RevisionChanges } from './recent-changes';

type RowsOfNode<Row> = Map<string, Row | undefined>;

const idOf = (name: string): string => name.toLowerCase();

/**
 * The catalog as it was before some revisions, and then after each of them. Only the rows that they change are kept here;
 * all others are those of today.
 */
export class PastRows {
  private readonly nodes = new Map<string, Node | undefined>();
  private readonly services = new Map<string, RowsOfNode<ServiceInstance>>();
  private readonly checks = new Map<string, RowsOfNode<HealthCheck>>();

  /** @param tables the state after the last of these revisions */
  constructor(
    private readonly tables: ReadTables,
    revisions: readonly RevisionChanges[],
  ) {
    for (let i = revisions.length - 1; i >= 0; i--) {
      const { deltas } = revisions[i]!;
      for (let j = deltas.length - 1; j >= 0; j--) this.set(deltas[j]!, rowBefore);
    }
  }

  /** Goes on by the changes of the next revision. */
  apply(deltas: readonly Delta[]): void {
    for (const delta of deltas) this.set(delta, rowAfter);
  }

  instance(node: StoredName, id: StoredName): ServiceInstance | undefined {
    const changed = this.services.get(idOf(node));
    return changed?.has(idOf(id)) ? changed.get(idOf(id)) : this.tables.services.get(node, id);
  }

  instancesOn(node: StoredName): readonly ServiceInstance[] {
    return withChanged(this.tables.services.onNode(node), this.services.get(idOf(node)), ({ id }) => id);
  }

  /** Whether one of the instances with this name fits. */
  someInstance(name: StoredName, fits: (instance: ServiceInstance) => boolean): boolean {
    for (const rows of this.services.values())
      for (const row of rows.values()) if (row && idOf(row.service) === idOf(name) && fits(row)) return true;
    const isUnchanged = ({ node, id }: ServiceInstance): boolean => !this.services.get(idOf(node))?.has(idOf(id));
    return this.tables.services.named(name).some((row) => isUnchanged(row) && fits(row));
  }

  /** An instance with the checks of its node and then its own. */
  health(service: ServiceInstance): CheckServiceNode | undefined {
    const key = idOf(service.node);
    const node = this.nodes.has(key) ? this.nodes.get(key) : this.tables.nodes.get(service.node);
    if (!node) return undefined;
    const ofNode = this.checksOf(service.node, NO_NAME);
    const own = this.checksOf(service.node, service.id);
    return { node, service, checks: ofNode.length === 0 ? own : [...ofNode, ...own] };
  }

  private checksOf(node: StoredName, serviceId: StoredName): readonly HealthCheck[] {
    const checks = withChanged(
      this.tables.checks.ofInstance(node, serviceId),
      this.checks.get(idOf(node)),
      ({ checkId }) => checkId,
    );
    return checks.filter((check) => idOf(check.serviceId) === idOf(serviceId));
  }

  /** @param rowOf the row before the change or after it */
  private set(delta: Delta, rowOf: typeof rowAfter): void {
    if (delta.table === 'nodes') this.nodes.set(idOf(delta.row.node), rowOf(delta));
    else if (delta.table === 'services') rowsOf(this.services, delta.row.node).set(idOf(delta.row.id), rowOf(delta));
    else if (delta.table === 'checks') rowsOf(this.checks, delta.row.node).set(idOf(delta.row.checkId), rowOf(delta));
  }
}

function rowsOf<Row>(table: Map<string, RowsOfNode<Row>>, node: string): RowsOfNode<Row> {
  const key = idOf(node);
  let rows = table.get(key);
  if (!rows) table.set(key, (rows = new Map()));
  return rows;
}

/** The rows of today with the changed ones in their places, sorted as in the tables. */
function withChanged<Row>(
  today: readonly Row[],
  changed: RowsOfNode<Row> | undefined,
  nameOf: (row: Row) => string,
): readonly Row[] {
  if (!changed) return today;
  const unchanged = today.filter((row) => !changed.has(idOf(nameOf(row))));
  const others = [...changed.values()].filter((row) => row !== undefined);
  return [...unchanged, ...others].sort((a, b) => (idOf(nameOf(a)) < idOf(nameOf(b)) ? -1 : 1));
}
