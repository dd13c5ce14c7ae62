import {
  overriddenWeights,
  overrideKind,
  overrideName,
  overridingCheckOf,
  type HealthCheck,
  type Override,
  type ServiceInstance,
} from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import { overrideFrom, overrideOf, weightSetFor } from '../queries/overrides';
import { entryIndexName } from '../tables/indexes';
import type { Transaction } from '../transaction/transaction';
import type { EntryRow } from '../view/delta';
import type { Unindexed } from './command';

/** Writes what is set for an instance, or for a node; nothing set, no entry. */
export function storeOverride(txn: Transaction, serviceId: StoredName, override: Override): void {
  const kind = overrideKind(override.node);
  const name = overrideName(serviceId);
  const existing = txn.read.entries.get(kind, name);
  const { node: _node, ...set } = override;
  if (Object.values(set).every((one) => one === undefined)) return existing && dropOverride(txn, existing);
  const value = JSON.stringify(override);
  if (existing?.value === value) return;
  const createIndex = existing?.createIndex ?? txn.index;
  txn.put('entries', { kind, name, value, session: '', createIndex, modifyIndex: txn.index });
  txn.touch(entryIndexName(kind));
}

/** Returns what holds when a node or an instance returns. Its agent then registers its own maintenance again. */
export function withoutRemoval(override: Override): Override {
  const { removed: _removed, removedAs: _health, service: _service, own: _own, ...rest } = override;
  return rest;
}

/** The index of a node's overrides ends with the last one: nodes come and go. */
export function dropOverride(txn: Transaction, row: EntryRow): void {
  txn.remove('entries', row);
  const index = entryIndexName(row.kind);
  if (txn.read.entries.ofKind(row.kind).length > 0) txn.touch(index);
  else txn.remove('indexes', { name: index, index: 0 });
}

export function forgetOverride(txn: Transaction, node: string, serviceId: StoredName): void {
  const row = txn.read.entries.get(overrideKind(node), overrideName(serviceId));
  if (row) dropOverride(txn, row);
}

export function forgetOverridesOn(txn: Transaction, node: string): void {
  for (const row of txn.read.entries.ofKind(overrideKind(node))) dropOverride(txn, row);
}

/** What was set for a node stays when it gets another name. */
export function moveOverrides(txn: Transaction, from: string, to: StoredName): void {
  for (const row of txn.read.entries.ofKind(overrideKind(from))) {
    dropOverride(txn, row);
    storeOverride(txn, row.name, { ...overrideFrom(row), node: to });
  }
}

/** The instance with the weight that was set for it, and its own one beside it. */
export function withWeightSet(txn: Transaction, given: Unindexed<ServiceInstance>): Unindexed<ServiceInstance> {
  const weight = weightSetFor(txn.read, given.node, given.id);
  if (weight === undefined && !given.ownWeights) return given;
  const own = given.ownWeights ?? given.weights;
  if (weight === undefined) return { ...given, weights: own, ownWeights: undefined };
  return { ...given, weights: overriddenWeights(own, weight), ownWeights: own };
}

/**
 * Whether a server has decided about this check. Then the agent's own one is only remembered, for the time afterwards.
 * `given` is undefined when the agent removes it.
 */
export function isOverridden(
  txn: Transaction,
  { node, checkId }: Pick<HealthCheck, 'node' | 'checkId'>,
  given?: Unindexed<HealthCheck>,
): boolean {
  const about = overridingCheckOf(checkId);
  const override = about && overrideOf(txn.read, node, about.serviceId);
  if (!override) return false;
  if (about.field === 'drain') return override.drain === true;
  if (override.maintenance === undefined) return false;
  storeOverride(txn, about.serviceId, { ...override, own: given && ownCheckOf(given) });
  return true;
}

export const ownCheckOf = ({ name, status, notes, output, type }: Unindexed<HealthCheck>): Override['own'] => ({
  ...{ name, status, notes, output, type },
});
