import type { ServiceInstance } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import { connectIndexName, EXTINCTION_INDEX, serviceIndexName } from '../tables/indexes';
import { connectTarget } from '../tables/services';
import type { Transaction } from '../transaction/transaction';

/** This instance, its node or one of its checks changed. */
export function touchInstance(txn: Transaction, instance: ServiceInstance): void {
  txn.touch(serviceIndexName(instance.service));
  const target = connectTarget(instance);
  if (target !== undefined) txn.touch(connectIndexName(target));
}

export function touchInstancesOn(txn: Transaction, node: StoredName): void {
  for (const instance of txn.read.services.onNode(node)) touchInstance(txn, instance);
}

/**
 * The instance was removed from its services: those without instances lose their index and increase the extinction
 * index.
 */
export function noteDeparture(txn: Transaction, instance: ServiceInstance): void {
  const { services } = txn.read;
  touchOrRemoveIndex(txn, serviceIndexName(instance.service), services.hasNamed(instance.service));
  const target = connectTarget(instance);
  if (target !== undefined) touchOrRemoveIndex(txn, connectIndexName(target), services.hasConnectFor(target));
}

function touchOrRemoveIndex(txn: Transaction, name: string, exists: boolean): void {
  if (exists) return txn.touch(name);
  txn.remove('indexes', { name, index: 0 });
  txn.touch(EXTINCTION_INDEX);
}
