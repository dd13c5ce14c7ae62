import { aggregatedStatus, isOverrideCheck, type ServiceInstance } from '@tribune/model';
import type { InstanceKey } from '@tribune/protocol';
import { instanceChecks } from '../queries/health';
import { nameKey, SEPARATOR } from '../tables/order';
import type { ReadTables } from '../tables/tables';
import { membersOf, type GroupName } from './thresholds';

/** Undefined: does not count. Who is in maintenance or drained is out of use on purpose. */
export type Health = ReturnType<typeof aggregatedStatus> | undefined;

/** How an instance was before a command, and how it is now. */
export interface HealthChange {
  readonly id: string;
  readonly key: InstanceKey;
  readonly before: Health;
  readonly after: Health;
}

export const isWell = (health: Health): boolean => health !== undefined && health !== 'critical';

export const keyOf = ({ node, id }: ServiceInstance): InstanceKey => ({ node, serviceId: id });
export const idOf = ({ node, serviceId }: InstanceKey): string => nameKey(node) + SEPARATOR + nameKey(serviceId);

export function healthIn(tables: ReadTables, instance: ServiceInstance): Health {
  const checks = instanceChecks(tables, instance);
  return checks.some(isOverrideCheck) ? undefined : aggregatedStatus(checks);
}

/**
 * The health of all instances that are judged together. It follows the tables, so that a failure costs the same among ten
 * instances and among ten thousand. Nothing may depend on its order: that of a restarted server is another one.
 */
export class GroupHealth {
  private readonly counted = new Map<string, Health>();
  private critical = 0;

  constructor(
    readonly name: GroupName,
    public threshold: number,
    tables: ReadTables,
  ) {
    for (const instance of membersOf(tables, name)) this.update(keyOf(instance), healthIn(tables, instance));
  }

  /** Less than the threshold are healthy. */
  get isLow(): boolean {
    const { size } = this.counted;
    return size > 0 && (size - this.critical) / size < this.threshold;
  }

  get hasCritical(): boolean {
    return this.critical > 0;
  }

  healthOf(key: InstanceKey): Health {
    return this.counted.get(idOf(key));
  }

  update(key: InstanceKey, after: Health): HealthChange {
    const id = idOf(key);
    const before = this.counted.get(id);
    if (after) this.counted.set(id, after);
    else this.counted.delete(id);
    this.critical += Number(after === 'critical') - Number(before === 'critical');
    return { id, key, before, after };
  }

  /** The ids of those that were critical before these changes. */
  criticalBefore(changes: readonly HealthChange[]): readonly string[] {
    const before = new Map(this.counted);
    for (const change of changes) before.set(change.id, change.before);
    return [...before].flatMap(([id, health]) => (health === 'critical' ? [id] : [])).sort();
  }
}
