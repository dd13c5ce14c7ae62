import type { HealthCheck } from '@tribune/model';
import { BoundedMap } from '@tribune/platform';
import { qualify, qualifyLike, type StoredName, type Tenant } from '@tribune/tenancy';
import { nameKey, SEPARATOR, sortKey } from './order';
import { RowTree } from './row-tree';
import type { ReadTable, Table } from './table';
import { TenantIndex } from './tenant-index';
import { tenantRanges } from './tenant-ranges';

/**
 * Health checks.
 *
 *     byNode      node \0 check                    → check
 *     byInstance  node \0 service id \0 check      → check   service id '' holds the checks of the node itself
 *     byService   service name \0 node \0 check    → check
 *     byStatus    status \0 node \0 check          → check
 */
export interface ReadChecks extends ReadTable<HealthCheck> {
  get(node: StoredName, checkId: StoredName): HealthCheck | undefined;
  onNode(node: StoredName): HealthCheck[];
  /** Checks of one instance, or of the node itself when `serviceId` is ''. */
  ofInstance(node: StoredName, serviceId: StoredName): readonly HealthCheck[];
  ofService(service: StoredName): HealthCheck[];
  withStatus(status: string): HealthCheck[];
}

/** Limit of cached lists of checks; all are dropped when there are more. */
const LISTS_MAX = 65_536;
/** The empty lists of removed instances stay until then, so a small table has a lower limit. */
const listsMaxFor = (checks: number): number => Math.min(2_048 + 2 * checks, LISTS_MAX);

export class CheckTable implements ReadChecks, Table<HealthCheck> {
  /**
   * The results of `ofInstance`, until one of those checks changes. A health query needs them twice for each instance
   * of a service, and thousands of tree lookups would block the event loop.
   */
  private readonly instanceLists = new BoundedMap<string, readonly HealthCheck[]>({
    sizeMax: () => listsMaxFor(this.size),
  });

  constructor(
    private readonly byNode = new RowTree<HealthCheck>(),
    private readonly byInstance = new RowTree<HealthCheck>(),
    private readonly byService = new RowTree<HealthCheck>(),
    private readonly byStatus = new RowTree<HealthCheck>(),
    private readonly byTenant = new TenantIndex(byNode),
  ) {}

  get size(): number {
    return this.byNode.size;
  }

  get(node: StoredName, checkId: StoredName): HealthCheck | undefined {
    return this.byNode.get(nameKey(node) + SEPARATOR + nameKey(checkId));
  }

  find(like: HealthCheck): HealthCheck | undefined {
    return this.get(like.node, like.checkId);
  }

  onNode(node: StoredName): HealthCheck[] {
    return this.byNode.collect(nameKey(node) + SEPARATOR);
  }

  ofInstance(node: StoredName, serviceId: StoredName): readonly HealthCheck[] {
    const instance = nameKey(node) + SEPARATOR + nameKey(serviceId) + SEPARATOR;
    const known = this.instanceLists.get(instance);
    if (known) return known;
    const found = this.byInstance.collect(instance);
    this.instanceLists.set(instance, found);
    return found;
  }

  ofService(service: StoredName): HealthCheck[] {
    return this.byService.collect(nameKey(service) + SEPARATOR);
  }

  withStatus(status: string): HealthCheck[] {
    return this.byStatus.collect(sortKey(status) + SEPARATOR);
  }

  rows(): IterableIterator<HealthCheck> {
    return this.byNode.rows();
  }

  rowsOf(scope: Tenant): IterableIterator<HealthCheck> {
    return this.byTenant.rows(scope);
  }

  /** Returns the checks that the nodes of a partition have themselves. */
  ofNodesIn(partition: Tenant): IterableIterator<HealthCheck> {
    return this.byService.rowsIn(tenantRanges(partition, SEPARATOR));
  }

  onNodeOf(tenant: Tenant, node: StoredName): HealthCheck[] {
    return this.byTenant.collect(qualify(tenant, ''), nameKey(node) + SEPARATOR);
  }

  put(row: HealthCheck): HealthCheck | undefined {
    const node = nameKey(row.node);
    const check = nameKey(row.checkId);
    const key = node + SEPARATOR + check;
    const before = this.byNode.get(key);
    if (before && movesInTree(before, row)) this.remove(before);
    this.byTenant.set(qualifierOf(row), key, row);
    this.byNode.set(key, row);
    const instance = instanceKey(row, node);
    this.byInstance.set(instance + check, row);
    this.instanceLists.delete(instance);
    this.byService.set(serviceKey(row, node, check), row);
    this.byStatus.set(statusKey(row, node, check), row);
    return before;
  }

  remove(like: HealthCheck): HealthCheck | undefined {
    const node = nameKey(like.node);
    const check = nameKey(like.checkId);
    const before = this.byNode.get(node + SEPARATOR + check);
    if (!before) return undefined;
    this.byNode.delete(node + SEPARATOR + check);
    this.byTenant.delete(qualifierOf(before), node + SEPARATOR + check);
    const instance = instanceKey(before, node);
    this.byInstance.delete(instance + check);
    this.instanceLists.delete(instance);
    this.byService.delete(serviceKey(before, node, check));
    this.byStatus.delete(statusKey(before, node, check));
    return before;
  }

  clone(): CheckTable {
    const byNode = this.byNode.clone();
    const byTenant = this.byTenant.clone(byNode);
    return new CheckTable(byNode, this.byInstance.clone(), this.byService.clone(), this.byStatus.clone(), byTenant);
  }
}

const qualifierOf = ({ checkId, serviceId, node }: HealthCheck): string =>
  qualifyLike(checkId, '') || qualifyLike(serviceId, '') || qualifyLike(node, '');

/** Whether the new row has another key in a tree than the old one. */
const movesInTree = (before: HealthCheck, after: HealthCheck): boolean =>
  before.status !== after.status || before.serviceId !== after.serviceId || before.serviceName !== after.serviceName;

function instanceKey(row: HealthCheck, node: string): string {
  return node + SEPARATOR + nameKey(row.serviceId) + SEPARATOR;
}

function serviceKey(row: HealthCheck, node: string, check: string): string {
  return nameKey(row.serviceName) + SEPARATOR + node + SEPARATOR + check;
}

function statusKey(row: HealthCheck, node: string, check: string): string {
  return sortKey(row.status) + SEPARATOR + node + SEPARATOR + check;
}
