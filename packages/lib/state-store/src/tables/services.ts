import { proxyDestination, type ServiceInstance } from '@tribune/model';
import type { InstanceKey } from '@tribune/protocol';
import { qualify, qualifyLike, type StoredName, type Tenant } from '@tribune/tenancy';
import { compareKeys, nameKey, SEPARATOR } from './order';
import { RowTree } from './row-tree';
import { TagCache, type TagsByService } from './service-tags';
import type { ReadTable, Table } from './table';
import { TenantIndex } from './tenant-index';
import { tenantRanges } from './tenant-ranges';

/** Follows all keys that begin with a name and the separator. */
const AFTER_SEPARATOR = '\x01';

/**
 * Service instances.
 *
 *     byNode     node \0 id                  → instance
 *     byService  service \0 node \0 id       → instance
 *     byConnect  destination \0 node \0 id   → instance    proxies by what they lead to, native services by own name
 *     byGateway  service \0 node \0 id       → instance    gateways only
 */
export interface ReadServices extends ReadTable<ServiceInstance> {
  /** The number of proxies and native instances. */
  readonly meshSize: number;
  get(node: StoredName, id: StoredName): ServiceInstance | undefined;
  onNode(node: StoredName): ServiceInstance[];
  /** Instances of a service, by node and id. */
  named(service: StoredName): ServiceInstance[];
  hasNamed(service: StoredName): boolean;
  /** Whether an instance has exactly this name, including letter case. */
  hasSpelled(service: StoredName): boolean;
  /** Whether one of its instances {@link isPlainInstance}. */
  hasPlain(service: StoredName): boolean;
  /** Instances that accept Connect traffic for a service: its proxies and native instances, then those of these gateways to it. */
  connectFor(service: StoredName, gateways?: readonly StoredName[]): ServiceInstance[];
  hasConnectFor(service: StoredName): boolean;
  /** All proxies and native instances, ordered by the service that they lead to. */
  inMesh(): ServiceInstance[];
  /** The instances of all kinds of gateways, ordered by service name. */
  gateways(): ServiceInstance[];
  /** All instances ordered by service name, or those of the services behind the name `after`. */
  byName(after?: StoredName): IterableIterator<ServiceInstance>;
  /** The tags of all instances of each service, ordered by service name. */
  tags(): TagsByService;
  /** All instances by node and id, or those behind the instance `after`. */
  rows(after?: InstanceKey): IterableIterator<ServiceInstance>;
}

export class ServiceTable implements ReadServices, Table<ServiceInstance> {
  private readonly tagCache = new TagCache(this);

  constructor(
    private readonly byNode = new RowTree<ServiceInstance>(),
    private readonly byService = new RowTree<ServiceInstance>(),
    private readonly byConnect = new RowTree<ServiceInstance>(),
    private readonly byGateway = new RowTree<ServiceInstance>(),
    private readonly byTenant = new TenantIndex(byNode),
  ) {}

  get size(): number {
    return this.byNode.size;
  }

  get meshSize(): number {
    return this.byConnect.size;
  }

  get(node: StoredName, id: StoredName): ServiceInstance | undefined {
    return this.byNode.get(nameKey(node) + SEPARATOR + nameKey(id));
  }

  find(like: ServiceInstance): ServiceInstance | undefined {
    return this.get(like.node, like.id);
  }

  onNode(node: StoredName): ServiceInstance[] {
    return this.byNode.collect(nameKey(node) + SEPARATOR);
  }

  named(service: StoredName): ServiceInstance[] {
    return this.byService.collect(nameKey(service) + SEPARATOR);
  }

  hasNamed(service: StoredName): boolean {
    return this.byService.has(nameKey(service) + SEPARATOR);
  }

  hasSpelled(service: StoredName): boolean {
    let found = false;
    this.byService.each(nameKey(service) + SEPARATOR, (row) => !(found = row.service === service));
    return found;
  }

  hasPlain(service: StoredName): boolean {
    let found = false;
    this.byService.each(nameKey(service) + SEPARATOR, (row) => !(found = isPlainInstance(row)));
    return found;
  }

  connectFor(service: StoredName, gateways?: readonly StoredName[]): ServiceInstance[] {
    const own = this.byConnect.collect(nameKey(service) + SEPARATOR);
    return gateways?.length ? [...new Set([...own, ...gateways.flatMap((name) => this.named(name))])] : own;
  }

  hasConnectFor(service: StoredName): boolean {
    return this.byConnect.has(nameKey(service) + SEPARATOR);
  }

  inMesh(): ServiceInstance[] {
    return [...this.byConnect.rows()];
  }

