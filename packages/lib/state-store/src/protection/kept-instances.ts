import { indexedService, type ServiceInstance } from '@tribune/model';
import type { InstanceKey } from '@tribune/protocol';
import { touchInstance } from '../commands/service-indexes';
import type { Transaction } from '../transaction/transaction';
import { isWell, keyOf, idOf, type GroupHealth, type HealthChange } from './group-health';
import type { Incident } from './incident';
import { membersOf } from './thresholds';

type IsKept = (instance: ServiceInstance) => boolean;
const none: IsKept = () => false;

/** When protection begins or ends, all instances are marked or unmarked; otherwise those that have changed. */
export function markKept(
  txn: Transaction,
  group: GroupHealth,
  changes: readonly HealthChange[],
  { before, after }: { readonly before: Incident | undefined; readonly after: Incident | undefined },
): void {
  const isKept = after?.isProtected ? healthyLast(after, changes) : none;
  const others = before?.isProtected === after?.isProtected ? [] : membersOf(txn.read, group.name).map(keyOf);
  for (const key of [...changes.map((change) => change.key), ...others]) mark(txn, group, key, isKept);
}

/** Who was healthy before the first failure, or since. */
function healthyLast({ index, earlier }: Incident, changes: readonly HealthChange[]): IsKept {
  const wereWell = new Set(changes.flatMap(({ id, before }) => (isWell(before) ? [id] : [])));
  let wereCritical: ReadonlySet<string> | undefined;
  return (instance) => {
    const id = idOf(keyOf(instance));
    if (instance.isProtected || wereWell.has(id)) return true;
    // Made only when it is needed: most changes are failures of healthy instances.
    wereCritical ??= new Set(earlier);
    return instance.createIndex < index && !wereCritical.has(id);
  };
}

function mark(txn: Transaction, group: GroupHealth, key: InstanceKey, isKept: IsKept): void {
  const instance = txn.read.services.get(key.node, key.serviceId);
  if (!instance) return;
  const health = group.healthOf(key);
  const isProtected = health !== undefined && health !== 'passing' && isKept(instance);
  if (isProtected === (instance.isProtected === true)) return;
  const indexes = { createIndex: instance.createIndex, modifyIndex: txn.index };
  txn.put('services', indexedService({ ...instance, isProtected: isProtected || undefined }, indexes));
  txn.touch('services');
  touchInstance(txn, instance);
}
