import type { ServiceInstance } from '@tribune/model';
import type { InstanceKey } from '@tribune/protocol';
import type { StoredName } from '@tribune/tenancy';
import type { ReadTables } from '../tables/tables';
import { rowAfter, rowBefore, type Delta } from '../view/delta';
import { healthIn, idOf, keyOf, type GroupHealth, type Health, type HealthChange } from './group-health';

/** The instances of some groups that a command concerns: their health can have changed, or they came or left. */
export class TouchedInstances {
  private readonly keys = new Map<GroupHealth, Map<string, InstanceKey>>();

  constructor(
    private readonly tables: ReadTables,
    private readonly groupOf: (instance: ServiceInstance) => GroupHealth | undefined,
  ) {}

  add(delta: Delta): void {
    if (delta.table === 'services') {
      for (const row of [rowBefore(delta), rowAfter(delta)]) if (row) this.addInstance(row);
    } else if (delta.table === 'checks') {
      for (const row of [rowBefore(delta), rowAfter(delta)]) if (row) this.addSubject(row.node, row.serviceId);
    }
  }

  /** Brings the groups up to date. */
  *changes(): Generator<readonly [GroupHealth, readonly HealthChange[]]> {
    for (const [group, keys] of this.keys)
      yield [group, [...keys.values()].map((key) => group.update(key, this.healthIn(group, key)))];
  }

  /** A check of a node concerns everything on it. */
  private addSubject(node: StoredName, serviceId: StoredName): void {
    const { services } = this.tables;
    const instances = serviceId === '' ? services.onNode(node) : [services.get(node, serviceId)];
    for (const instance of instances) if (instance) this.addInstance(instance);
  }

  private addInstance(instance: ServiceInstance): void {
    const group = this.groupOf(instance);
    if (!group) return;
    let keys = this.keys.get(group);
    if (!keys) this.keys.set(group, (keys = new Map()));
    const key = keyOf(instance);
    keys.set(idOf(key), key);
  }

  /** Undefined if it has left the group. */
  private healthIn(group: GroupHealth, { node, serviceId }: InstanceKey): Health {
    const instance = this.tables.services.get(node, serviceId);
    return instance && this.groupOf(instance) === group ? healthIn(this.tables, instance) : undefined;
  }
}