  gateways(): ServiceInstance[] {
    return [...this.byGateway.rows()];
  }

  byName(after?: StoredName): IterableIterator<ServiceInstance> {
    return this.byService.rows(after === undefined ? undefined : nameKey(after) + AFTER_SEPARATOR);
  }

  rows(after?: InstanceKey): IterableIterator<ServiceInstance> {
    return this.byNode.rows(after && nameKey(after.node) + SEPARATOR + nameKey(after.serviceId) + SEPARATOR);
  }

  tags(): TagsByService {
    return this.tagCache.all;
  }

  rowsOf(scope: Tenant, after?: InstanceKey): IterableIterator<ServiceInstance> {
    if (!after) return this.byTenant.rows(scope);
    const { node, serviceId: id } = after;
    return this.byTenant.rows(scope, qualifierOf({ node, id }) + nameKey(node) + SEPARATOR + nameKey(id) + SEPARATOR);
  }

  byNameOf(scope: Tenant, after?: StoredName): IterableIterator<ServiceInstance> {
    const lowest = after === undefined ? undefined : nameKey(after) + AFTER_SEPARATOR;
    return this.byService.rowsIn(tenantRanges(scope), lowest);
  }

  onNodeOf(tenant: Tenant, node: StoredName): ServiceInstance[] {
    return this.byTenant.collect(qualify(tenant, ''), nameKey(node) + SEPARATOR);
  }

  put(row: ServiceInstance): ServiceInstance | undefined {
    const key = nameKey(row.node) + SEPARATOR + nameKey(row.id);
    const before = this.byNode.get(key);
    // Most updates do not move the instance in any tree, and setting a key is cheaper than moving it.
    if (before && hasMoved(before, row)) this.remove(before);
    this.tagCache.forget(row.service, before?.service === row.service);
    this.byTenant.set(qualifierOf(row), key, row);
    this.byNode.set(key, row);
    this.byService.set(nameKey(row.service) + SEPARATOR + key, row);
    if (isGateway(row)) this.byGateway.set(nameKey(row.service) + SEPARATOR + key, row);
    const target = connectTarget(row);
    if (target !== undefined) this.byConnect.set(nameKey(target) + SEPARATOR + key, row);
    return before;
  }

  remove(like: ServiceInstance): ServiceInstance | undefined {
    const key = nameKey(like.node) + SEPARATOR + nameKey(like.id);
    const before = this.byNode.get(key);
    if (!before) return undefined;
    this.tagCache.forget(before.service);
    this.byNode.delete(key);
    this.byTenant.delete(qualifierOf(before), key);
    this.byService.delete(nameKey(before.service) + SEPARATOR + key);
    if (isGateway(before)) this.byGateway.delete(nameKey(before.service) + SEPARATOR + key);
    const target = connectTarget(before);
    if (target !== undefined) this.byConnect.delete(nameKey(target) + SEPARATOR + key);
    return before;
  }

  clone(): ServiceTable {
    const byNode = this.byNode.clone();
    return new ServiceTable(
      byNode,
      this.byService.clone(),
      this.byConnect.clone(),
      this.byGateway.clone(),
      this.byTenant.clone(byNode),
    );
  }
}

/** Returns the instances in the order of {@link ReadServices.rows}. */
export const inCatalogOrder = (instances: readonly ServiceInstance[]): ServiceInstance[] =>
  instances
    .map((row) => ({ row, key: nameKey(row.node) + SEPARATOR + nameKey(row.id) }))
    .sort((a, b) => compareKeys(a.key, b.key))
    .map(({ row }) => row);

const hasMoved = (before: ServiceInstance, row: ServiceInstance): boolean =>
  before.service !== row.service || before.kind !== row.kind || connectTarget(before) !== connectTarget(row);

const isGateway = ({ kind }: ServiceInstance): boolean => kind !== '' && kind !== 'connect-proxy';

const qualifierOf = ({ node, id }: Pick<ServiceInstance, 'node' | 'id'>): string =>
  qualifyLike(id, '') || qualifyLike(node, '');

/** Neither a proxy nor a gateway, and it does not accept Connect traffic itself. */
export const isPlainInstance = ({ kind, connectNative }: ServiceInstance): boolean => kind === '' && !connectNative;

/** The service whose Connect traffic this instance accepts, if any. */
export function connectTarget(
  instance: Pick<ServiceInstance, 'kind' | 'service' | 'proxy' | 'connectNative'>,
): StoredName | undefined {
  if (instance.kind === 'connect-proxy') return proxyDestination(instance);
  return instance.connectNative ? instance.service : undefined;
}
