import type { HealthCheck, ServiceInstance } from '@tribune/model';
import { lowerCased, type StoredName } from '@tribune/tenancy';
import type { ReadTables } from '../tables/tables';
import type { Delta } from './delta';
import { GatewayMembership } from './gateway-membership';
import { hostRows, puts } from './topic-snapshot';
import { isCheckNamed, isInstanceOf } from './topics';

const NO_NAMES: readonly StoredName[] = [];

/**
 * The rows that currently belong to a service: its instances and those of its gateways, their nodes with node checks, and
 * the checks of the instances.
 *
 * A batch may add an instance on a node that the subscriber does not have, or remove the last one. The rows
 * of the node are then added or removed as well, without deltas of their own.
 *
 * Additions are handled at once and removals at the end of the batch, so that an instance that is deleted together with
 * its node and checks is handled completely.
 */
export class ServiceMembership {
  readonly gateways: GatewayMembership;
  private readonly service: StoredName;
  /** node → ids of its instances, in lower case. */
  private readonly members = new Map<string, Set<string>>();

  constructor(service: StoredName, tables: ReadTables) {
    this.service = lowerCased(service);
    this.gateways = new GatewayMembership(this.service, tables);
    for (const instance of tables.services.named(service)) this.add(instance);
    for (const instance of tables.services.connectFor(service, this.gateways.all)) this.add(instance);
  }

  next(tables: ReadTables, deltas: readonly Delta[]): Delta[] {
    const out: Delta[] = [];
    const left: ServiceInstance[] = [];
    let changedGateways: readonly StoredName[] = NO_NAMES;
    for (const delta of deltas) {
      if (delta.table !== 'entries') this.onDelta(tables, delta, out, left);
      else changedGateways = changedGateways.concat(this.gateways.onEntry(tables, delta, out));
    }
    // Their instances come or go without changes of their own.
    for (const gateway of changedGateways)
      for (const delta of puts('services', tables.services.named(gateway))) this.onDelta(tables, delta, out, left);
    for (const instance of left) this.drop(tables, instance, out);
    return out;
  }

  private onDelta(tables: ReadTables, delta: Delta, out: Delta[], left: ServiceInstance[]): void {
    switch (delta.table) {
      case 'nodes':
        if (this.members.has(delta.row.node.toLowerCase())) out.push(delta);
        return;
      case 'services':
        return this.onInstance(tables, delta, out, left);
      case 'checks':
        return this.onCheck(delta, out);
      default:
        return;
    }
  }

  private onInstance(
    tables: ReadTables,
    delta: Extract<Delta, { table: 'services' }>,
    out: Delta[],
    left: ServiceInstance[],
  ): void {
    if (delta.op === 'put' && this.belongs(delta.row)) {
      if (!this.members.has(delta.row.node.toLowerCase())) out.push(...hostRows(tables, delta.row.node));
      if (!this.has(delta.row)) out.push(...puts('checks', tables.checks.ofInstance(delta.row.node, delta.row.id)));
      this.add(delta.row);
      out.push(delta);
    } else if (this.has(delta.row)) {
      left.push(delta.row);
      out.push({ table: 'services', op: 'delete', row: delta.row });
    }
  }

  private onCheck(delta: Extract<Delta, { table: 'checks' }>, out: Delta[]): void {
    if (this.covers(delta.row)) out.push(delta);
    else if (delta.op === 'put' && delta.before && this.covers(delta.before)) {
      out.push({ table: 'checks', op: 'delete', row: delta.before });
    }
  }

  private covers(check: HealthCheck): boolean {
    if (isCheckNamed(this.service, check)) return true;
    const ids = this.members.get(check.node.toLowerCase());
    return ids !== undefined && (check.serviceId === '' || ids.has(check.serviceId.toLowerCase()));
  }

  /**
   * Removes the rows that the subscriber has only because of this instance. A later put in the batch may have restored
   * it.
   */
  private drop(tables: ReadTables, instance: ServiceInstance, out: Delta[]): void {
    const now = tables.services.get(instance.node, instance.id);
    if (now && this.belongs(now)) return;
    const node = lowerCased(instance.node);
    const ids = this.members.get(node);
    if (!ids?.delete(instance.id.toLowerCase())) return;
    this.retract(puts('checks', tables.checks.ofInstance(instance.node, instance.id)), out);
    if (ids.size > 0) return;
    this.members.delete(node);
    this.retract(hostRows(tables, node), out);
  }

  private retract(rows: Iterable<Delta>, out: Delta[]): void {
    for (const delta of rows) {
      if (delta.table === 'checks' && isCheckNamed(this.service, delta.row)) continue;
      out.push({ table: delta.table, op: 'delete', row: delta.row } as Delta);
    }
  }

  private belongs(instance: ServiceInstance): boolean {
    return isInstanceOf(this.service, instance) || this.gateways.has(instance.service);
  }

  private has(instance: ServiceInstance): boolean {
    return this.members.get(instance.node.toLowerCase())?.has(instance.id.toLowerCase()) ?? false;
  }

  private add(instance: ServiceInstance): void {
    const node = instance.node.toLowerCase();
    const ids = this.members.get(node);
    if (ids) ids.add(instance.id.toLowerCase());
    else this.members.set(node, new Set([instance.id.toLowerCase()]));
  }
}
